import type { UnfinishedOperation } from "../../../generated/gateway/types.ts";
import { MAX_NAMED_PATHS } from "../../sessions/git/store-queries.ts";

/* Texts of the turns that hand an update to the agent. They quote names, which other people choose. All functions are pure. */

const KEEP_BOTH =
  "Keep the intent of both sides, and check that the result works. Do not push. Do not abort, which can lose uncommitted changes.";
const UNMARKED = "A listed file without conflict markers may have the changes of only one side.";
const SUBMODULES =
  "A listed submodule is an exception, because editing its files resolves nothing. `git ls-files --unmerged` names the commits of both " +
  "sides. Fetch its history, check out a published commit that contains both, and stage the submodule even if it already is at that commit.";

/** Asks the agent to complete an operation. @param hasSubmodules whether a submodule is among the conflicts */
export function resolvePrompt(
  kind: UnfinishedOperation["kind"],
  conflicts: readonly string[],
  hasSubmodules: boolean,
  message?: string,
): string {
  const commit = message === undefined ? "`git commit --no-edit`" : `a commit with the message ${JSON.stringify(message.trim())}`;
  const steps = {
    uncommitted:
      "The uncommitted changes conflict with new commits. Resolve the conflicts, and unstage the files with `git reset`. Do not commit.",
    merge: `A merge has stopped. Resolve the conflicts, stage only these files, and complete it with ${commit}.`,
  };
  const other = `A ${kind} has stopped. Resolve the conflicts, stage the files, and run \`git -c core.editor=true ${kind} --continue\` until it is complete.`;
  const task = kind === "merge" || kind === "uncommitted" ? steps[kind] : other;
  return `${task} If you cannot run git, only edit the files. ${UNMARKED} ${KEEP_BOTH}${listOf(conflicts)}${hasSubmodules ? `\n\n${SUBMODULES}` : ""}`;
}

/** Rewrites the first line of `resolvePrompt` for a turn after which the gateway completes a merge. Other prompts stay as they are. */
export function withoutGitSteps(prompt: string): string {
  const task = "Resolve the conflicts by editing the files. Do not stage or commit them: the gateway does that after your turn.";
  return prompt.replace(/^(A merge has stopped\.|The uncommitted changes conflict with new commits\.) .*/m, `$1 ${task} ${KEEP_BOTH}`);
}

/** Asks the agent to do an update that the gateway cannot do. @param command of git, without `git` */
export function updatePrompt(branch: string, command: string, conflicts: readonly string[]): string {
  const task = `Bring the new commits of ${JSON.stringify(branch)} into this branch with \`git ${command}\`, and resolve the conflicts.`;
  const care = "Uncommitted changes must stay uncommitted. Lose no untracked or ignored file: first set aside those that are in the way.";
  return `${task} ${care} ${KEEP_BOTH}${listOf(conflicts)}`;
}

/** Asks the agent to run the commands that download what an update lacks. `git lfs pull` fails while files are unmerged. */
export function downloadPrompt(commands: readonly string[], hasConflicts: boolean): string {
  const run = hasConflicts ? "Once you have finished the steps above, run" : "Run";
  return `The update of this branch needs further downloads. ${run} ${commands.map((command) => `\`${command}\``).join(" and ")}.`;
}

function listOf(paths: readonly string[]): string {
  const lines = paths.slice(0, MAX_NAMED_PATHS).map((path) => `\n- ${JSON.stringify(path)}`);
  if (paths.length > MAX_NAMED_PATHS) lines.push("\n- and more, which `git status` lists");
  return lines.length === 0 ? "" : `\n${lines.join("")}`;
}
