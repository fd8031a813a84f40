import { LIMITS } from "../../generated/concordance/limits.ts";
import type { Change } from "../store/change.ts";
import type { KvMachine } from "../store/kv-machine.ts";
import { Violation } from "./invariants.ts";
import type { Operation } from "./linearizability/history.ts";

/** A node with a wrong clock learns the time late by the delay of a message, and catches up while it leads. */
const EXPIRY_PRECISION_MS = 25;

/** Time by which an entry may expire late without faults: until the leader looks, and until the expiry is committed. */
const MAX_EXPIRY_DELAY_MS = 1000;

/** Operations of clients, in the format of the linearizability checker. */
export class History {
  readonly operations: Operation[] = [];
  readonly lifetimes = new Lifetimes();
  /** Expiry times by key and version. */
  readonly #expiries = new Map<string, number>();
  readonly #expired = new Set<string>();
  /** Moments at which the latest command time increased. */
  readonly #times: { readonly at: number; readonly stamp: number }[] = [];
  #stamp = 0;
  #process = 0;

  /** Returns a new moment after all earlier ones. */
  stamp(): number {
    this.#stamp += 1;
    return this.#stamp;
  }

  /** Returns a new process number. A client needs one after an operation with unknown outcome. */
  newProcess(): number {
    this.#process += 1;
    return this.#process;
  }

  /** Records the time of a proposed command. From now on, some state may have advanced to this time. */
  proposed(at: number): void {
    if (at > (this.#times.at(-1)?.at ?? -1)) this.#times.push({ at, stamp: this.stamp() });
  }

  /** Records the expiries that a node has applied. Those of further nodes are ignored. */
  applied(changes: readonly Change[]): void {
    for (const { op, namespace, key, version, expiresAt } of changes) {
      if (expiresAt !== null) this.#expiries.set(`${key} ${version}`, expiresAt);
      if (op !== "expire" || this.#expired.has(`${key} ${version}`)) continue;
      this.#expired.add(`${key} ${version}`);
      const start = this.#seenOverSince(this.#expiries.get(`${key} ${version - 1}`) ?? 0);
      this.operations.push({
        process: this.newProcess(),
        op: "expire",
        namespace,
        key,
        args: {},
        result: { version },
        start,
        end: this.stamp(),
      });
    }
  }

  /** Returns the moment from which on a state may have passed a time, so that the entry is no longer visible. */
  #seenOverSince(time: number): number {
    return this.#times.find(({ at }) => at >= time)?.stamp ?? this.#stamp;
  }
}

/** Checks that entries expire when their time is over: not before, and not much later. */
class Lifetimes {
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

  /** Checks the time by which a request saw entries. @param lag distance from it to the start of the request @throws Violation */
  served(request: string, lag: number): void {
    if (lag > LIMITS.expiryTolerance) throw new Violation("entries expire", `${request} could find one ${Math.round(lag)} ms too late`);
  }

  /** Sets the time from which no fault has an effect. */
  calm(from: number): void {
    this.#calmSince = from;
  }

  /** Checks a state long after the last write. @throws Violation */
  ended(machine: KvMachine): void {
    if (machine.nextExpiry() !== null) throw new Violation("entries expire", "one was kept although its time was over");
  }
}
