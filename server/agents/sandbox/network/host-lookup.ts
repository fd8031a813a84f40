import { lookup } from "node:dns/promises";
import { canonicalAddress } from "../../../../packages/network/address-ranges.ts";
import type { Resolve } from "../../../core/security/proxied-lookup.ts";
import { SerialQueue } from "../../../core/util/serial-queue.ts";

/** Maximum number of names that wait for their look-up. */
const MAX_WAITING_LOOKUPS = 64;
/** Time in ms after which callers no longer wait for a name, so that its look-up does not begin. */
export const LOOKUP_MS = 30_000;

/** Looks names up for one session, one at a time, because look-ups occupy threads that all sessions of the process share. */
export class HostLookup {
  readonly #resolve: Resolve;
  readonly #queue = new SerialQueue();
  readonly #waiting = new Map<string, Promise<string[]>>();

  constructor(resolve: Resolve = lookup) {
    this.#resolve = resolve;
  }

  /** Returns canonical addresses; none if the name is unknown. @throws Error if too many names are waiting */
  async addressesOf(name: string): Promise<string[]> {
    const known = this.#waiting.get(name);
    if (known !== undefined) return known;
    if (this.#waiting.size >= MAX_WAITING_LOOKUPS) throw Object.assign(new Error("Too many look-ups are waiting."), { code: "EAI_AGAIN" });
    const deadline = performance.now() + LOOKUP_MS;
    const found = this.#queue
      .run("", async () => (performance.now() < deadline ? this.#resolve(name, { all: true }) : []))
      .then(
        (all) => all.flatMap(({ address }) => canonicalAddress(address) ?? []),
        () => [],
      )
      .finally(() => this.#waiting.delete(name));
    this.#waiting.set(name, found);
    return found;
  }
}
