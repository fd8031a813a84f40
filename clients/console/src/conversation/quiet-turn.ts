import type { TurnView } from "#sdk/view";

/** Answer by which agents signal to automations that there is nothing to report. */
const NOTHING_TO_REPORT = "NOTHING_TO_REPORT";

/** Whether an automation has looked in, and the agent had nothing to report. Pure. */
export function isQuiet({ start, end, items }: Pick<TurnView, "start" | "end" | "items">): boolean {
  if (end?.type !== "turn_complete" || start?.text.includes(NOTHING_TO_REPORT) !== true) return false;
  const answer = items.findLast((item) => item.type === "text");
  return answer?.type === "text" && /^\W*NOTHING_TO_REPORT\W*$/.test(answer.text.trimEnd().split("\n").at(-1) ?? "");
}
