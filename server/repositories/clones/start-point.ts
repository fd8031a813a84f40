import type { SessionSource } from "../../../generated/gateway/types.ts";
import { untilAborted } from "../../../packages/async/timeout.ts";
import { Git, GitError } from "../../sessions/git/git.ts";
import { mirroredRef } from "../../sessions/git/session-base.ts";
import { resolveRevisions } from "../../sessions/git/store-queries.ts";
import { gitReason } from "../failures.ts";
import { type FolderServer, folderServers } from "../folders/folder-servers.ts";
import { branchesOf, headOf, pullRequestRefs } from "../remotes/mirror-git.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { Remote } from "../remotes/remote.ts";
import { isGitReference, UNKNOWN_REF } from "./source-finder.ts";
import { compareBranch, fetchBriefly, isMerelyBehind } from "./upstream-branch.ts";

export interface StartPointOptions {
  readonly mirrors: Pick<Mirrors, "fetch">;
  /** See `PullRequests`. */
  readonly pullRequests: {
    baseOf(remote: Remote, server: FolderServer | undefined, number: number): Promise<string | null>;
    addressOf(remote: Remote, server: FolderServer | undefined): Promise<string | null>;
  };
}

/** The place in a mirror at which a session begins. */
export interface StartPoint extends Pick<SessionSource, "ref" | "head" | "pullRequestUrl" | "forkCommit" | "isBaseInferred" | "upstream"> {
  /** Set unless it is `ref` of the repository itself. */
  readonly commit?: string;
  /** Sentences about what may be outdated. */
  readonly notes: readonly string[];
}

type Wanted = Pick<SessionSource, "ref" | "remote" | "pullRequest" | "preferUpstream">;

/** Time for which a session on the folder's own branch waits for the remote, in ms. The fetch then continues in the background. */
const WAIT_MS = 5000;

/** Fetches the branch or pull request that a session begins from into a mirror that exists. @throws GitError if it is missing then */
export async function fetchStartPoint(
  options: StartPointOptions,
  remote: Remote,
  wanted: Wanted,
  signal: AbortSignal,
): Promise<StartPoint> {
  const { ref, pullRequest } = wanted;
  const servers = await folderServers(remote);
  if (wanted.remote === undefined && pullRequest === undefined) {
    const tracked = servers.find(({ trackedBy }) => trackedBy.includes(ref)) ?? servers[0];
    if (tracked === undefined) return { ref, notes: [] };
    return startInFolder(remote, tracked, wanted, await untilAborted(fetchBriefly(options.mirrors, remote, tracked, WAIT_MS), signal));
  }
  const server = servers.find(({ name }) => name === wanted.remote);
  if (server === undefined && wanted.remote !== undefined) throw new GitError(`The folder has no remote ${wanted.remote}.`);
  const failure = await untilAborted(options.mirrors.fetch(remote, { server, pullRequest }), signal).then(() => null, gitReason);
  const names = pullRequest === undefined ? [`refs/heads/${ref}`] : pullRequestRefs(pullRequest).map((refs) => `${refs}head`);
  const refs = names.map((name) => mirroredRef(server?.name, name));
  const commits = await resolveRevisions(Git.outside(remote.mirror), refs, signal);
  const commit = commits.find((found) => found !== null);
  const subject = pullRequest === undefined ? `branch ${ref}` : `pull request ${pullRequest}`;
  if (commit === undefined) throw new GitError(failure ?? `The repository has no ${subject}.`);
  const notes = failure === null ? [] : [`The ${subject} is as it was last fetched.`, failure];
  const main = await headOf(remote.mirror, server?.name);
  if (pullRequest === undefined) return { ref, commit, notes, ...(main !== null && ref !== main && { head: ref }) };

  const branches = await branchesOf(remote.mirror, server?.name);
  const named = ref === UNKNOWN_REF ? await options.pullRequests.baseOf(remote, server, pullRequest) : ref;
  const base = named ?? (await nearestBranch(remote, server, commit, main ?? "main"));
  if (!isGitReference(base)) throw new GitError("The name of the pull request's base is not supported.");
  if (named === null)
    notes.push(`The base of the pull request seems to be ${base}. The gateway has no token with which to ask the server.`);
  // The branch of a fork is not at the server.
  const [head, other] = branches.filter((branch) => branch.commit === commit).map(({ name }) => name);
  const isWritable = server !== undefined && head !== undefined && other === undefined && ![main ?? head, base].includes(head);
  const page = pageOf(await options.pullRequests.addressOf(remote, server), pullRequest, commits[0] === null);
  const origin = { ...(head === undefined && { forkCommit: commit }), ...(named === null && { isBaseInferred: true }) };
  return { ref: base, commit, notes, ...page, ...origin, ...(isWritable && isGitReference(head) && { head }) };
}

/** Returns the page of a pull request. GitHub and Gitea name it differently, but both lead to it from the issue with its number. Pure. */
function pageOf(address: string | null, number: number, isAtGitlab: boolean): Pick<StartPoint, "pullRequestUrl"> {
  return address === null ? {} : { pullRequestUrl: `${address}/${isAtGitlab ? "-/merge_requests" : "issues"}/${number}` };
}

/** Returns the start of a session on a branch of the folder, and what it lacks. @param failure see `fetchBriefly` */
async function startInFolder(
  remote: Remote,
  server: FolderServer,
  { ref, preferUpstream }: Wanted,
  failure: string | null,
): Promise<StartPoint> {
  const compared = await compareBranch(remote, server, ref, failure);
  const upstream = preferUpstream && server.upstreamOf.includes(ref) ? compared : undefined;
  const notes = failure === null ? [] : [`The branches of ${server.name} are as they were last fetched.`, failure];
  if (upstream && isMerelyBehind(upstream)) return { ref, commit: upstream.commit, upstream, notes };
  const behind = compared?.behind ?? 0;
  if (behind > 0) notes.unshift(`The folder's ${ref} is ${behind} commit${behind === 1 ? "" : "s"} behind ${server.name}/${ref}.`);
  return { ref, notes, ...(upstream && { upstream }) };
}

/** Returns the branch from which a commit has forked most recently, and of several the default one. */
async function nearestBranch({ mirror }: Remote, server: FolderServer | undefined, commit: string, main: string): Promise<string> {
  const [git, prefix] = [Git.outside(mirror), mirroredRef(server?.name, "refs/heads/")];
  const refsWith = async (...filters: string[]) =>
    (await git.text(["for-each-ref", "--format=%(refname)", "--sort=-committerdate", `--no-contains=${commit}`, ...filters, prefix]))
      .split("\n")
      .filter((ref) => ref !== "");
  const others = await refsWith();
  // The pull request has been merged.
  if (!others.includes(prefix + main)) return main;
  const input = [commit, ...others.map((ref) => `^${ref}`), ""].join("\n");
  const boundary = [...(await git.text(["rev-list", "--boundary", "--stdin"], { input })).matchAll(/^-(\w+)$/gm)].map(([, id = ""]) => id);
  if (boundary.length === 0) return main;
  const [fork] = (await git.text(["merge-base", "--independent", ...boundary])).split("\n");
  const names = (await refsWith(`--contains=${fork}`)).map((ref) => ref.slice(prefix.length));
  return [main, "develop", "dev"].find((name) => names.includes(name)) ?? names[0] ?? main;
}
