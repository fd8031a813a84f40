import type { SessionRecord } from "../session-record.ts";
import { Git } from "./git.ts";
import type { GitSandboxes } from "./git-sandboxes.ts";

/** Maximum length of the part of a branch that comes from a name. */
const MAX_NAME_LENGTH = 40;

/** Whether a branch is that of some session. */
export function isSessionBranch(branch: string): boolean {
  return /^diminuendo\/[a-z0-9-]+-[0-9a-f]{8}$/.test(branch);
}

/**
 * Returns the branch of a session with a registered repository. Pure.
 *
 * @param name of the session when it is created
 */
export function sessionBranch(name: string, sessionId: string): string {
  const plain = name.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  const words = (plain.match(/[a-z0-9]+/g) ?? []).join("-").slice(0, MAX_NAME_LENGTH).replace(/-$/, "");
  return `diminuendo/${words || "session"}-${sessionId.slice(0, 8)}`;
}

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
