import { type CheckOptions, checkHistory, checkWith } from "./check.ts";
import type { LinearizabilityResult } from "./history.ts";
import { BadHistory } from "./history.ts";
import { isJepsenLog, readJepsenLog } from "./jepsen-log.ts";
import { readJsonLines } from "./json-lines.ts";
import { registerModel } from "./register-model.ts";

/**
 * Checks a history: JSON lines, or a Jepsen log about a register. Detects the format from the text.
 *
 * @throws BadHistory if it has neither format, or no operations
 */
export function checkText(text: string, options: CheckOptions = {}): LinearizabilityResult & { readonly operations: number } {
  if (isJepsenLog(text)) {
    const operations = requireOperations(readJepsenLog(text));
    return { ...checkWith(registerModel, operations, options), operations: operations.length };
  }
  if (text.trim() !== "" && !text.trimStart().startsWith("{")) {
    throw new BadHistory("The file is neither JSON lines nor a Jepsen log (lines with jepsen.util).");
  }
  const operations = requireOperations(readJsonLines(text));
  return { ...checkHistory(operations, options), operations: operations.length };
}

/** An empty history is linearizable but most likely a mistake. */
function requireOperations<Op>(operations: readonly Op[]): readonly Op[] {
  if (operations.length === 0) throw new BadHistory("The file contains no operations.");
  return operations;
}
