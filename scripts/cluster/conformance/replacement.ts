import type { ChildProcess } from "node:child_process";
import { appendFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import type { Balancer } from "../balancer.ts";
import type { Role } from "../machine.ts";

/*
 * A lasting client is a check whose connections must not be closed by a replacement. The balancer knows it by its loopback address: the
 * suite gives each check one from 127.0.0.0/16.
 */

/** Time between the start of a gateway and the next replacement, in ms. */
const REPLACE_MS = 10_000;
/** Time without a connection of a lasting client after which its gateways are drained, in ms. */
const LINGER_MS = 10_000;

const USUAL_ADDRESS_PREFIX = "127.0.";
const LASTING_ADDRESS_PREFIX = "127.1.";
/** The generated negative checks, which take long, use no separate address. */
const DEFAULT_ADDRESS = "127.0.0.1";

/** Returns the address of a lasting client in place of the usual one. */
export function toLasting(address: string | undefined): string | undefined {
  return address?.replace(USUAL_ADDRESS_PREFIX, LASTING_ADDRESS_PREFIX);
}

export function isLasting(address: string | undefined): boolean {
  return address === DEFAULT_ADDRESS || (address?.startsWith(LASTING_ADDRESS_PREFIX) ?? false);
}

export interface Gateway {
  readonly url: string;
  readonly role: Role;
  readonly child: ChildProcess;
  readonly exited: Promise<number>;
  /** Returns its signal, if one has ended it, and the end of its log, in one line. */
  lastOutput(): string;
}

/** Returns the URLs of those gateways that serve clients. */
export function clientUrls(gateways: readonly Gateway[]): string[] {
  return gateways.filter(({ role }) => role !== "worker").map(({ url }) => url);
}

/** Gateways that are not drained for as long as lasting clients use them. */
interface UndrainedGateways {
  readonly gateways: readonly Gateway[];
  readonly released: PromiseWithResolvers<void>;
  connections: number;
  timer?: NodeJS.Timeout;
}

/** Replaces the oldest gateway again and again, as a rolling upgrade does. It is drained at once, with its clients and running turns. */
export class Replacement {
  readonly #serving: Gateway[];
  #spared: UndrainedGateways | null = null;
  #clients = 0;
  /** Whether a client was connected since the last replacement. */
  #wasUsed = false;

  constructor(serving: readonly Gateway[]) {
    this.#serving = [...serving];
  }

  /** See `BalancerOptions.targetsOf`. Lasting clients keep the gateways that served when the first of them came. */
  readonly targetsOf = (client: Socket): string[] | null => {
    this.#clients++;
    this.#wasUsed = true;
    client.once("close", () => this.#clients--);
    if (!isLasting(client.remoteAddress)) return null;
    const spared: UndrainedGateways = this.#spared ?? { gateways: [...this.#serving], released: Promise.withResolvers(), connections: 0 };
    this.#spared = spared;
    clearTimeout(spared.timer);
    spared.connections++;
    client.once("close", () => {
      if (--spared.connections > 0) return;
      spared.timer = setTimeout(() => {
        this.#spared = null;
        spared.released.resolve();
      }, LINGER_MS);
    });
    return clientUrls(spared.gateways);
  };

  /**
   * @param start starts a gateway; returns null to end the replacement
   * @param report file that gets a line for each replaced gateway
   */
  async run(balancer: Balancer, start: (role: Role) => Promise<Gateway | null>, report: string): Promise<void> {
    for (;;) {
      await delay(REPLACE_MS);
      // The suite keeps several clusters for later checks. Replacing their gateways would starve the running checks of CPU time.
      if (!this.#wasUsed) continue;
      this.#wasUsed = this.#clients > 0;
      const next = await start((this.#serving[0] as Gateway).role);
      if (next === null) return;
      const oldest = this.#serving.shift() as Gateway;
      this.#serving.push(next);
      if (next.role !== "worker") balancer.add(next.url);
      balancer.remove(oldest.url);
      void this.#drain(oldest, report);
    }
  }

  async #drain(gateway: Gateway, report: string): Promise<void> {
    if (this.#spared?.gateways.includes(gateway)) await this.#spared.released.promise;
    gateway.child.kill("SIGQUIT");
    await appendFile(report, `${await gateway.exited} ${gateway.lastOutput()}\n`);
  }
}
