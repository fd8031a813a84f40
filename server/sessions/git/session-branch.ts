import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { SessionRecord } from "../session-record.ts";
import { Git } from "./git.ts";
import type { GitSandboxes } from "./git-sandboxes.ts";

/** Maximum length of the part of a branch that comes from a name. */
const MAX_NAME_LENGTH = 40;

const DEFAULT_PATTERN = "diminuendo/{slug}-{id}";
const REFERENCE = new RegExp(SCALARS.GitReference.pattern);
/** Names that git-check-ref-format(1) rejects although they are a `GitReference`, and those with unseen characters. */
const MALFORMED = /@\{|(?:^|\/)[./]|\.lock(?:\/|$)|[./]$|\p{C}/u;
/** Names that git or a server may take for another ref, or for a commit. */
const AMBIGUOUS = /^(?:(?:refs|heads|tags|remotes|origin|upstream)\/|(?:HEAD|@|[0-9a-f]{40})$)/i;
const RESERVED = /^diminuendo\/(?:[a-z0-9-]+-)?([0-9a-f]{8})$/i;

/** The rules of a repository for the names of branches. */
export interface BranchNaming {
  readonly pattern: string;
  /** Email address or ID of the session's creator. */
  readonly user: string;
  /** The repository's branches and tags. */
  readonly taken: readonly string[];
}

/** Whether only this session may have a branch of a name. Pure. */
export function isReservedFor(sessionId: string, name: string): boolean {
  return name === name.toLowerCase() && RESERVED.exec(name)?.[1] === sessionId.slice(0, 8);
}

/** Whether a name is valid for a branch of a session, and is not reserved for another one. Pure. */
export function isBranchNameFor(sessionId: string, name: string): boolean {
  const isValid = name.length <= SCALARS.GitReference.maxLength && REFERENCE.test(name) && !MALFORMED.test(name) && !AMBIGUOUS.test(name);
  return isValid && (!RESERVED.test(name) || isReservedFor(sessionId, name));
}

/** Whether a `BranchPattern` yields names of branches. Pure. */
export function isBranchPattern(pattern: string): boolean {
  const name = filled(pattern, { user: "user", slug: "slug", id: "0123abcd" });
  return !/[{}]/.test(name) && isBranchNameFor("0123abcd", name);
}

/** Whether a name clashes with one of others: some file systems ignore case, and a branch cannot be the folder of another one. Pure. */
export function clashes(name: string, others: readonly string[]): boolean {
  const asFolder = (each: string) => `${each.normalize().toLowerCase()}/`;
  const own = asFolder(name);
  return others.map(asFolder).some((other) => own.startsWith(other) || other.startsWith(own));
}

/** Returns a name, or else a similar one that clashes with no other. Pure. */
export function freeName(name: string, taken: readonly string[]): string {
  if (!clashes(name, taken)) return name;
  const short = name.slice(0, SCALARS.GitReference.maxLength - 10);
  // No number helps below an existing branch.
  const stem = clashes(`${short}-\0`, taken) ? short.replaceAll("/", "-") : short;
  const similar = taken.filter((other) => other.normalize().toLowerCase().startsWith(stem.normalize().toLowerCase()));
  let number = 2;
  while (clashes(`${stem}-${number}`, similar)) number++;
  return `${stem}-${number}`;
}

/**
 * Returns the branch of a new session. Pure.
 *
 * @param name of the session when it is created
 * @param naming null if the repository has no pattern
 */
export function sessionBranch(name: string, sessionId: string, naming: BranchNaming | null): string {
  const values = { slug: wordsOf(name) || "session", id: sessionId.slice(0, 8) };
  // GitHub's private addresses begin with a number.
  const user = wordsOf(naming?.user.replace(/^\d+\+|@.*/gs, "") ?? "") || "user";
  const branch = naming && freeName(filled(naming.pattern, { ...values, user }), naming.taken);
  return branch !== null && isBranchNameFor(sessionId, branch) ? branch : filled(DEFAULT_PATTERN, values);
}

function filled(pattern: string, values: Readonly<Record<string, string>>): string {
  return pattern.replace(/\{(user|slug|id)\}/g, (_, key: string) => values[key] ?? "");
}

function wordsOf(text: string): string {
  const plain = text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return (plain.match(/[a-z0-9]+/g) ?? []).join("-").slice(0, MAX_NAME_LENGTH).replace(/-$/, "");
}

/**
 * Gives the branch of another session, which a fork or a copy has checked out, the name of its own branch. The configuration of the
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
  if (source === null || current === null || current === source.branch || current === source.ref) return;
  await sandboxes.reuse(tenantId, record, ({ sandbox, workspace }) =>
    new Git(sandbox, workspace).bytes(["branch", "-M", "--", source.branch]),
  );
}
