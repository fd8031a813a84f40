import type { AutomationReport } from "../../../generated/gateway/types.ts";

/** Answer by which agents say that there is nothing to report. */
export const NOTHING = "NOTHING_TO_REPORT";
const RULE = `If there is nothing that somebody has to know, answer only with ${NOTHING}.`;

/** Returns the prompt of the agent whose answer is reported. */
export function reportedPrompt(prompt: string, report: AutomationReport): string {
  return report === "findings" ? `${prompt}\n\n${RULE}` : prompt;
}

/**
 * Whether an agent has answered that there is nothing to report. Agents add explanations and marks to what they were asked for, so it is enough that
 * the first or the last line says it, and nothing else.
 */
export function hasNothingToReport(answer: string): boolean {
  const lines = answer.split("\n").filter((line) => line.trim() !== "");
  return [lines.at(0), lines.at(-1)].some(
    (line) =>
      line
        ?.replace(/[^A-Za-z_]/g, "")
        .replace(/^_+|_+$/g, "")
        .toUpperCase() === NOTHING,
  );
}
