import type { SessionRecord } from "../session-record.ts";
import { Git } from "./git.ts";
import type { GitSandboxes } from "./git-sandboxes.ts";
import { isSessionBranch } from "./session-branch.ts";

/**
 * Gives the branch of another session, which a fork or an import has checked out, the name of its own branch. The configuration of the
 * repository must name no programs.
 *
 * @param current the branch that is checked out; null if HEAD is detached
 * @throws GitError
 */
export async function adoptSessionBranch(
  sandboxes: GitSandboxes,
  tenantId: string,
  record: SessionRecord,
  current: string | null,
): Promise<void> {
  const { source } = record;
  if (source === null || current === null || current === source.branch || !isSessionBranch(current)) return;
  await sandboxes.reuse(tenantId, record, ({ sandbox, workspace }) =>
    new Git(sandbox, workspace).bytes(["branch", "-M", "--", source.branch]),
  );
}
