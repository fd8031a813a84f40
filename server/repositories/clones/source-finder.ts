import { existsSync } from "node:fs";
import { join } from "node:path";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { SessionSource, SourceReference } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { Git } from "../../sessions/git/git.ts";
import { cachedOutput } from "../../sessions/git/git-cache.ts";
import { mirroredRef } from "../../sessions/git/session-base.ts";
import { nullIfGitFails } from "../failures.ts";
import { folderGit } from "../folders/folder-git.ts";
import { folderServers, listServer, projectServer } from "../folders/folder-servers.ts";
import { addressOf } from "../git-address.ts";
import { textOrNull } from "../git-commands.ts";
import type { GitAccess } from "../remotes/git-access.ts";
import { pullRequestRefs } from "../remotes/mirror-git.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";

export interface SourceFinderOptions {
  readonly remotes: Pick<Remotes, "ofRepository">;
  readonly mirrors: Pick<Mirrors, "defaultBranch">;
  readonly gitAccess: Pick<GitAccess, "forGateway">;
}

/** Stands for the base of a pull request, or the default branch of a server that has not answered yet. The clone replaces it. */
export const UNKNOWN_REF = "HEAD";
/** Time for which the creation of a session waits for a server to list its refs, in ms. */
const LIST_MS = 10_000;
const PULL_REQUEST_PAGE = /^(.+?)(?:\/-)?\/(?:pulls?|merge_requests)\/([1-9]\d{0,8})(?:[/?#]|$)/;
const REFERENCE = new RegExp(SCALARS.GitReference.pattern);

/**
 * Checks the `source` of a new session, and finds the branch or tag to begin from. Does not wait for the mirror.
 *
 * @throws GatewayError NOT_FOUND, FORBIDDEN, INVALID_MESSAGE
 */
export async function findSource(
  options: SourceFinderOptions,
  tenantId: string,
  { repositoryId, ref: wanted, pullRequest, includeUncommitted = false, preferUpstream }: SourceReference,
  branch: string,
): Promise<SessionSource> {
  const remote = await options.remotes.ofRepository(tenantId, repositoryId).catch((error: unknown) => {
    if (!(error instanceof GatewayError) || error.code !== "NOT_FOUND") throw error;
    throw new GatewayError("NOT_FOUND", error.message, {
      details: [{ path: "/source/repositoryId", message: "must be a registered repository" }],
    });
  });
  const { kind, name } = remote;
  if (includeUncommitted && kind !== "folder") {
    throw invalidField("/source/includeUncommitted", "requires a folder", "Only a folder has uncommitted files.");
  }
  const source = { repositoryId, kind, name, branch, includeUncommitted, state: "cloning" } as const;
  if (pullRequest !== undefined) {
    if (includeUncommitted) throw invalidField("/source/includeUncommitted", "must not be combined with pullRequest");
    return { ...source, ref: wanted ?? UNKNOWN_REF, ...(await findPullRequest(options, remote, pullRequest, wanted)) };
  }
  const ref = await (kind === "folder" ? refOfFolder(options, remote, wanted, includeUncommitted) : refOfServer(options, remote, wanted));
  const atRemote = ref === null && wanted !== undefined ? await findRemoteBranch(remote, wanted) : null;
  if (atRemote !== null) {
    if (!includeUncommitted) return { ...source, ...atRemote };
    throw invalidField("/source/ref", "must be the branch that is checked out", `The uncommitted files do not belong to ${wanted}.`);
  }
  if (ref === null) {
    const details = [{ path: "/source/ref", message: "must be a branch or tag of the repository" }];
    throw new GatewayError("NOT_FOUND", `${name} has no branch or tag ${wanted}.`, { details });
  }
  if (!isGitReference(ref)) {
    throw invalidField("/source/ref", "is required", "The name of the default branch is not supported. Name another branch.");
  }
  return { ...source, ref, ...(preferUpstream && remote.isOwn && !includeUncommitted && { preferUpstream }) };
}

/** Whether a name is valid as a `GitReference`. */
export function isGitReference(name: string): boolean {
  return name.length <= SCALARS.GitReference.maxLength && REFERENCE.test(name);
}

/** Returns the branch that is checked out in a folder; undefined for a detached HEAD. */
export async function checkedOutBranch({ location }: Remote): Promise<string | undefined> {
  const inside = (name: string) => join(location, ".git", name);
  // A linked worktree and a bare repository have these files elsewhere.
  const files = existsSync(inside("HEAD")) ? ["HEAD", "refs/heads", "reftable"].map(inside) : null;
  const output = await cachedOutput(folderGit(location), ["symbolic-ref", "--quiet", "HEAD"], files).catch(nullIfGitFails);
  return output?.toString().replace(/^refs\/heads\/|\n$/g, "");
}

/** Returns null if the folder has no such ref. */
async function refOfFolder(
  { mirrors }: SourceFinderOptions,
  remote: Remote,
  wanted: string | undefined,
  includeUncommitted: boolean,
): Promise<string | null> {
  const git = folderGit(remote.location);
  const checkedOut = await checkedOutBranch(remote);
  if (wanted === undefined || wanted === checkedOut) {
    const ref = checkedOut ?? (await mirrors.defaultBranch(remote));
    if (ref === null) throw invalidField("/source/ref", "is required", "No branch is checked out in the folder. Name a branch or tag.");
    return ref;
  }
  if (!(await hasRef(git, wanted))) return null;
  if (!includeUncommitted) return wanted;
  const summary = `The uncommitted files belong to ${checkedOut ?? "a detached HEAD"}, not to ${wanted}.`;
  throw invalidField("/source/ref", "must be the branch that is checked out", summary);
}

/** Returns null if the server has no such ref. If it does not respond, the clone reports that. */
async function refOfServer(options: SourceFinderOptions, remote: Remote, wanted: string | undefined): Promise<string | null> {
  // The default branch is not taken from the mirror: the server may have another one by now.
  const isMirrored = wanted !== undefined && existsSync(join(remote.mirror, "objects"));
  if (isMirrored && (await hasRef(Git.outside(remote.mirror, { GIT_DIR: "." }), wanted))) return wanted;
  const names = wanted === undefined ? ["HEAD"] : fullNames(wanted);
  const listed = await listRefs(options, remote, names);
  if (wanted === undefined) return /^ref: refs\/heads\/(.+)\tHEAD$/m.exec(listed ?? "")?.[1] ?? UNKNOWN_REF;
  return listed === null || hasAny(listed, names) ? wanted : null;
}

/** Finds `REMOTE/BRANCH` among a folder's remotes, or else a branch of that name. @throws GitError if the named remote does not respond */
async function findRemoteBranch(remote: Remote, wanted: string): Promise<{ remote: string; ref: string } | null> {
  const servers = await folderServers(remote);
  const named = servers.find(({ name }) => wanted.startsWith(`${name}/`));
  const ref = named === undefined ? wanted : wanted.slice(named.name.length + 1);
  if (!isGitReference(ref) || ref === UNKNOWN_REF) return null;
  const candidates = named === undefined ? servers : [named];
  for (const { name } of candidates) {
    const known = await textOrNull(folderGit(remote.location), ["show-ref", "--verify", "--quiet", `refs/remotes/${name}/${ref}`]);
    if (known !== null || existsSync(join(remote.mirror, mirroredRef(name, `refs/heads/${ref}`)))) return { remote: name, ref };
  }
  const [server] = candidates;
  if (server === undefined) return null;
  const listed = await listServer(remote, server.name, server.fetchUrl, ["--heads"]).catch(named ? undefined : nullIfGitFails);
  return hasAny(listed ?? "", [`refs/heads/${ref}`]) ? { remote: server.name, ref } : null;
}

/**
 * Checks a pull request and the base that the request names. If its server does not respond, the clone reports that.
 *
 * @throws GatewayError NOT_FOUND, INVALID_MESSAGE
 */
async function findPullRequest(options: SourceFinderOptions, remote: Remote, given: number | string, base: string | undefined) {
  const invalid = (rule: string) => invalidField("/source/pullRequest", rule, `The pull request ${rule}.`);
  const servers = await folderServers(remote);
  if (remote.kind === "folder" && servers.length === 0) throw invalid("requires a folder with a remote, and development mode");
  const [, page = "", digits] = typeof given === "number" ? [] : (PULL_REQUEST_PAGE.exec(given) ?? []);
  const pullRequest = Number(digits ?? given);
  const isAt = (url: string) => typeof given === "number" || isPageOf(page, url);
  const server = projectServer(servers.filter(({ url }) => isAt(url)));
  if (server === undefined && (remote.kind === "folder" || !isAt(remote.location))) throw invalid(`must be one of ${remote.name}`);
  const [heads, bases] = [pullRequestRefs(pullRequest).map((refs) => `${refs}head`), base === undefined ? [] : [`refs/heads/${base}`]];
  const listed = await (server === undefined
    ? listRefs(options, remote, [...heads, ...bases])
    : listServer(remote, server.name, server.fetchUrl, []).catch(nullIfGitFails));
  const missing = (field: string, subject: string) =>
    new GatewayError("NOT_FOUND", `${server?.name ?? remote.name} has no ${subject}.`, {
      details: [{ path: `/source/${field}`, message: "must exist at the server" }],
    });
  if (listed !== null && !hasAny(listed, heads)) throw missing("pullRequest", `pull request ${pullRequest}`);
  if (listed !== null && base !== undefined && !hasAny(listed, bases)) throw missing("ref", `branch ${base}`);
  return { pullRequest, ...(server !== undefined && { remote: server.name }) };
}

/** Whether a page is that of a repository. Only paths are compared: the host of SSH can be an alias, and lacks a relative URL root. Pure. */
function isPageOf(page: string, url: string): boolean {
  const [path, own] = [page, url].map((each) => addressOf(each)?.path.toLowerCase());
  return own !== undefined && path !== undefined && `/${path}`.endsWith(`/${own}`);
}

/** Lists refs of a repository at a server; null if it does not respond. */
export function listRefs(
  { gitAccess }: Pick<SourceFinderOptions, "gitAccess">,
  remote: Remote,
  names: readonly string[],
): Promise<string | null> {
  const signal = AbortSignal.timeout(LIST_MS);
  return gitAccess
    .forGateway(remote, ({ url, environment }) =>
      textOrNull(Git.outside("/", environment), ["ls-remote", "--symref", "--", url, ...names], signal),
    )
    .catch((error: unknown) => (signal.aborted ? null : nullIfGitFails(error)));
}

function hasAny(listing: string, names: readonly string[]): boolean {
  return listing.split("\n").some((line) => names.includes(line.split("\t")[1] ?? ""));
}

async function hasRef(git: Git, ref: string): Promise<boolean> {
  for (const name of fullNames(ref)) if ((await textOrNull(git, ["show-ref", "--verify", "--quiet", name])) !== null) return true;
  return false;
}

/** Returns the refs that the name of a branch or tag can stand for. Pure. */
export function fullNames(ref: string): string[] {
  return [`refs/heads/${ref}`, `refs/tags/${ref}`];
}
