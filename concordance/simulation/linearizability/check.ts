import type { LinearizabilityResult, Operation } from "./history.ts";
import { isUnknown, type Model, type Recorded } from "./model.ts";
import { type DeadEnd, search } from "./search.ts";
import { createStoreModel } from "./store-model.ts";

/** Maximum number of operations shown per list. */
const SHOWN_OPERATIONS = 12;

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

/** Describes the point at which the search for an order failed. */
function explainDeadEnd<State, Op extends Recorded>(model: Model<State, Op>, part: readonly Op[], stuck: DeadEnd<State, Op>): string {
  const { order, state, candidates, unspent, placed, completed } = stuck;
  const line = (operation: Op) => `  ${describeTimedOperation(model, operation)}`;
  const hidden = Math.max(0, order.length - SHOWN_OPERATIONS);
  return [
    `${model.namePart(part)}: at most ${placed} of ${completed} completed operations can be put into an order.`,
    "The end of the longest order:",
    ...(hidden > 0 ? [`  (${hidden} before)`] : []),
    ...order.slice(-SHOWN_OPERATIONS).map(line),
    `State after it: ${model.describeState(state)}`,
    "None of these fits, or leads on, and one of them has to come now:",
    ...firstLines(candidates.map(line)),
    ...(unspent.length > 0
      ? ["Of unknown outcome, and of no help whether they took effect or not:", ...firstLines(unspent.map(line))]
      : []),
  ].join("\n");
}

function describeTimedOperation<Op extends Recorded>(model: { describe(operation: Op): string }, operation: Op): string {
  const { process, start, end } = operation;
  const until = isUnknown(operation) || end === null ? "open" : end;
  return `process ${process} [${start}, ${until}]: ${model.describe(operation)}`;
}

function firstLines(lines: readonly string[]): string[] {
  return lines.length <= SHOWN_OPERATIONS
    ? [...lines]
    : [...lines.slice(0, SHOWN_OPERATIONS), `  (${lines.length - SHOWN_OPERATIONS} more)`];
}
