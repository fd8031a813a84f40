import { existsSync } from "node:fs";
import { join } from "node:path";
import { detectSetup, isManifest, isProjectFile } from "../../../packages/project-setup/detect-setup.ts";
import { decodeLossily } from "../../../packages/text-files/decode-text.ts";
import { isProgram } from "../../agents/agent-problems.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { Git } from "../../sessions/git/git.ts";
import { folderGit } from "../folders/folder-git.ts";
import { type FileContents, MAX_FILE_BYTES, readFiles } from "../folders/read-files.ts";
import type { Remote } from "../remotes/remote.ts";
import { committedTree, listRecords, readEntries, workingPaths } from "../remotes/remote-paths.ts";
import { parseSetup, SETUP_FILES } from "./setup-file.ts";
import { type Findings, isLocalFile } from "./setup-proposal.ts";

/** Maximum number of project files that count, and of the manifests among them that are read. Those of outer folders come first. */
const MAX_PROJECT_FILES = 1000;
const MAX_MANIFESTS = 200;

/** The files of a working tree or of a commit. */
interface Files {
  readonly paths: readonly string[];
  readonly read: (paths: readonly string[]) => Promise<FileContents>;
}

/** Returns the path of the working files of a repository; null if it has none. */
export function workingFolderOf({ kind, location }: Remote): string | null {
  return kind === "folder" && existsSync(join(location, ".git")) ? location : null;
}

/** Returns the files of a ref, by default the working files, or else the default branch. @throws GitError; GatewayError NOT_FOUND */
export async function filesOf(remote: Remote, ref: string | undefined): Promise<Files> {
  const folder = workingFolderOf(remote);
  if (folder === null || ref !== undefined) return committedFiles(remote, ref);
  return { paths: await workingPaths(remote), read: (paths) => readFiles(folder, paths) };
}

/**
 * Reads the files that a proposal needs. Of ignored files, except for `SETUP_FILES`, only the names are read.
 *
 * @param ref by default the working files, or else the default branch
 * @throws GitError; GatewayError NOT_FOUND
 */
export async function examine(remote: Remote, ref?: string): Promise<Findings> {
  const folder = workingFolderOf(remote);
  const files = await filesOf(remote, ref);
  const depthOf = (path: string) => path.split("/").length;
  const found = await filtered(files.paths, isProjectFile);
  const paths = found
    .slice(0, MAX_PROJECT_FILES * 20)
    .sort((one, other) => depthOf(one) - depthOf(other))
    .slice(0, MAX_PROJECT_FILES);
  const manifests = await files.read(paths.filter(isManifest).slice(0, MAX_MANIFESTS));
  // With `--directory`, git does not enter an ignored folder such as `node_modules`.
  const listIgnored = ["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"];
  // Elsewhere, the command may run on a worker or in an image with other programs.
  const hasUv = remote.isOwn === true && (await isProgram("uv", process.env["PATH"] ?? ""));
  return {
    file: await parseSetup(await withLocalFiles(await files.read(SETUP_FILES), folder)),
    detected: detectSetup(new Map(paths.map((path) => [path, decodeLossily(manifests.get(path) ?? Buffer.alloc(0))])), { hasUv }),
    localFiles: folder === null ? [] : await filtered(await listRecords(folderGit(folder), listIgnored), isLocalFile),
  };
}

/** Adds those of `SETUP_FILES` that only the user's folder has, because they are ignored or not committed yet. */
export async function withLocalFiles(files: FileContents, folder: string | null): Promise<FileContents> {
  const missing = SETUP_FILES.filter((path) => !files.has(path));
  return folder === null ? files : new Map([...files, ...(await readFiles(folder, missing))]);
}

async function committedFiles(remote: Remote, ref: string | undefined): Promise<Files> {
  const tree = await committedTree(remote, ref).catch(async (error: unknown) => {
    // Only the mirror has the commits of pull requests.
    if (ref === undefined || !/^[0-9a-f]{12,40}$/.test(ref) || !existsSync(remote.mirror)) throw error;
    const git = Git.outside(remote.mirror);
    if ((await git.run(["cat-file", "-e", `${ref}^{commit}`])).exitCode !== 0) throw error;
    return { git, commit: ref };
  });
  if (tree === null) return { paths: [], read: async () => new Map() };
  const { git, commit } = tree;
  const read = async (paths: readonly string[]) => {
    const listed = paths.length === 0 ? [] : await listRecords(git, ["--literal-pathspecs", "ls-tree", "-z", "-l", commit, "--", ...paths]);
    const files = await readEntries(git, listed, MAX_FILE_BYTES);
    return new Map([...files].map(([path, { mode, content }]) => [path, mode.startsWith("100") ? content : null]));
  };
  return { paths: await listRecords(git, ["ls-tree", "-r", "-z", "--name-only", commit]), read };
}

/** Filters many paths without blocking the event loop. */
export async function filtered(paths: readonly string[], isWanted: (path: string) => boolean): Promise<string[]> {
  const wanted: string[] = [];
  for (const path of paths) {
    await yieldIfBusy();
    if (isWanted(path)) wanted.push(path);
  }
  return wanted;
}
