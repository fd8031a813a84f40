import type { Change } from "../store/change.ts";
import type { KvMachine } from "../store/kv-machine.ts";
import { Violation } from "./invariants.ts";

/** A follower's time is behind the leader's by the delay of a message, and so is its time when it becomes leader. */
const EXPIRY_PRECISION_MS = 25;

/** Time by which an entry may expire late without faults: until the leader looks, and until the expiry is committed. */
const MAX_EXPIRY_DELAY_MS = 1000;

/** Checks that entries expire when their time is over: not before, and not much later. */
export class Lifetimes {
  /** Virtual time of the end of all faults. */
  #calmSince = Number.POSITIVE_INFINITY;
  /** End of the life of each written value, in virtual time. */
  readonly #promised = new Map<string, number>();
  /** The same by key and version. */
  readonly #ends = new Map<string, number>();
  /** Expiries by key and version. */
  readonly #expired = new Set<string>();

  /** @param value every written value is unique */
  promise(value: string, end: number): void {
    this.#promised.set(value, end);
  }

  /** Checks the changes that a node has applied. @throws Violation */
  applied(changes: readonly Change[], now: number): void {
    for (const { op, key, version, value } of changes) {
      const end = value === null ? undefined : this.#promised.get(value);
      if (end !== undefined) this.#ends.set(`${key} ${version}`, end);
      if (op !== "expire") continue;
      const before = this.#ends.get(`${key} ${version - 1}`) ?? 0;
      if (now < before - EXPIRY_PRECISION_MS) {
        throw new Violation("entries live as long as promised", `${key} expired ${Math.round(before - now)} ms too early`);
      }
      // Only the first node counts. Others may be behind, or apply their log again.
      if (this.#expired.has(`${key} ${version}`)) continue;
      this.#expired.add(`${key} ${version}`);
      const late = now - Math.max(before, this.#calmSince);
      if (late > MAX_EXPIRY_DELAY_MS) throw new Violation("entries expire", `${key} expired ${Math.round(late)} ms too late`);
    }
  }

  /** Called when all faults are over. */
  calm(now: number): void {
    this.#calmSince = now;
  }

  /** Checks a state long after the last write. @throws Violation */
  ended(machine: KvMachine): void {
    if (machine.nextExpiry() !== null) throw new Violation("entries expire", "one was kept although its time was over");
  }
}
