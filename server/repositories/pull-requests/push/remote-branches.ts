import { GatewayError } from "../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { type Git, GitError } from "../../../sessions/git/git.ts";
import { serverReason } from "../../server-reason.ts";

/** A repository at a server, and the way to it. */
export interface PushRemote {
  readonly url: string;
  /** Git that has the objects of the session's store, and reaches the URL. */
  readonly git: Git;
  /** Returns git that reaches the URL from another repository. */
  readonly gitIn: (folder: string) => Git;
}

/** The words of git, curl, ssh and the proxy for a login that fails. Servers also hide a repository from it. */
const NO_LOGIN =
  /returned error: 40[134]|Authentication failed|could not read (Username|Password)|Permission .*denied|Host key verification|repository .*not found|\bSSO\b/i;
const NO_CONNECTION =
  /returned error: 5\d\d|cannot be reached|Could not resolve|Failed to connect|Connection (refused|reset|closed)|timed out|unreachable|No route to/i;
const PUSH_OPTIONS = ["--porcelain", "--no-verify", "--no-follow-tags", "--recurse-submodules=no"];
const UP_TO_DATE = /^=\t/m;

/**
 * Writes one branch, and no tags.
 *
 * @param lease the commit that may be replaced; empty if the branch must not exist
 * @returns false if the branch has commits that would be lost, or another commit than the lease
 * @throws GitError with the reason of the server
 */
export async function pushBranch(
  { git, url }: PushRemote,
  { commit, branch, lease }: { readonly commit: string; readonly branch: string; readonly lease?: string },
  signal: AbortSignal,
): Promise<boolean> {
  const ref = `refs/heads/${branch}`;
  const options = [...PUSH_OPTIONS, ...(lease === undefined ? [] : [`--force-with-lease=${ref}:${lease}`])];
  const { exitCode, output, lines } = await git.run(["push", ...options, "--", url, `${commit}:${ref}`], { signal });
  // Git does not check the lease of a branch that has the commit already.
  if (exitCode === 0) return lease !== "" || !UP_TO_DATE.test(output.toString());
  const summary = /^!\t[^\t]*\t(.*)$/m.exec(output.toString())?.[1] ?? "";
  if (/^\[rejected\] \((non-fast-forward|fetch first|stale info)\)/.test(summary)) return false;
  const text = `${serverReason(lines)} ${summary}`.trim();
  const advice = text.includes("returned error: 403") && !text.includes("SSO") ? "The token may lack write access. " : "";
  throw new GitError(safeMessage(`The branch ${branch} cannot be pushed: ${advice}${text}`));
}

/**
 * Reads a pushed branch back, because a hook of the server can accept a push and store it elsewhere. A dry run asks the server that takes
 * the pushes, whereas a listing may come from a replica that lags behind.
 *
 * @throws GitError unless the branch is at the commit
 */
export async function confirmPush({ git, url }: PushRemote, commit: string, branch: string, signal: AbortSignal): Promise<void> {
  const { output, lines } = await git.run(["push", "--dry-run", ...PUSH_OPTIONS, "--", url, `${commit}:refs/heads/${branch}`], { signal });
  if (UP_TO_DATE.test(output.toString())) return;
  const summary = `The server has accepted the push, but does not confirm that ${branch} is at ${commit.slice(0, 10)}.`;
  throw new GitError(safeMessage(`${summary} Check the branch there, or try again. ${serverReason(lines)}`));
}

/** Returns the error for a push that has failed, with a detail for the kind of its cause if that is known. Pure. */
export function pushFailure({ message }: GitError): GatewayError {
  const caused = (path: string, rule: string) => new GatewayError("INVALID_STATE", message, { details: [{ path, message: rule }] });
  if (message.includes("[remote rejected]")) return caused("/serverRules", "must permit the push");
  if (NO_LOGIN.test(message)) return caused("/login", "must have write access");
  return NO_CONNECTION.test(message) ? caused("/connection", "must reach the server") : new GatewayError("INVALID_STATE", message);
}

/** Returns the error for a branch whose commit `tip` would be lost. */
export function divergedBranch(branch: string, tip: string | undefined): GatewayError {
  if (tip === undefined) return new GatewayError("CONFLICT", `The branch ${branch} was deleted at the server meanwhile. Try again.`);
  const message = `The branch ${branch} has other commits at the server. Ask the agent to merge them, or confirm that they are replaced.`;
  return new GatewayError("CONFLICT", message, { details: [{ path: "/replaces", message: `must be ${tip}` }] });
}
