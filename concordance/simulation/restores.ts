import { restoredRevision } from "../store/restored-revision.ts";
import type { Cluster } from "./cluster.ts";
import { Violation } from "./invariants.ts";
import type { Random } from "./random.ts";
import { Store } from "./store.ts";

const RESTORES = 4;
const MAX_WRITES = 30;
/** Distance of a restored store from its backup with the deliberate bug. */
const FIXED_DISTANCE = 1_000_000;

/** A store, and a backup of it. */
interface StoreWithBackup {
  readonly store: Store;
  readonly backup: string;
}

/**
 * Restores backups of a run, some of them twice and some of restored stores, and writes to each. No store may accept a revision of
 * another one, because a client would miss changes.
 *
 * @throws Violation
 */
export function checkRestores({ hosts, around: { random, storeFlaw } }: Cluster): void {
  const backups = hosts.flatMap(({ store, disk }) => [store.save(), disk.snapshot.data, ...disk.older.map(({ data }) => data)]);
  const lives: StoreWithBackup[] = [];
  let now = 1_700_000_000_000;
  for (let count = 0; count < RESTORES; count += 1) {
    // Sometimes on a machine whose clock is behind.
    now += random.chance(0.8) ? random.between(10_000, 1_000_000) : -random.between(0, 1e9);
    const backup = random.pick([...backups, ...lives.map((life) => life.backup)]);
    const store = Store.load(backup).restored((before) =>
      storeFlaw === "restoreAtFixedDistance"
        ? before + FIXED_DISTANCE
        : restoredRevision(before, Math.floor(now), (range) => random.below(range)),
    );
    const revisions = write(store, random);
    for (const other of lives) {
      const theirs = [other.store.machine.compactedTo, other.store.machine.revision];
      for (const revision of theirs) reject(store, revision);
      for (const revision of revisions) reject(other.store, revision);
    }
    lives.push({ store, backup: store.save() });
  }
}

/** Writes to a store. Returns the revisions that clients may know. */
function write({ machine }: Store, random: Random): number[] {
  const revisions = [machine.revision];
  for (let count = random.below(MAX_WRITES); count > 0; count -= 1) {
    const operations = [{ op: "set", namespace: "restored", key: `k${random.below(3)}`, value: "1" }] as const;
    revisions.push(machine.apply({ at: machine.clock + 1, actor: "simulation", operations }).revision);
  }
  return revisions;
}

function reject({ machine }: Store, revision: number): void {
  if (machine.changesSince(revision, { limit: 1 }).kind === "compacted") return;
  throw new Violation("revisions belong to one store", `a restored store accepts revision ${revision} of another one`);
}
