import type { UpstreamBranch } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { Git } from "../../sessions/git/git.ts";
import { mirroredRef } from "../../sessions/git/session-base.ts";
import { resolveRevisions } from "../../sessions/git/store-queries.ts";
import { gitReason, nullIfGitFails } from "../failures.ts";
import { type FolderServer, folderServers, listServer } from "../folders/folder-servers.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { Remote } from "../remotes/remote.ts";
import { checkedOutBranch, isGitReference } from "./source-finder.ts";

/** Times for which a person waits for a remote, and for one that has just failed, in ms. */
const WAIT_MS = { usual: 3000, failed: 500 };

/** Fetches a remote of a folder. Returns the reason if that fails, or is late and continues in the background; else null. */
export async function fetchBriefly(
  mirrors: Pick<Mirrors, "fetch">,
  remote: Remote,
  server: FolderServer,
  ms = WAIT_MS.usual,
): Promise<string | null> {
  const fetching = mirrors.fetch(remote, { server }).then(() => null, gitReason);
  const failure = await waitAtMost(fetching, ms);
  return failure === undefined ? `The remote ${server.name} has not answered yet.` : failure;
}

/**
 * Compares a branch of a folder with that of a remote, as the mirror has them; undefined if it lacks one.
 *
 * @param failure see `fetchBriefly`
 */
export async function compareBranch(
  { mirror }: Remote,
  { name }: FolderServer,
  branch: string,
  failure: string | null,
): Promise<UpstreamBranch | undefined> {
  const [git, ref] = [Git.outside(mirror), `refs/heads/${branch}`];
  const [own, commit] = await resolveRevisions(git, [ref, mirroredRef(name, ref)]);
  if (own == null || commit == null) return undefined;
  const counts = own === commit ? [] : (await git.text(["rev-list", "--count", "--left-right", `${own}...${commit}`, "--"])).split("\t");
  const [ahead = 0, behind = 0] = counts.map(Number);
  return { remote: name, branch, commit, ahead, behind, ...(failure !== null && { message: safeMessage(failure) }) };
}

/** Fetches the upstream of the default branch of a folder that is mirrored; undefined if it has none. @throws GitError */
export async function fetchUpstream(
  mirrors: Pick<Mirrors, "fetch" | "defaultBranch">,
  remote: Remote,
): Promise<UpstreamBranch | undefined> {
  const branch = (await checkedOutBranch(remote)) ?? (await mirrors.defaultBranch(remote)) ?? "";
  if (!isGitReference(branch)) return undefined;
  const server = (await folderServers(remote)).find(({ upstreamOf }) => upstreamOf.includes(branch));
  return server && compareBranch(remote, server, branch, await fetchBriefly(mirrors, remote, server));
}

/** Whether an upstream has another commit by now. False if its remote does not respond in time, because a new clone would gain nothing. */
export async function hasMoved(remote: Remote, { remote: name, branch, commit, message }: UpstreamBranch): Promise<boolean> {
  const server = (await folderServers(remote)).find((each) => each.name === name);
  if (server === undefined) return true;
  const late = AbortSignal.timeout(message === undefined ? WAIT_MS.usual : WAIT_MS.failed);
  const listing = await listServer(remote, name, server.fetchUrl, ["--heads"], late).catch((error: unknown) =>
    late.aborted ? null : nullIfGitFails(error),
  );
  return listing !== null && !listing.includes(`${commit}\trefs/heads/${branch}\n`);
}

/** Whether a session that prefers an upstream begins from it. Pure. */
export function isMerelyBehind(upstream: UpstreamBranch | undefined): boolean {
  return upstream?.ahead === 0 && upstream.behind > 0;
}
