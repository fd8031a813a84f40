import type { SessionPullRequest } from "#sdk";
import { offersAutoMerge, type Step } from "../../shared/next-step.ts";

/** Commands for the steps that follow a delivery. */
const STEP_COMMANDS: Readonly<Partial<Record<Step, string>>> = {
  resolve: "sessions update ID --resolve",
  update: "sessions update ID --resolve",
  pull: "sessions update ID --from pushed --resolve",
  feedback: "sessions feedback ID --send",
  ready: "sessions pull-request ID --ready",
  rerun: "sessions rerun ID",
  resolveThreads: "sessions reply ID THREAD --resolve",
  requestReview: "sessions request-review ID REVIEWERS",
  mergePullRequest: "sessions merge ID",
  archive: "sessions archive ID",
};

/** Returns a whole command, with a session in the place of `ID`. Pure. */
export function commandLine(line: string | undefined, sessionId: string): string {
  return `diminuendo ${line?.replace("ID", sessionId)}`;
}

/** Returns lines with the command of a step, and with those of the other offers of a pull request. Pure. */
export function stepLines(sessionId: string, pullRequest: SessionPullRequest | undefined, step?: Step): string[] {
  const line = (words: string, command: string | undefined) => `${words}: ${commandLine(command, sessionId)}`;
  return [
    step && line("The next step is", STEP_COMMANDS[step]),
    step === "update" && line("Then push with", "sessions ship ID"),
    step === "resolveThreads" && line("List the threads with", "sessions feedback ID"),
    step === "pull" && line("Or merge it with that commit", `sessions merge ID --commit ${pullRequest?.commit}`),
    step === "pull" && line("Or remove what the session lacks", `sessions ship ID --how push --replaces ${pullRequest?.commit}`),
    step !== "pull" && offersAutoMerge(pullRequest) && line("Merge it when it is ready with", "sessions merge ID --auto"),
    pullRequest?.canDeleteBranch && line("Delete the merged branch with", "sessions delete-branch ID"),
  ].filter((each) => typeof each === "string");
}
