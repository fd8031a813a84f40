import { join } from "node:path";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { configVariables, Git, NO_HOOKS } from "../../../../sessions/git/git.ts";
import type { GitPlace } from "../../../../sessions/git/git-sandboxes.ts";

/**
 * Moves `origin/BRANCH` in a workspace, as its own `git push` would. Does nothing if the workspace lacks the commit or its repository.
 *
 * @throws GitError
 */
export async function updateTrackingBranch({ sandbox, workspace }: GitPlace, branch: string, commit: string): Promise<void> {
  const git = new Git(sandbox, workspace, { GIT_DIR: join(workspace, ".git"), GIT_ALLOW_PROTOCOL: "none", ...configVariables(NO_HOOKS) });
  const args = ["update-ref", "--no-deref", "-m", "update by push", `refs/remotes/origin/${branch}`, commit];
  await git.run(args, { signal: AbortSignal.timeout(LIMITS.checkpointTimeout) });
}
