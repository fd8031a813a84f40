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
