import { randomUUID } from "node:crypto";
import { mkdir, readdir, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { namesIn, readIfExists } from "../../core/util/files.ts";
import { expectSuccess, Git, GitError } from "../../sessions/git/git.ts";
import { cachedOutput } from "../../sessions/git/git-cache.ts";
import { mirroredRef, NAMESPACES } from "../../sessions/git/session-base.ts";
import { type DownloadLimits, limitedDownload, percentOf } from "./download.ts";
import { BRANCHES } from "./proxy/ref-updates.ts";
import type { Remote, RemoteAccess } from "./remote.ts";

/* Git's work on a mirror. Call the functions that write only while nobody else writes the mirror. */

interface Download extends DownloadLimits {
  readonly remote: Pick<Remote, "kind" | "mirror" | "isOwn">;
  readonly onProgress: (percent: number) => void;
}

export interface MirrorWork extends Download {
  readonly access: RemoteAccess;
}

/** A server whose refs a mirror gets. */
interface ListedServer {
  /** Git on the mirror that reaches the URL. */
  readonly git: Git;
  readonly url: string;
  /** Name of the folder's remote; undefined for the server of the mirror itself. */
  readonly name: string | undefined;
  /** Output of `git ls-remote`. */
  readonly listing: string;
}

const TRACKING = "refs/remotes/";
/** Folders of the refs that a clone gets. */
export const CLONED_REFS = [BRANCHES, "refs/tags/"];
const FETCH = ["fetch", "--prune", "--progress", "--no-tags", "--no-write-fetch-head", "--no-recurse-submodules"];
const LIST = ["for-each-ref", "--format=%(objectname) %(refname)"];
/** Sessions borrow objects that the mirror's own refs may no longer reach, so git must never remove any. */
const SETTINGS = ["gc.auto=0", "gc.pruneExpire=never", "maintenance.auto=false", "fetch.unpackLimit=1", "core.fsync=committed"];
/** Number of packs above which they are combined. */
const MAX_PACKS = 20;
/** Number of files and folders in `refs` up to which checking them is cheaper than git. */
const MAX_CHECKED_REFS = 100;
const HEAD = /^ref: refs\/heads\/(.+)\tHEAD$/m;
const UNREADABLE = "The repository cannot be read.";

/** Returns the branch that HEAD of a mirror names, or that of a remote of its folder; null if the mirror does not have it. */
export async function headOf(mirror: string, remote?: string): Promise<string | null> {
  const head = (await readIfExists(join(mirror, mirroredRef(remote, "HEAD")))) ?? "";
  const start = `ref: ${mirroredRef(remote, BRANCHES)}`;
  return head.startsWith(start) ? head.slice(start.length).trimEnd() : null;
}

/** Returns the folders in which GitHub, Gitea and GitLab have the refs of a pull request. Pure. */
export function pullRequestRefs(number: number): string[] {
  return [`refs/pull/${number}/`, `refs/merge-requests/${number}/`];
}

/** Returns the URLs from which a mirror was fetched, oldest first. The clones of sessions have one of them as their remote. */
export async function urlsOf(mirror: string): Promise<string[]> {
  const config = (await readIfExists(join(mirror, "config"))) ?? "";
  return [...config.matchAll(/^\turl = "?(https?:[^"\n]+)/gm)].map(([, url = ""]) => url);
}

/** Returns the branches of a mirror, or those of a remote of its folder. */
export async function branchesOf(mirror: string, remote?: string): Promise<{ name: string; commit: string }[]> {
  const prefix = mirroredRef(remote, BRANCHES);
  const refs = refsIn(await Git.outside(mirror).text([...LIST, prefix]), [prefix]);
  return [...refs].map(([ref, commit]) => ({ name: ref.slice(prefix.length), commit }));
}

/** Returns the branches and tags of a mirror, with those of its folder's remotes, by their full names. @throws GitError */
export async function refsOf(mirror: string): Promise<Map<string, string>> {
  return refsIn(await listRefs(mirror), [...CLONED_REFS, NAMESPACES]);
}

/** Creates a mirror beside its place, and moves it there once it is complete. */
export async function createMirror(work: MirrorWork): Promise<void> {
  const { remote, access } = work;
  const [parent, prefix] = [dirname(remote.mirror), `${basename(remote.mirror)}.`];
  await mkdir(parent, { recursive: true });
  for (const name of await namesIn(parent)) if (name.startsWith(prefix)) await removeTree(join(parent, name));
  const folder = join(parent, prefix + randomUUID());
  try {
    // A local copy would include the stash and other objects that no branch or tag reaches, and share files with the folder.
    const options = [
      "--bare",
      remote.isOwn ? "--shared" : "--no-local",
      "--reject-shallow",
      "--progress",
      "--template=",
      ...SETTINGS.map((each) => `--config=${each}`),
    ];
    await download(work, Git.outside(parent, access.environment), folder, ["clone", ...options, "--", access.url, folder]);
    if ((await Git.outside(folder).text(["rev-parse", "--show-object-format"])) !== "sha1") {
      throw new GitError("The repository uses SHA-256, and the gateway supports only SHA-1.");
    }
    if (remote.isOwn) await copyBorrowed(work, folder);
    if ((await headOf(folder)) === null) {
      // The remote's HEAD is detached.
      const names = (await branchesOf(folder)).map(({ name }) => name);
      await setHead(folder, ["main", "master"].find((name) => names.includes(name)) ?? names[0] ?? "main");
    }
    await rename(folder, remote.mirror);
  } finally {
    await removeTree(folder);
  }
}

/**
 * Copies the objects that the refs of a shared clone reach, and ends the sharing. A fetch would also compute the ID of each object, which
 * takes minutes for a long history. Only the user's own folder is trusted to have the right IDs.
 */
async function copyBorrowed(work: Download, clone: string): Promise<void> {
  const options = ["--all", "--non-empty", "--delta-base-offset", "--progress"];
  await download(work, Git.outside(clone), clone, ["pack-objects", ...options, "objects/pack/pack"]);
  await rm(join(clone, "objects/info/alternates"), { force: true });
}

/** Gives a mirror the branches, tags and HEAD that its remote has now. */
export async function updateMirror(work: MirrorWork): Promise<void> {
  const { remote, access } = work;
  const { mirror } = remote;
  const git = Git.outside(mirror, access.environment);
  if (remote.kind !== "folder" && !(await urlsOf(mirror)).includes(access.url)) {
    await removeLeftovers(mirror);
    await git.text(["config", "--add", "remote.origin.url", access.url]);
  }
  const [listing, known] = await Promise.all([
    limitedDownload(work, null, (signal) => git.run(["ls-remote", "--symref", "--", access.url], { signal })),
    listRefs(mirror),
  ]);
  expectSuccess(listing, UNREADABLE);
  if (remote.isOwn) await followTracking(work, listing.output.toString(), known);
  const isCurrent = isDeepStrictEqual(refsIn(listing.output.toString(), CLONED_REFS), refsIn(known, CLONED_REFS));
  const head = HEAD.exec(listing.output.toString())?.[1] ?? (await unbornBranchOf(work));
  const hasMoved = head !== null && head !== (await headOf(mirror));
  if (isCurrent && !hasMoved) return;
  await removeLeftovers(mirror);
  if (!isCurrent) await download(work, git, mirror, [...FETCH, "--", access.url, ...CLONED_REFS.map((refs) => `+${refs}*:${refs}*`)]);
  if (hasMoved) await setHead(mirror, head);
  await combinePacks(work);
}

/** Gives a mirror the refs that a server has in some folders, and its default branch if the listing names it. */
export async function updateRefs(work: Download, { git, url, name, listing }: ListedServer, folders: readonly string[]): Promise<void> {
  const { mirror } = work.remote;
  const targets = folders.map((refs) => mirroredRef(name, refs));
  const wanted = new Map([...refsIn(listing, folders)].map(([ref, id]) => [mirroredRef(name, ref), id]));
  if (!isDeepStrictEqual(wanted, refsIn(await Git.outside(mirror).text([...LIST, ...targets]), targets))) {
    await removeLeftovers(mirror);
    await download(work, git, mirror, [...FETCH, "--", url, ...folders.map((refs) => `+${refs}*:${mirroredRef(name, refs)}*`)]);
    await combinePacks(work);
  }
  const head = HEAD.exec(listing)?.[1];
  if (head !== undefined && head !== (await headOf(mirror, name))) await setHead(mirror, head, name);
}

/**
 * Gives a mirror the remote-tracking branches of its folder. Those that have moved also count as the newest state of their remote, which
 * the gateway may be unable to reach. The folder's own branches do not depend on this, so a failure of git is ignored.
 */
async function followTracking(work: MirrorWork, listing: string, known: string): Promise<void> {
  const { remote, access } = work;
  const [wanted, present] = [refsIn(listing, [TRACKING]), refsIn(known, [TRACKING])];
  if (isDeepStrictEqual(wanted, present)) return;
  const git = Git.outside(remote.mirror, access.environment);
  const updates = [...wanted].flatMap(([ref, id]) => {
    const [name, ...branch] = ref.slice(TRACKING.length).split("/");
    const isMoved = present.get(ref) !== id && branch.length > 0 && branch.join("/") !== "HEAD";
    return isMoved ? [`update ${mirroredRef(name, BRANCHES + branch.join("/"))} ${id}\n`] : [];
  });
  try {
    await removeLeftovers(remote.mirror);
    await download(work, git, remote.mirror, [...FETCH, "--", access.url, `+${TRACKING}*:${TRACKING}*`]);
    await git.text(["update-ref", "--stdin"], { input: updates.join("") });
    for (const [, name, head = ""] of listing.matchAll(/^ref: refs\/remotes\/([^/]+)\/(.+)\trefs\/remotes\/\1\/HEAD$/gm)) {
      if ((await headOf(remote.mirror, name)) === null) await setHead(remote.mirror, head, name);
    }
  } catch (error) {
    if (!(error instanceof GitError) || work.signal.aborted) throw error;
  }
}

/** Lists all refs of a mirror. Needs no git while their files stay the same. */
async function listRefs(mirror: string): Promise<string> {
  const loose = await readdir(join(mirror, "refs"), { recursive: true }).catch(() => null);
  const files = loose && loose.length <= MAX_CHECKED_REFS ? ["packed-refs", "refs", ...loose.map((name) => `refs/${name}`)] : null;
  return String(await cachedOutput(Git.outside(mirror, { GIT_DIR: mirror }), LIST, files?.map((path) => join(mirror, path)) ?? null));
}

async function combinePacks({ remote: { mirror }, signal }: Download): Promise<void> {
  if ((await namesIn(join(mirror, "objects", "pack"))).filter((name) => name.endsWith(".pack")).length > MAX_PACKS) {
    // A geometric repack combines whole packs, whether or not their objects are reachable.
    await Git.outside(mirror).text(["repack", "--geometric=2", "-d", "-n", "--no-write-bitmap-index", "--quiet"], { signal });
  }
}

async function download(work: Download, git: Git, folder: string, args: readonly string[]): Promise<void> {
  const onLine = (line: string) => {
    const percent = percentOf(line);
    if (percent !== null) work.onProgress(percent);
    return percent !== null || /^remote: (Enumerating|Counting|Compressing|Total) /.test(line);
  };
  await limitedDownload(work, join(folder, "objects"), async (signal) =>
    expectSuccess(await git.run(args, { signal, onLine }), UNREADABLE),
  );
}

async function setHead(mirror: string, branch: string, remote?: string): Promise<void> {
  await Git.outside(mirror).text(["symbolic-ref", mirroredRef(remote, "HEAD"), mirroredRef(remote, BRANCHES + branch)]);
}

/** `ls-remote` omits a HEAD whose branch has no commit. */
async function unbornBranchOf({ remote, access }: MirrorWork): Promise<string | null> {
  if (remote.kind !== "folder") return null;
  const { output } = await Git.outside(access.url).run(["symbolic-ref", "--quiet", "HEAD"]);
  return /^refs\/heads\/(.+)/.exec(output.toString())?.[1] ?? null;
}

/** Removes the locks and incomplete packs of a git that was killed. */
async function removeLeftovers(mirror: string): Promise<void> {
  for (const path of await readdir(mirror, { recursive: true })) {
    const isLeftover = /\.lock$|^packed-refs\.new$|^objects\/pack\/(\.?tmp[_-]|.*\.keep$)/.test(path);
    if (isLeftover) await rm(join(mirror, path), { force: true });
  }
}

/** Returns the objects of the refs that a listing has in some folders, by ref. Pure. */
function refsIn(listing: string, folders: readonly string[]): Map<string, string> {
  const refs = [...listing.matchAll(/^([0-9a-f]+)[ \t](refs\/[^\n^]+)$/gm)].map(([, id = "", ref = ""]) => [ref, id] as const);
  return new Map(refs.filter(([ref]) => folders.some((folder) => ref.startsWith(folder))));
}
