import { randomUUID } from "node:crypto";
import { mkdir, readdir, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { removeTree } from "../../../core/storage/data-folder/remove-tree.ts";
import { namesIn, readIfExists } from "../../../core/util/files.ts";
import { expectSuccess, Git, GitError } from "../../../sessions/git/git.ts";
import { type DownloadLimits, limitedDownload, percentOf } from "./download.ts";
import type { Remote, RemoteAccess } from "./remote.ts";

/* Git's work on a mirror. Call the functions that write only while nobody else writes the mirror. */

export interface MirrorWork extends DownloadLimits {
  readonly remote: Pick<Remote, "kind" | "mirror">;
  readonly access: RemoteAccess;
  readonly onProgress: (percent: number) => void;
}

const BRANCHES = "refs/heads/";
/** Sessions borrow objects that the mirror's own refs may no longer reach, so git must never remove any. */
const SETTINGS = ["gc.auto=0", "gc.pruneExpire=never", "maintenance.auto=false", "fetch.unpackLimit=1", "core.fsync=committed"];
/** Number of packs above which they are combined. */
const MAX_PACKS = 20;
const UNREADABLE = "The repository cannot be read.";

/** Returns the branch that HEAD of a mirror names; null if the mirror does not exist. */
export async function headOf(mirror: string): Promise<string | null> {
  return /^ref: refs\/heads\/(.+)/.exec((await readIfExists(join(mirror, "HEAD"))) ?? "")?.[1] ?? null;
}

/** Returns the URLs from which a mirror was fetched, oldest first. The clones of sessions have one of them as their remote. */
export async function urlsOf(mirror: string): Promise<string[]> {
  const config = (await readIfExists(join(mirror, "config"))) ?? "";
  return [...config.matchAll(/^\turl = "?(https?:[^"\n]+)/gm)].map(([, url = ""]) => url);
}

/** Returns the branches of a mirror. */
export async function branchesOf(mirror: string): Promise<{ name: string; commit: string }[]> {
  const refs = refsIn(await Git.outside(mirror).text(["for-each-ref", "--format=%(objectname) %(refname)", BRANCHES]));
  return [...refs].map(([ref, commit]) => ({ name: ref.slice(BRANCHES.length), commit }));
}

/** Creates a mirror beside its place, and moves it there once it is complete. */
export async function createMirror(work: MirrorWork): Promise<void> {
  const { remote, access } = work;
  const [parent, prefix] = [dirname(remote.mirror), `${basename(remote.mirror)}.`];
  await mkdir(parent, { recursive: true });
  for (const name of await namesIn(parent)) if (name.startsWith(prefix)) await removeTree(join(parent, name));
  const folder = join(parent, prefix + randomUUID());
  try {
    // A local copy would include the stash and other objects that no branch or tag reaches.
    const options = [
      "--bare",
      "--no-local",
      "--reject-shallow",
      "--progress",
      "--template=",
      ...SETTINGS.map((each) => `--config=${each}`),
    ];
    await download(work, parent, folder, ["clone", ...options, "--", access.url, folder]);
    if ((await Git.outside(folder).text(["rev-parse", "--show-object-format"])) !== "sha1") {
      throw new GitError("The repository uses SHA-256, and the gateway supports only SHA-1.");
    }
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
    git.text(["for-each-ref", "--format=%(objectname) %(refname)"]),
  ]);
  expectSuccess(listing, UNREADABLE);
  const [wanted, present] = [refsIn(listing.output.toString()), refsIn(known)];
  const isCurrent = wanted.size === present.size && [...wanted].every(([ref, id]) => present.get(ref) === id);
  const head = /^ref: refs\/heads\/(.+)\tHEAD$/m.exec(listing.output.toString())?.[1] ?? (await unbornBranchOf(work));
  const hasMoved = head !== null && head !== (await headOf(mirror));
  if (isCurrent && !hasMoved) return;
  await removeLeftovers(mirror);
  if (!isCurrent) {
    const options = ["--prune", "--progress", "--no-tags", "--no-write-fetch-head", "--no-recurse-submodules"];
    await download(work, mirror, mirror, ["fetch", ...options, "--", access.url, "+refs/heads/*:refs/heads/*", "+refs/tags/*:refs/tags/*"]);
  }
  if (hasMoved) await setHead(mirror, head);
  if ((await namesIn(join(mirror, "objects", "pack"))).filter((name) => name.endsWith(".pack")).length > MAX_PACKS) {
    // A geometric repack combines whole packs, whether or not their objects are reachable.
    await git.text(["repack", "--geometric=2", "-d", "-n", "--no-write-bitmap-index", "--quiet"], { signal: work.signal });
  }
}

async function download(work: MirrorWork, cwd: string, folder: string, args: readonly string[]): Promise<void> {
  const onLine = (line: string) => {
    const percent = percentOf(line);
    if (percent !== null) work.onProgress(percent);
    return percent !== null || /^remote: (Enumerating|Counting|Compressing|Total) /.test(line);
  };
  await limitedDownload(work, join(folder, "objects"), async (signal) =>
    expectSuccess(await Git.outside(cwd, work.access.environment).run(args, { signal, onLine }), UNREADABLE),
  );
}

async function setHead(mirror: string, branch: string): Promise<void> {
  await Git.outside(mirror).text(["symbolic-ref", "HEAD", BRANCHES + branch]);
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

/** Returns the objects of the branches and tags in a listing, by ref. */
function refsIn(listing: string): Map<string, string> {
  return new Map([...listing.matchAll(/^([0-9a-f]+)[ \t](refs\/(?:heads|tags)\/[^\n^]+)$/gm)].map(([, id = "", ref = ""]) => [ref, id]));
}
