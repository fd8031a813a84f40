import { isUnknown, type Model, type Recorded } from "./model.ts";
import type { DeadEnd } from "./search.ts";

/** Maximum number of operations shown per list. */
const SHOWN_OPERATIONS = 12;

/** Describes the point at which the search for an order failed. */
export function explainDeadEnd<State, Op extends Recorded>(
  model: Model<State, Op>,
  part: readonly Op[],
  stuck: DeadEnd<State, Op>,
): string {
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
