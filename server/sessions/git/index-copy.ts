import { hash } from "node:crypto";
import { lstatSync, type Stats } from "node:fs";
import { link, lutimes } from "node:fs/promises";
import { join } from "node:path";
import { deflateSync } from "node:zlib";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { CLOCK_LAG_MS } from "../../files/workspace/open-file.ts";
import { removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { readInside, withEntry, withFolder } from "../../files/workspace/workspace-path.ts";
import { encodeCommit, type GitObject, OBJECT_ID } from "./checkpoint.ts";
import { expectSuccess, type Git, GitError } from "./git.ts";
import type { GitPlace } from "./git-sandboxes.ts";
import { writeConflicts } from "./merge-state.ts";
import { fields, hiddenFiles, MAX_COPIED_BYTES, OWN_GIT, stampOf, updateIndex } from "./work-tree.ts";

/* `git` is that of `openWorkTree`. */

export interface IndexRequest {
  readonly place: GitPlace;
  readonly signal: AbortSignal;
}

/** A copy of the workspace's index in a scratch folder, without its conflicts. Git keeps the times of its files up to date. */
export interface IndexCopy {
  readonly scratch: string;
  /** See `stampOf`; that of the original. */
  readonly stamp: string | null;
  /** Hash of the original; null if there is none. */
  readonly content: string | null;
  /** False if it was made within the second of the original, in which files can still change unnoticed. See `markDoubtfulFiles`. */
  readonly isLasting: boolean;
  readonly tree: string;
  /** See `Checkpoint`. */
  readonly conflicts: string | undefined;
  /** The files with conflicts. */
  readonly unmerged: readonly string[];
  /** See `hiddenFiles`. */
  readonly hidden: readonly string[];
}

const INDEX = `${OWN_GIT}/index`;
/** A hard link to the copy as the last comparison has left it. Git replaces an index instead of changing it. */
const COMPARED = `${OWN_GIT}/compared`;
const SECOND_MS = 1000;
/** Positions of the fields of an entry, in versions 2 and 3 of the index. See gitformat-index(5). */
const ENTRY = { first: 12, ctime: 0, ctimeNanoseconds: 4, mtime: 8, size: 36, flags: 60, path: 62 };
/** Flag of an entry that has two more bytes before its path. */
const EXTENDED = 0x4000;

/** Returns an earlier copy if the workspace's index is still the same, else a new one. @throws GitError */
export async function currentCopy({ place, signal }: IndexRequest, git: Git, earlier: IndexCopy | undefined): Promise<IndexCopy> {
  const { workspace, scratch } = place;
  const stats = await statWorkspaceEntry(workspace, ".git/index");
  const [stamp, isLasting] = [stampOf(stats), secondOf(stats?.mtimeMs ?? 0) < secondOf(Date.now() - CLOCK_LAG_MS)];
  if (stamp !== null && stamp === earlier?.stamp && scratch === earlier.scratch) {
    if (earlier.isLasting) return earlier;
    // The new copy shows every touched file too, and needs no further scan if there is none.
    await removeTreeInside(scratch, COMPARED);
  }
  const content = await copyIndex(place, stats?.mtimeMs);
  const isKnown = content === earlier?.content && scratch === earlier.scratch && earlier.unmerged.length === 0;
  if (isKnown) return { ...earlier, stamp, isLasting };
  const hidden = await hiddenFiles(git, signal);
  const staged = await git.run(["write-tree", "--missing-ok"], { signal });
  const entries = staged.exitCode === 0 ? [] : fields(await git.bytes(["ls-files", "-z", "--unmerged"], { signal }));
  const unmerged = [...new Set(entries.map((entry) => entry.slice(entry.indexOf("\t") + 1)))];
  if (entries.length === 0) expectSuccess(staged);
  const conflicts = entries.length === 0 ? undefined : objectId(await writeConflicts(git, scratch, entries, signal));
  await updateIndex(git, ["--force-remove", "--stdin"], unmerged, signal);
  const tree = objectId(entries.length === 0 ? staged.output.toString() : await git.text(["write-tree", "--missing-ok"], { signal }));
  await writeObject(scratch, headOf(tree));
  return { scratch, stamp, content, isLasting, tree, conflicts, unmerged, hidden };
}

/**
 * Compares the working files with a copy.
 *
 * @param since `comparedAt` of the last call
 * @returns `changes`, the paths that differ by the letter of their status, with `?` for untracked and `!` for ignored ones, where nested
 * repositories and ignored folders end with a slash; and `touched`, files whose metadata has changed since the last call
 * @throws GitError
 */
export async function compareFiles({ place, signal }: IndexRequest, git: Git, { tree }: IndexCopy, since: number | undefined) {
  const { scratch } = place;
  await writeWorkspaceFile(scratch, `${OWN_GIT}/HEAD`, `${headOf(tree).id}\n`);
  const compared = (await statWorkspaceEntry(scratch, COMPARED)) ?? (await keepCompared(scratch));
  const began = Date.now() - CLOCK_LAG_MS;
  // Unless it ignores their files, git runs in submodules, with their filters.
  const options = ["--porcelain", "-z", "--no-renames", "--untracked-files=all", "--ignored=matching", "--ignore-submodules=dirty"];
  const listed = fields(await git.bytes(["status", ...options], { environment: { GIT_OPTIONAL_LOCKS: "1" }, signal }));
  const changes = new Map(listed.map((entry) => [entry.slice(3), entry.charAt(1)]));
  const updated = await statWorkspaceEntry(scratch, INDEX);
  // A file can have changed again between its comparison and the update of the index.
  if (updated !== null && updated.mtimeMs > began) await setTime(scratch, INDEX, began);
  const hasRecent = since !== undefined && compared !== null && secondOf(compared.mtimeMs) >= secondOf(since);
  const recent = hasRecent ? await recentlyTouched(place, since) : [];
  if (compared === null || compared.ino === updated?.ino) return { changes, touched: recent, comparedAt: began };
  // Without a time, git reads no file.
  await setTime(scratch, COMPARED, 0);
  const environment = { GIT_INDEX_FILE: join(scratch, COMPARED) };
  const touched = fields(await git.bytes(["diff-files", "-z", "--name-only", "--ignore-submodules"], { environment, signal }));
  await keepCompared(scratch);
  return { changes, touched: [...touched, ...recent], comparedAt: began };
}

/**
 * Returns the files that have changed since a time, although `COMPARED` may fit them: git counts only seconds, and in a new scratch folder
 * it is a copy of an index that may have been refreshed.
 */
async function recentlyTouched({ workspace, scratch }: GitPlace, since: number): Promise<string[]> {
  const index = await readInside(scratch, COMPARED, MAX_COPIED_BYTES);
  const touched: string[] = [];
  await visitRecentEntries(workspace, index ?? Buffer.alloc(0), since, (path, _entry, stats) => {
    // Some file systems store whole seconds.
    if (stats === null || stats.ctimeMs >= since || stats.ctimeMs % SECOND_MS === 0) touched.push(path.toString("latin1"));
  });
  return touched;
}

/** Returns the metadata of the new `COMPARED`; null if there is no index, or the file system has no hard links. */
async function keepCompared(scratch: string) {
  await removeTreeInside(scratch, COMPARED);
  await withFolder(scratch, OWN_GIT, {}, (folder) => link(folder.entry("index"), folder.entry("compared")).catch(() => undefined));
  return statWorkspaceEntry(scratch, COMPARED);
}

/** Adds an object to the scratch folder. */
export function writeObject(scratch: string, { id, bytes }: GitObject): Promise<void> {
  return writeWorkspaceFile(scratch, `${OWN_GIT}/objects/${id.slice(0, 2)}/${id.slice(2)}`, deflateSync(bytes));
}

/** Returns the ID in the output of git. @throws GitError */
export function objectId(output: string): string {
  const id = output.trim();
  if (!OBJECT_ID.test(id)) throw new GitError("Git has returned no tree.");
  return id;
}

/** Returns a commit against which an index has no staged changes, so that git spends no time on them. Pure. */
function headOf(tree: string): GitObject {
  return encodeCommit(tree, [], "Index");
}

/** Copies the index of a workspace to a scratch folder, and returns its `content`. @param time of the original's last change, in ms */
export async function copyIndex({ workspace, scratch }: GitPlace, time: number | undefined): Promise<string | null> {
  await removeTreeInside(scratch, INDEX);
  const index = await readInside(workspace, ".git/index", MAX_COPIED_BYTES);
  if (time === undefined || index === null) return null;
  const content = hash("sha256", index);
  let isSplit = false;
  // The extension `link` names the file with the rest of a split index.
  for (let at = index.indexOf("link\0"); at >= 0; at = index.indexOf("link\0", at + 1)) {
    const name = `sharedindex.${index.toString("hex", at + 8, at + 28)}`;
    const shared = await readInside(workspace, `.git/${name}`, MAX_COPIED_BYTES);
    if (shared !== null) await writeWorkspaceFile(scratch, `${OWN_GIT}/${name}`, shared);
    isSplit ||= shared !== null;
  }
  const isMarked = !isSplit && (await markDoubtfulFiles(workspace, index, time));
  await writeWorkspaceFile(scratch, INDEX, index);
  await setTime(scratch, INDEX, isMarked ? time + SECOND_MS : time);
  return content;
}

/**
 * Git counts only seconds, and so reads all files from the second of its index, which after a clone can be all of them. This finds those
 * that can really have changed, and marks them as git does, with the size 0. Git does not verify the checksum of the index.
 *
 * @param time of the index, in ms
 * @returns false if the index has another format
 */
function markDoubtfulFiles(workspace: string, index: Buffer, time: number): Promise<boolean> {
  return visitRecentEntries(workspace, index, time, (_path, entry, stats) => {
    if (stats === null || isDoubtful(stats, entry, time)) entry.writeUInt32BE(0, ENTRY.size);
  });
}

/**
 * Calls a function for the entries of an index from the second of a time or later, with the metadata of their file; null if it is missing.
 *
 * @returns false if the index has another format
 */
async function visitRecentEntries(
  workspace: string,
  index: Buffer,
  time: number,
  visit: (path: Buffer, entry: Buffer, stats: Stats | null) => void,
): Promise<boolean> {
  if (index.length < ENTRY.first || ![2, 3].includes(index.readUInt32BE(4))) return false;
  const root = Buffer.from(`${workspace}/`);
  for (let left = index.readUInt32BE(8), at = ENTRY.first; left > 0; left--) {
    if (at + ENTRY.path > index.length) return false;
    const start = at + ENTRY.path + (index.readUInt16BE(at + ENTRY.flags) & EXTENDED ? 2 : 0);
    const end = index.indexOf(0, start);
    if (end < 0) return false;
    if (Math.max(index.readUInt32BE(at + ENTRY.mtime), index.readUInt32BE(at + ENTRY.ctime)) >= secondOf(time)) {
      const path = index.subarray(start, end);
      visit(path, index.subarray(at), statsOf(Buffer.concat([root, path])));
    }
    // An entry is padded to a multiple of eight bytes.
    at += (end - at + 8) & ~7;
    if (left % 100 === 0) await yieldIfBusy();
  }
  return true;
}

/** Whether a file has the size of its entry, but not its exact time, or one that is no older than the index. */
function isDoubtful({ size, ctimeMs }: Stats, entry: Buffer, indexTime: number): boolean {
  const recorded = entry.readUInt32BE(ENTRY.ctime) * SECOND_MS + entry.readUInt32BE(ENTRY.ctimeNanoseconds) / 1e6;
  return size % 2 ** 32 === entry.readUInt32BE(ENTRY.size) && (ctimeMs >= indexTime || Math.abs(ctimeMs - recorded) > 0.001);
}

function statsOf(path: Buffer): Stats | null {
  try {
    return lstatSync(path);
  } catch {
    return null;
  }
}

/** Git compares the content of all files whose time is in the same second as that of the index, or later. */
async function setTime(scratch: string, index: string, ms: number): Promise<void> {
  await withEntry(scratch, index, { follows: "none" }, ({ location }) => lutimes(location, secondOf(ms), secondOf(ms)));
}

function secondOf(ms: number): number {
  return Math.floor(ms / SECOND_MS);
}
