import { RequestTimeoutError } from "../shared/errors.ts";
import { TOO_MANY } from "../shared/foreign-response.ts";
import { pause } from "../shared/time-limit.ts";
import type { WaitOptions, WorkEnds } from "./rest-caller.ts";
import { askedDelay, mayRetry } from "./retries.ts";

/** The pause between two reads is a tenth of the wait so far, within these limits, in ms. */
const PAUSE_MS = { min: 100, max: 1000 };
const DEFAULT_PATIENCE_MS = 120_000;

/** Whether work ends a wait. A state that is newer than the SDK does not, because the spec's final states are fixed. Pure. */
export function endsWait(work: unknown, { property, final, needsPerson }: WorkEnds, untilFinal = false): boolean {
  const { [property]: state, needsPerson: isBlocked } = work as Record<string, unknown>;
  return final.includes(state as string) || (!untilFinal && (isBlocked === true || needsPerson.includes(state as string)));
}

/**
 * Repeats a read until its result ends the wait.
 *
 * @param patienceMs returns the time for which reads may fail. The rate limit does not count.
 * @throws the error of a read, or the signal's reason
 */
export async function waitForWork<Read extends { readonly body: unknown }>(
  read: () => PromiseLike<Read>,
  isOver: (work: Read["body"]) => boolean,
  { signal, onUpdate, onRetry }: WaitOptions<Read["body"]>,
  patienceMs = () => DEFAULT_PATIENCE_MS,
): Promise<Read> {
  const startedAt = performance.now();
  let failingSince: number | undefined;
  for (;;) {
    let delay = Math.min(PAUSE_MS.max, Math.max(PAUSE_MS.min, (performance.now() - startedAt) / 10));
    const answer = await read().then(undefined, (error: Error) => {
      signal?.throwIfAborted();
      if (!(error instanceof RequestTimeoutError || mayRetry(error, "read", false))) throw error;
      delay = Math.max(PAUSE_MS.max, askedDelay(error));
      failingSince = Object(error).status === TOO_MANY ? undefined : (failingSince ?? performance.now());
      if (failingSince !== undefined && performance.now() + delay >= failingSince + patienceMs()) throw error;
      onRetry?.(error, delay);
    });
    if (answer) {
      if (isOver(answer.body)) return answer;
      failingSince = undefined;
      await onUpdate?.(answer.body);
    }
    await pause(delay, signal);
  }
}
