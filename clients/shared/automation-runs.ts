import type { RecordedRun, RunHold } from "#sdk";

/** Reasons why a run waits to start. */
export const HOLD_REASONS: Readonly<Record<RunHold, string>> = {
  pause: "Starts when the automation is resumed.",
  dailyLimit: "The daily limit is reached. The run starts at midnight UTC, or when the limit is raised.",
  overload: "The provider of the model was overloaded. The run starts after a short wait.",
};

/** Describes the result of a request for a run. Pure. */
export function runStartText({ status, heldBy }: Pick<RecordedRun, "status" | "heldBy">): string {
  if (status === "skipped") return "Skipped the run, because an earlier one has not ended.";
  return heldBy === undefined ? "Started a run." : `Queued a run. ${HOLD_REASONS[heldBy]}`;
}
