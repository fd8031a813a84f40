import { hash } from "node:crypto";
import { constants, type Stats } from "node:fs";
import { access, lstat } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { SkippedPath } from "../../../generated/gateway/types.ts";
import { pathBytes, pathText } from "../../core/util/byte-path.ts";
import { ownerMayRead } from "../../files/workspace/file-mode.ts";
import { isSettled } from "../../files/workspace/open-file.ts";
import { foldCase, Spellings } from "../../files/workspace/spellings.ts";
import { statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside, withFolder } from "../../files/workspace/workspace-path.ts";
import { configText, linkKeys, NO_DRIVERS } from "./drivers.ts";
import { expectSuccess, Git, joinRecords, splitBytes } from "./git.ts";
import type { GitPlace } from "./git-sandboxes.ts";

/* Paths from git are bytes in any encoding. Here they are strings with one character for each byte. */

/** The gateway's git directory, in the scratch folder. */
export const OWN_GIT = "git";
/** Maximum size of a file of `.git` that is copied. */
export const MAX_COPIED_BYTES = 512 * 1024 * 1024;
/** File by which the gateway records that it has set up Git LFS in a clone. */
export const LARGE_FILES_MARK = ".git/lfs/diminuendo";
const CONFIG = `[core]
	repositoryformatversion = 0
	excludesFile = /dev/null
	looseCompression = 1
	safecrlf = false
	splitIndex = false
	untrackedCache = false
`;

/** Hashes of the files that `openWorkTree` has last written for a sandbox. */
const written = new WeakMap<GitPlace["sandbox"], string>();

/**
 * Returns git on the files and objects of a workspace, with a separate git directory. The workspace's configuration and hooks do not
 * count, and new objects go to the scratch folder. Only use commands that do not run git in nested repositories, as `add` does.
 *
 * It runs the `drivers` of the place, with the user's attributes. A filter that fails leaves its file as it is, so that checkpoints keep
 * working. Such a file is rejected before it is committed.
 *
 * @param root absolute path of the working files, if they are those of a submodule
 */
export async function openWorkTree(place: GitPlace, root = place.workspace): Promise<Git> {
  const { sandbox, workspace, scratch, ignoreRules = "", drivers = NO_DRIVERS } = place;
  const attributesFile = { key: "core.attributesFile", value: join(scratch, OWN_GIT, "attributes") };
  const precomposing = { key: "core.precomposeUnicode", value: String((await nameSettings(workspace)).precomposes) };
  const settings = [attributesFile, precomposing, ...drivers.settings.filter(({ key }) => !/^filter\..*\.required$/s.test(key))];
  const copied = async (path: string) =>
    (await readInside(workspace, `.git/${path}`, MAX_COPIED_BYTES).catch(nullIfOutside)) ?? Buffer.alloc(0);
  const files = {
    HEAD: "ref: refs/heads/none\n",
    config: CONFIG + configText(settings) + (await largeFileSettings(workspace, drivers.hasLfs)),
    attributes: drivers.globalAttributes,
    "info/attributes": drivers.localAttributes,
    "objects/info/alternates": `${join(workspace, ".git/objects")}\n`,
    "info/exclude": Buffer.concat([Buffer.from(ignoreRules), await copied("info/exclude")]),
    shallow: await copied("shallow"),
  };
  const text = JSON.stringify([...Object.values(files), drivers.keys ?? ""].map((content) => hash("sha256", content)));
  if (written.get(sandbox) !== text) {
    await Promise.all([
      ...Object.entries(files).map(([path, content]) => writeWorkspaceFile(scratch, `${OWN_GIT}/${path}`, content)),
      withFolder(scratch, `${OWN_GIT}/refs`, { createsFolders: true }, async () => undefined),
    ]);
    if (drivers.keys !== null) await linkKeys(scratch, OWN_GIT, drivers.keys);
    written.set(sandbox, text);
  }
  return new Git(sandbox, root, { GIT_DIR: join(scratch, OWN_GIT), GIT_WORK_TREE: root, GIT_LITERAL_PATHSPECS: "1" });
}

/**
 * Returns how the git of a workspace compares file names. `git init` sets both on macOS. Without `core.precomposeUnicode`, which other
 * systems ignore, a tracked file whose accents are decomposed on the disk would also count as untracked.
 */
async function nameSettings(workspace: string): Promise<{ precomposes: boolean; ignoresCase: boolean }> {
  const config = String(await readInside(workspace, ".git/config", LIMITS.fileBytes).catch(() => null));
  return { precomposes: !/^\s*precomposeunicode\s*=\s*false/im.test(config), ignoresCase: /^\s*ignorecase\s*=\s*true/im.test(config) };
}

/**
 * Returns the untracked files that the workspace's git ignores because of `core.ignoreCase`, such as `Prod.ENV` under the rule `*.env`.
 * The gateway's git lacks that setting, because it would hide a rename that changes only the case.
 */
export async function ignoredInCase(git: Git, workspace: string, untracked: readonly string[], signal: AbortSignal): Promise<Set<string>> {
  if (untracked.length === 0 || !(await nameSettings(workspace)).ignoresCase) return new Set();
  // The command rejects literal pathspecs. With the prefix, a name that starts with a colon is literal too.
  const call = { input: joined(untracked.map((path) => `./${path}`)), environment: { GIT_LITERAL_PATHSPECS: "0" }, signal };
  const { output, ...exit } = await git.run(["-c", "core.ignoreCase=true", "check-ignore", "--no-index", "-z", "--stdin"], call);
  if (exit.exitCode !== 1) expectSuccess(exit);
  return new Set(fields(output).map((path) => path.slice("./".length)));
}

/** Returns the settings of Git LFS for a clone that can use it. Content comes only from the clone: the URL keeps git-lfs from any server. */
async function largeFileSettings(workspace: string, isAvailable: boolean): Promise<string> {
  if (!isAvailable && !(await statWorkspaceEntry(workspace, LARGE_FILES_MARK))?.isFile()) return "";
  const storage = JSON.stringify(join(workspace, ".git/lfs"));
  return `[filter "lfs"]
	process = git-lfs filter-process
[lfs]
	storage = ${storage}
	url = file:///dev/null
	skipDownloadErrors = true
`;
}

/** Returns the output of `git ls-files` for the files that have a filter other than that of Git LFS. */
export async function filteredFiles(git: Git, options: readonly string[], signal: AbortSignal): Promise<string[]> {
  const patterns = ["!filter", "-filter", "filter=lfs"].map((attribute) => `:(exclude,attr:${attribute})`);
  const environment = { GIT_LITERAL_PATHSPECS: "0" };
  return fields(await git.bytes(["ls-files", "-z", ...options, "--", ...patterns], { environment, signal }));
}

/** Returns the files that are neither in the index nor ignored. A nested repository is one entry that ends with a slash. */
export async function untrackedFiles(git: Git, signal: AbortSignal): Promise<string[]> {
  return fields(await git.bytes(["ls-files", "-z", "--others", "--exclude-standard"], { signal }));
}

/**
 * Returns the files of the index whose path now has another case. If the file system ignores case, git still finds them, and also lists
 * them as untracked.
 */
export async function renamedInCase(git: Git, workspace: string, untracked: readonly string[], signal: AbortSignal): Promise<string[]> {
  if (untracked.length === 0 || (await statWorkspaceEntry(workspace, ".GIT")) === null) return [];
  const folded = new Set(untracked.map((path) => foldCase(pathText(path))));
  const spellings = new Spellings(workspace);
  const renamed = new Set<string>();
  for (const path of fields(await git.bytes(["ls-files", "-z"], { signal }))) {
    const text = pathText(path);
    if (folded.has(foldCase(text)) && (await spellings.of(text)) !== text) renamed.add(path);
  }
  return [...renamed];
}

/** Returns the files marked `assume-unchanged` or `skip-worktree`. Their edits may be secrets, so checkpoints omit them, as git does. */
export async function hiddenFiles(git: Git, signal: AbortSignal): Promise<string[]> {
  const listed = `\0${(await git.bytes(["ls-files", "-z", "-v"], { signal })).toString("latin1")}`;
  return [...listed.matchAll(/\0[hsS] ([^\0]+)/g)].map(([, path = ""]) => path);
}

/** Removes the sizes and times of files from the index where they are outdated, so that git compares their content. */
export async function forgetOutdatedStats(git: Git, signal: AbortSignal): Promise<void> {
  const paths = fields(await git.bytes(["diff-files", "-z", "--name-only", "--diff-filter=M", "--ignore-submodules"], { signal }));
  if (paths.length === 0) return;
  const wanted = new Set(paths);
  const all = fields(await git.bytes(["ls-files", "-z", "--stage"], { signal }));
  const entries = all.filter((entry) => wanted.has(entry.slice(entry.indexOf("\t") + 1)));
  await updateIndex(git, ["--index-info"], entries, signal);
}

/**
 * Returns a value that changes with a file or symlink. Unlike git, it counts fractions of a second. Null for other entries, and while
 * a further change could get the same time.
 */
export function stampOf(stats: Stats | null | undefined): string | null {
  if (!stats?.isFile() && !stats?.isSymbolicLink()) return null;
  const { ino, mode, size, mtimeMs, ctimeMs } = stats;
  return isSettled(stats) ? [ino, mode, size, mtimeMs, ctimeMs].join() : null;
}

/** Divides paths into those that a checkpoint stores, with their stamps, those that it skips, and special files such as pipes. */
export async function classifyFiles(
  workspace: string,
  paths: readonly string[],
): Promise<{ stored: Map<string, string | null>; special: string[]; skipped: SkippedPath[] }> {
  // A symlink in the place of a folder can only lead to a wrong size: git reads the files, in the sandbox.
  const facts = await Promise.all(paths.map((path) => readableStats(workspace, path)));
  const sorted = { stored: new Map<string, string | null>(), special: [] as string[], skipped: [] as SkippedPath[] };
  for (const [index, path] of paths.entries()) {
    const stats = facts[index];
    if (path.endsWith("/")) sorted.skipped.push({ path: pathText(path.slice(0, -1)), reason: "repository" });
    // Released clients and gateways know no further reason.
    else if (stats === "unreadable") sorted.skipped.push({ path: pathText(path), reason: "size", unreadable: true });
    else if (stats?.isFile() && stats.size > LIMITS.checkpointFileBytes) sorted.skipped.push({ path: pathText(path), reason: "size" });
    else if (stats && !stats.isFile() && !stats.isSymbolicLink() && !stats.isDirectory()) sorted.special.push(path);
    else sorted.stored.set(path, stampOf(stats));
  }
  return sorted;
}

/** Returns the metadata of an entry; null if it is missing. A file that only privileges make readable is not: git has none in a sandbox. */
export async function readableStats(folder: string, path: string): Promise<Stats | "unreadable" | null> {
  const location = Buffer.concat([Buffer.from(`${folder}/`), pathBytes(path)]);
  try {
    const stats = await lstat(location);
    if (!stats.isFile()) return stats;
    if (stats.uid !== process.getuid?.()) await access(location, constants.R_OK);
    return ownerMayRead(stats) ? stats : "unreadable";
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EACCES" ? "unreadable" : null;
  }
}

/** Runs `git update-index` for each entry. */
export async function updateIndex(git: Git, options: readonly string[], entries: readonly string[], signal: AbortSignal): Promise<void> {
  if (entries.length > 0) await git.bytes(["update-index", "-z", ...options], { input: joined(entries), signal });
}

/** Splits the output of a command with `-z`. */
export function fields(output: Buffer): string[] {
  return splitBytes(output, "\0").map((field) => field.toString("latin1"));
}

/** Returns the input of a command with `-z`. */
export function joined(entries: readonly string[]): Buffer {
  return joinRecords(entries.map(pathBytes));
}

/** Whether one of the folders of a path is among some paths. Pure. */
export function isBelow(paths: ReadonlySet<string>, path: string): boolean {
  for (let end = path.indexOf("/"); end > 0; end = path.indexOf("/", end + 1)) if (paths.has(path.slice(0, end))) return true;
  return false;
}
