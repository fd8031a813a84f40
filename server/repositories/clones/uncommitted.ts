import { createReadStream, createWriteStream } from "node:fs";
import { copyFile, mkdir, realpath, stat, utimes } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { pathText } from "../../core/util/byte-path.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { nullIfAbsent, readIfExists } from "../../core/util/files.ts";
import { privateAmong } from "../../files/workspace/versions/private-paths.ts";
import type { PathPermissions } from "../../files/workspace/versions/write-version.ts";
import { expectSuccess, type Git, GitError } from "../../sessions/git/git.ts";
import { fields, joined, readableStats } from "../../sessions/git/work-tree.ts";
import { folderGit } from "../folders/folder-git.ts";
import { abbreviatedPaths, textOrNull } from "../git-commands.ts";

/** State of a user's folder at the creation of a session. Its new objects are in a pack beside it. */
export interface Uncommitted {
  /** Null if the branch has no commit yet. */
  readonly head: string | null;
  /** Tree of the index. */
  readonly index: string;
  /** Tree of the working files. */
  readonly tree: string;
  /** Files that the index has without content, after `git add --intent-to-add`, with one character for each byte. */
  readonly intended?: readonly string[];
  /** Permissions of its private files and folders. */
  readonly permissions?: PathPermissions;
  /** Sentences about what it lacks. */
  readonly notes: readonly string[];
}

const [STATE, PACK] = ["state.json", "objects.pack"];
const OPTIONS = ["-c", "core.safecrlf=false"];

/**
 * Stores the staged, unstaged and untracked files of a folder. Git writes only to a copy of the index and to its own object directory.
 *
 * @param target folder that receives them
 * @throws GitError
 */
export async function storeUncommitted(folder: string, target: string, signal: AbortSignal): Promise<void> {
  const work = resolve(target, "work");
  const [indexFile, objects] = [join(work, "index"), join(work, "objects")];
  await mkdir(objects, { recursive: true });
  const user = folderGit(folder);
  const pathOf = async (name: string) => resolve(folder, await user.text(["rev-parse", "--git-path", name], { signal }));
  const [ownIndex, ownObjects, head] = await Promise.all([
    pathOf("index"),
    pathOf("objects"),
    textOrNull(user, ["rev-parse", "--verify", "--quiet", "HEAD"], signal),
  ]);
  await copyIndex(ownIndex, indexFile);
  const borrowed = `"${ownObjects.replace(/["\\]/g, "\\$&")}"`;
  const git = user.with({ GIT_INDEX_FILE: indexFile, GIT_OBJECT_DIRECTORY: objects, GIT_ALTERNATE_OBJECT_DIRECTORIES: borrowed });
  const committed = head === null ? null : await git.text(["rev-parse", `${head}^{tree}`], { signal });
  // An index with conflicts has no tree.
  const staged = (await textOrNull(git, [...OPTIONS, "write-tree"], signal)) ?? committed;
  const working = await addWorkingFiles(git, folder, signal);
  const tree = await git.text([...OPTIONS, "write-tree"], { signal });
  const index = staged ?? tree;
  const input = [tree, index, ...(committed === null ? [] : [`^${committed}`]), ""].join("\n");
  const write = (pack: AsyncIterable<Uint8Array>) => pipeline(pack, createWriteStream(join(target, PACK), { flush: true }));
  expectSuccess(await git.read(["pack-objects", "--quiet", "--revs", "--stdout"], { input, signal }, write));
  await removeTree(work);
  await replaceFile(join(target, STATE), JSON.stringify({ head, index, tree, ...working } satisfies Uncommitted));
}

/** Returns what `storeUncommitted` has stored; null if there is nothing. */
export async function readUncommitted(target: string): Promise<(Uncommitted & { pack: () => AsyncIterable<Uint8Array> }) | null> {
  const text = await readIfExists(join(target, STATE));
  return text === null ? null : { ...(JSON.parse(text) as Uncommitted), pack: () => createReadStream(join(target, PACK)) };
}

/** Git compares the time of the index with that of the files, to notice changes within the same second. */
async function copyIndex(source: string, target: string): Promise<void> {
  const facts = await stat(source).catch(nullIfAbsent);
  if (facts === null) return;
  await copyFile(source, target);
  await utimes(target, facts.atime, facts.mtime);
}

/** Like `git add -A`, which would run git in nested repositories, and fail on those without commits. */
async function addWorkingFiles(git: Git, folder: string, signal: AbortSignal): Promise<Omit<Uncommitted, "head" | "index" | "tree">> {
  const list = async (args: string[]) => fields(await git.bytes([...OPTIONS, ...args], { signal }));
  const update = async (args: string[], paths: readonly string[]) => {
    if (paths.length > 0) await git.bytes([...OPTIONS, "update-index", ...args, "-z", "--stdin"], { input: joined(paths), signal });
  };
  const changes = await list(["diff-files", "--ignore-submodules=dirty", "--name-status", "--no-renames", "-z"]);
  const paths = (kinds: RegExp) => changes.filter((_, at) => at % 2 === 1 && kinds.test(changes[at - 1] ?? ""));
  await update(["--force-remove"], paths(/D/));
  const untracked = await list(["ls-files", "--others", "--exclude-standard", "-z"]);
  const [added, unreadable, omitted]: [string[], string[], string[]] = [[], [], untracked.filter((path) => path.endsWith("/"))];
  for (const path of paths(/[^D]/)) ((await readableStats(folder, path)) === "unreadable" ? unreadable : added).push(path);
  let bytes = 0;
  for (const path of untracked.filter((one) => !one.endsWith("/"))) {
    const facts = await readableStats(folder, path);
    if (facts === "unreadable") {
      unreadable.push(path);
      continue;
    }
    const size = facts?.size ?? 0;
    (size > LIMITS.checkpointFileBytes ? omitted : added).push(path);
    if (size <= LIMITS.checkpointFileBytes) bytes += size;
  }
  if (bytes > LIMITS.cloneBytes) throw new GitError(`The untracked files are larger than ${LIMITS.cloneBytes / 1024 ** 2} MiB.`);
  await update(["--add", "--remove", "--replace"], added);
  const note = `Untracked repositories and files above ${LIMITS.checkpointFileBytes / 1024 ** 2} MiB are not included`;
  const naming = (text: string, left: string[]) => (left.length === 0 ? [] : [`${text}: ${abbreviatedPaths(left.map(pathText))}.`]);
  const intended = paths(/A/).filter((path) => !unreadable.includes(path));
  const permissions = await privateAmong(await realpath(folder), added.map(pathText));
  return { intended, permissions, notes: [...naming(note, omitted), ...naming("Unreadable files are not included", unreadable)] };
}
