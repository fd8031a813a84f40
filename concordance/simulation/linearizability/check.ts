import { explainDeadEnd } from "./explain.ts";
import type { Model, Recorded } from "./model.ts";
import { search } from "./search.ts";
import { createStoreModel } from "./store-model.ts";
import type { LinearizabilityResult, Operation } from "./types.ts";

export interface CheckOptions {
  /** Time limit for the complete history. Default: one minute. */
  readonly timeoutMs?: number;
  /** Maximum number of search states remembered per part. One million uses about 200 MB. Default: three million. */
  readonly maxStates?: number;
}

const DEFAULT_TIMEOUT_MS = 60_000;
const DEFAULT_MAX_STATES = 3_000_000;

/**
 * Checks whether a history of Concordance is linearizable: whether a store that runs one operation at a time, each between its
 * start and its end, could have produced it.
 */
export function checkHistory(operations: readonly Operation[], options: CheckOptions = {}): LinearizabilityResult {
  return checkWith(createStoreModel(operations), operations, options);
}

/** Checks a history against any model. */
export function checkWith<State, Op extends Recorded>(
  model: Model<State, Op>,
  operations: readonly Op[],
  { timeoutMs = DEFAULT_TIMEOUT_MS, maxStates = DEFAULT_MAX_STATES }: CheckOptions = {},
): LinearizabilityResult {
  const limits = { deadline: performance.now() + timeoutMs, maxStates };
  // Check small parts first, so that a large part that uses up the time does not block the others.
  const parts = [...model.partition(operations)].sort((a, b) => a.length - b.length);
  const undecided: string[] = [];
  for (const part of parts) {
    const result = search(model, part, limits);
    if (result.outcome === "stuck") return { verdict: "not linearizable", detail: explainDeadEnd(model, part, result) };
    if (result.outcome === "gave up") undecided.push(`${model.namePart(part)}, ${part.length} operations: ${result.reason}`);
  }
  return undecided.length === 0 ? { verdict: "linearizable" } : { verdict: "undecided", detail: undecided.join("\n") };
}
