import type { Change } from "../store/change.ts";
import type { EncodedCommand } from "../store/command.ts";
import type { MachineMeta } from "../store/kv-machine.ts";
import { type Applied, KvMachine } from "../store/kv-machine.ts";

/** Small limits, so that runs exceed them and snapshots stay small. */
const BOUNDS = { bounds: { changes: 15, valueLength: 90 } };

interface Saved {
  readonly meta: MachineMeta;
  readonly records: readonly Change[];
  readonly digest: number;
}

/** The state machine of a simulated node, with its serialized form. */
export class Store {
  readonly machine: KvMachine;
  /** Hash of everything applied so far. Cheaper than hashing the complete state after each entry. */
  digest: number;

  constructor(machine = new KvMachine(BOUNDS), digest = 0) {
    this.machine = machine;
    this.digest = digest;
  }

  /** @param now replaces the leader's time, for the deliberate bug */
  apply(encoded: EncodedCommand, now: number | null = null): Applied {
    const command = encoded.decode();
    const applied = this.machine.apply(now === null ? command : { ...command, at: now });
    const { conflict, results, changes } = applied;
    this.digest = extendDigest(this.digest, JSON.stringify([encoded.text, conflict, results.length, changes]));
    return applied;
  }

  save(): string {
    const { revision, clock, compactedTo } = this.machine;
    return JSON.stringify({ meta: { revision, clock, compactedTo }, records: [...this.machine.records()], digest: this.digest });
  }

  /** Returns the state of a new cluster that is restored from this one. @param first returns its first revision */
  restored(first: (revision: number) => number): Store {
    const revision = first(this.machine.revision);
    const { clock } = this.machine;
    return new Store(KvMachine.of(this.machine.records(), { revision, clock, compactedTo: revision }, BOUNDS));
  }

  static load(data: string): Store {
    if (data === "") return new Store();
    const { meta, records, digest } = JSON.parse(data) as Saved;
    return new Store(KvMachine.of(records, meta, BOUNDS), digest);
  }
}

/** Cumulative hash (FNV-1a) of text. */
export function extendDigest(digest: number, text: string): number {
  let hash = digest ^ 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}
