import type { Step } from "./sequence.ts";

/** A store that runs a sequence in its own namespace. */
export interface StoreDriver {
  do(step: Step): Promise<Answer>;
  /** Current revision, relative to the start of the sequence. */
  readonly revision: number;
  /** Watches all changes after a revision. Resolves when the watch is active. */
  watch(since: number): Promise<Watch>;
  /** Writes the entry that marks the end for all watchers. */
  end(): Promise<void>;
}

export interface Watch {
  /** Resolves with all changes up to the end marker, which is not included. */
  untilEnd(): Promise<readonly Event[]>;
}

/** Key of the end marker, in the namespace of the sequence. */
export const END = "the end";

/** Runs a sequence on a store. */
export async function runSequence(side: StoreDriver, steps: readonly Step[]): Promise<Outcome> {
  const watcher = await side.watch(0);
  const answers: Answer[] = [];
  let half = 0;
  for (const [at, step] of steps.entries()) {
    if (at === Math.floor(steps.length / 2)) half = side.revision;
    answers.push(await side.do(step));
  }
  await side.end();
  const late = await side.watch(half);
  return { answers, watched: await watcher.untilEnd(), caughtUp: await late.untilEnd() };
}

/** An entry in terms common to both stores. */
export interface FoundEntry {
  readonly namespace: string;
  readonly key: string;
  readonly value: unknown;
  /** Number of writes since its last creation. This is etcd's version; Concordance's continues after a deletion. */
  readonly writes: number;
  /** Revision of its last change, relative to the start of the sequence. etcd's revisions begin at 1, Concordance's at 0. */
  readonly revision: number;
}

/** Result of a step in terms common to both stores. Revisions are relative to the start of the sequence. */
export type Answer =
  | { readonly kind: "written"; readonly deleted: number; readonly revision: number }
  | { readonly kind: "conflict" }
  | { readonly kind: "found"; readonly entry: FoundEntry | null }
  | { readonly kind: "listed"; readonly pages: readonly (readonly FoundEntry[])[] };

/** A change received by a watcher. */
export interface Event {
  readonly op: "put" | "delete";
  readonly namespace: string;
  readonly key: string;
  readonly value: unknown;
  readonly revision: number;
}

/** Results of a complete sequence. */
export interface Outcome {
  readonly answers: readonly Answer[];
  /** Changes received by a watcher that was there from the start. */
  readonly watched: readonly Event[];
  /** Changes received by a watcher that started at the end and requested everything after half of the steps. */
  readonly caughtUp: readonly Event[];
}
