import type { Finding } from "../../../core/observability/finding.ts";
import { gitProblem, gitVersion } from "../../../sessions/git/git-version.ts";

/** Checks that git is installed in a supported version. */
export async function checkGit(env: Readonly<NodeJS.ProcessEnv>): Promise<Finding> {
  const message = await gitProblem(env);
  if (message !== null) return { check: "git", status: "failed", message };
  return { check: "git", status: "ok", message: `Git ${await gitVersion(env)} is installed.` };
}
