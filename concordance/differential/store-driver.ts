import type { Answer, Event, Outcome } from "./outcome.ts";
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
