import { join } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { resolveInside } from "../../../files/workspace/workspace-path.ts";
import { Git, gitFailure } from "../../../sessions/git/git.ts";
import type { GitPlace } from "../../../sessions/git/git-sandboxes.ts";

/** Prefix of the line by which `git push --porcelain` reports a branch that has the commit already. */
const UP_TO_DATE = "=\t";
const OBJECTS = ".git/objects";
/** Maximum duration of a push, in ms. Git would wait forever for a named pipe in the place of an object. */
const PUSH_MS = 3 * LIMITS.cloneTimeout;

export interface PushOptions {
  readonly url: string;
  /** Variables by which git finds the proxy. */
  readonly environment: Readonly<Record<string, string>>;
  readonly commit: string;
  /** Name of the branch at GitHub. */
  readonly branch: string;
  /** Whether only a branch that does not exist yet may be written. */
  readonly onlyNew: boolean;
  readonly signal: AbortSignal;
}

/**
 * Pushes a commit of a workspace. Git runs in a new repository that uses only the workspace's objects, so its configuration and hooks do
 * not count. It creates the pack in the sandbox, where links below `.git/objects` cannot reach the objects of another session.
 *
 * @returns false if `onlyNew` is set and GitHub has not created the branch
 * @throws GatewayError INVALID_STATE
 * @throws GitError
 */
export async function push({ sandbox, workspace, scratch }: GitPlace, options: PushOptions): Promise<boolean> {
  const { url, environment, commit, branch, onlyNew } = options;
  // Without a sandbox, borrowed objects could be those of another session.
  if ((await resolveInside(workspace, OBJECTS)) === null || (await resolveInside(workspace, `${OBJECTS}/info/alternates`)) !== null) {
    throw new GatewayError("INVALID_STATE", "The repository of the workspace is incomplete.");
  }
  const limit = AbortSignal.timeout(PUSH_MS);
  const git = (args: readonly string[], variables = {}) =>
    new Git(sandbox, scratch)
      .run(args, {
        environment: { ...environment, GIT_DIR: join(scratch, "repository"), ...variables },
        signal: AbortSignal.any([options.signal, limit]),
      })
      .catch((error: unknown) => {
        throw limit.aborted ? new GatewayError("INVALID_STATE", `Pushing took longer than ${PUSH_MS / 60_000} minutes.`) : error;
      });
  await git(["init", "--quiet", "--bare", "--template="]);
  const ref = `refs/heads/${branch}`;
  // A lease without a value holds only while the branch does not exist, so nobody can create it between a check and the push.
  const lease = onlyNew ? [`--force-with-lease=${ref}:`] : [];
  const { exitCode, output, ...pushed } = await git(["push", "--porcelain", ...lease, "--", url, `${commit}:${ref}`], {
    GIT_OBJECT_DIRECTORY: join(workspace, OBJECTS),
  });
  const lines = [...pushed.lines, ...output.toString().split("\n")];
  if (onlyNew) return exitCode === 0 && !lines.some((line) => line.startsWith(UP_TO_DATE));
  if (exitCode === 0) return true;
  const isBehind = lines.some((line) => /non-fast-forward|fetch first/.test(line));
  const advice = `The branch ${branch} has other commits at GitHub. Ask the agent to merge them.`;
  throw new GatewayError("INVALID_STATE", isBehind ? advice : gitFailure("The branch cannot be pushed.", lines));
}
