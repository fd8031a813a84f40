import { GatewayError } from "../../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../../core/security/error-message.ts";
import { type Git, GitError } from "../../../../sessions/git/git.ts";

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
  /returned error: 40[134]|Authentication failed|could not read (Username|Password)|Permission .*denied|Host key verification|repository .*not found/i;
const NO_CONNECTION =
  /returned error: 5\d\d|cannot be reached|Could not resolve|Failed to connect|Connection (refused|reset|closed)|timed out|unreachable|No route to/i;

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
  const options = ["--porcelain", "--no-verify", "--no-follow-tags", "--recurse-submodules=no"];
  if (lease !== undefined) options.push(`--force-with-lease=${ref}:${lease}`);
  const { exitCode, output, lines } = await git.run(["push", ...options, "--", url, `${commit}:${ref}`], { signal });
  // Git does not check the lease of a branch that has the commit already.
  if (exitCode === 0) return lease !== "" || !/^=\t/m.test(output.toString());
  const summary = /^!\t[^\t]*\t(.*)$/m.exec(output.toString())?.[1] ?? "";
  if (/^\[rejected\] \((non-fast-forward|fetch first|stale info)\)/.test(summary)) return false;
  // The server's own words come first, because the message may be truncated. Lines with the URL would name the proxy.
  const reasons = lines.filter((line) => !/^(error: failed to push|hint: |To )/.test(line));
  const text = [...reasons.map((line) => line.replace(/^(remote|fatal|error):\s*/, "").trim()), summary].filter(Boolean).join(" ");
  const advice = text.includes("returned error: 403") ? "The token may lack write access. " : "";
  throw new GitError(safeMessage(`The branch ${branch} cannot be pushed: ${advice}${text}`));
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
