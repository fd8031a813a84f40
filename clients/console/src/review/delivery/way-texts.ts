import type { Session } from "#sdk";
import { shellWord } from "../../../../../packages/strings/shell-words.ts";
import { ownPullRequest, updatedSource, type Way } from "../../../../shared/next-step.ts";

const NAMES = {
  commit: "Commit",
  pull_request: "Create pull request",
  push: "Push",
  merge: "Merge into my folder",
  branch: "Bring branch to my folder",
  apply: "Apply to my working files",
};

/** Returns the name of a way, for buttons and titles. Pure. */
export function wayName(way: Way, session: Pick<Session, "source" | "pullRequest">): string {
  const began = updatedSource(session);
  if (began !== undefined && way === "push") return `Update pull request #${began}`;
  if (began !== undefined && way === "pull_request") return "Create another pull request";
  return way === "pull_request" && ownPullRequest(session) !== undefined ? "Update pull request" : NAMES[way];
}

/** Returns what a way does with the commits. Pure. */
export function effectOf(way: Way, branch: string): string {
  if (way === "commit") return `The commit goes to the branch ${branch}.`;
  if (way === "push" || way === "pull_request") return `This pushes the work to the branch ${branch}.`;
  if (way === "branch") return `Your folder gets the branch ${branch}. Your files stay as they are.`;
  const effect =
    way === "merge"
      ? "merges the work into the branch that is checked out in your folder"
      : "writes the work to your files, without a commit";
  return `This ${effect}. If anything there would be lost, nothing changes.`;
}

/** Returns the command that checks out a branch, quoted for a POSIX shell. Pure. */
export function switchCommand(branch: string): string {
  return `git switch ${shellWord(branch)}`;
}
