import type { Write } from "../../simulation/linearizability/history.ts";
import type { Random } from "../../simulation/random.ts";

/** Parent namespace of all writes of a run. */
export const ROOT = "chaos";
/** Namespace of entries that are used during the complete run. Those of other namespaces are abandoned after a while. */
const STEADY = `${ROOT}/steady`;
/** Namespace in which most entries expire soon, while clients read or replace them. */
const BRIEF = `${ROOT}/brief`;
const NAMESPACES = [`${ROOT}/a`, `${ROOT}/b`, `${ROOT}/b/below`];
const KEYS_PER_NAMESPACE = 3;
/** Duration of a generation of keys, in ms. Limits the number of operations per key that the checker has to order. */
const GENERATION_MS = 1_500;
const LARGE_VALUE = 4_000;

export interface EntryAddress {
  readonly namespace: string;
  readonly key: string;
}

type Timed = { readonly expiresAt?: number };

/** An operation to run. Local reads are not part of the history because they guarantee nothing. */
export type PlannedOperation =
  | ({ readonly op: "get"; readonly isLocal: boolean } & EntryAddress)
  | { readonly op: "mget"; readonly keys: readonly EntryAddress[] }
  | { readonly op: "list"; readonly namespace: string }
  | ({ readonly op: "set"; readonly value: string; readonly cas?: number } & Timed & EntryAddress)
  | ({ readonly op: "delete"; readonly cas?: number } & EntryAddress)
  | { readonly op: "batch"; readonly operations: readonly (Write & Timed)[] };

/** Chooses the operations of a client. */
export class Planner {
  readonly #name: number;
  readonly #random: Random;
  readonly #began = performance.now();
  /** Last known version of each entry. */
  readonly #versions = new Map<string, number>();
  #values = 0;

  /** @param name makes the values of this client unique */
  constructor(name: number, random: Random) {
    this.#name = name;
    this.#random = random;
  }

  next(): PlannedOperation {
    const chance = this.#random.next();
    if (chance < 0.25) return { op: "get", isLocal: false, ...this.#place() };
    if (chance < 0.28) return { op: "get", isLocal: true, ...this.#place() };
    if (chance < 0.34) return { op: "mget", keys: this.#places(3) };
    if (chance < 0.37) return { op: "list", namespace: this.#listed() };
    if (chance < 0.48) return { op: "batch", operations: this.#batch() };
    const place = this.#place();
    if (chance < 0.57) return { op: "delete", ...place, ...this.#guard(place, 0.5) };
    return { op: "set", ...place, value: this.#value(), ...this.#guard(place, 0.45), ...this.#lifetime(isBrief(place) ? 0.7 : 0.1) };
  }

  /** Records a version returned to the client. */
  saw(place: EntryAddress, version: number): void {
    this.#versions.set(entryName(place), version);
  }

  #place(): EntryAddress {
    const chance = this.#random.next();
    if (chance < 0.08) return { namespace: STEADY, key: `s${this.#random.below(2)}` };
    if (chance < 0.2) return { namespace: this.#listed(), key: `l${this.#random.below(3)}` };
    if (chance < 0.4) return { namespace: BRIEF, key: `${this.#generation()}.${this.#random.below(2)}` };
    return this.#shared();
  }

  /** Returns a key of the set used in batches. */
  #shared(): EntryAddress {
    return { namespace: this.#random.pick(NAMESPACES), key: `${this.#generation()}.${this.#random.below(KEYS_PER_NAMESPACE)}` };
  }

  #places(count: number): EntryAddress[] {
    return Array.from({ length: count }, () => this.#shared());
  }

  #listed(): string {
    return `${ROOT}/list/${this.#generation()}`;
  }

  #generation(): number {
    return Math.floor((performance.now() - this.#began) / GENERATION_MS);
  }

  #batch(): (Write & Timed)[] {
    const writes = this.#places(1 + this.#random.below(4)).map((place): Write & Timed => {
      const guard = this.#guard(place, 0.2);
      if (this.#random.chance(0.2)) return { op: "delete", ...place, ...guard };
      return { op: "set", ...place, value: this.#value(), ...guard, ...this.#lifetime(0.1) };
    });
    if (this.#random.chance(0.4)) {
      const place = this.#shared();
      writes.unshift({ op: "check", ...place, cas: this.#version(place) });
    }
    return writes;
  }

  #guard(place: EntryAddress, probability: number): { readonly cas?: number } {
    return this.#random.chance(probability) ? { cas: this.#version(place) } : {};
  }

  /** Returns a version to expect: often the right one, sometimes an old one or 0. */
  #version(place: EntryAddress): number {
    return this.#random.chance(0.25) ? 0 : (this.#versions.get(entryName(place)) ?? 0);
  }

  #lifetime(probability: number): Timed {
    if (!this.#random.chance(probability)) return {};
    return { expiresAt: Date.now() + Math.round(this.#random.between(-10, this.#random.pick([20, 100, 1_000]))) };
  }

  /** Returns a unique value. */
  #value(): string {
    this.#values += 1;
    const value = `${this.#name}:${this.#values}`;
    return this.#random.chance(0.02) ? value.padEnd(LARGE_VALUE, ".") : value;
  }
}

function isBrief({ namespace }: EntryAddress): boolean {
  return namespace === BRIEF;
}

export function entryName({ namespace, key }: EntryAddress): string {
  return `${namespace} ${key}`;
}
