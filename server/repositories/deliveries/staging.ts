import { copyFile, lstat, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { ATTRIBUTE_FILES, type MergePlace } from "../../sessions/changes/merge-repository.ts";
import { streamOutput } from "../../sessions/changes/tree-diff.ts";
import { configVariables, type Git } from "../../sessions/git/git.ts";
import { type Author, authorVariables, commonGitFolder, userGit } from "../folders/user-git.ts";
import { NO_PROGRAMS, withEmptyRepository } from "../git-commands.ts";

/** A user's folder, and a temporary repository in which a delivery is prepared without changing the folder. */
export interface Staging {
  readonly folder: string;
  /** The folder's `.git`, and that of its main worktree. */
  readonly gitDir: string;
  readonly commonDir: string;
  /** The session's workspace. Only the content of LFS files, and whether files exist, are read from it. */
  readonly workspace: string;
  /** The temporary repository, which also takes temporary files. */
  readonly scratch: string;
  /** Git on the folder. */
  readonly git: Git;
  /** Git on the folder that also sees the session's objects, and writes new objects to the temporary repository. */
  readonly staged: Git;
  /** Git on the temporary repository. It sees the same objects, but has no settings or attributes, and so starts no drivers. */
  readonly bare: Git;
  /** The temporary repository, for merges. */
  readonly merging: MergePlace;
}

export interface StagingOptions extends Pick<Staging, "folder" | "workspace" | "scratch">, Pick<MergePlace, "mergeRules"> {
  /** Path of the session's store. */
  readonly store: string;
  readonly author: Author;
}

/** Variables for a temporary index of the folder, which holds only some paths, and must leave nothing in its `.git`. */
export const TEMPORARY_INDEX = configVariables([
  ...NO_PROGRAMS,
  ...["core.splitIndex", "core.sparseCheckout", "core.ignoreStat"].map((name) => [name, "false"]),
]);
/** Maximum number of files that an error names. */
const MAX_NAMED = 100;

/** Calls a function with a staging, and removes it afterwards. */
export async function withStaging<Result>(options: StagingOptions, work: (staging: Staging) => Promise<Result>): Promise<Result> {
  const { folder, workspace, scratch, store, mergeRules } = options;
  const author = authorVariables(options.author);
  const git = userGit(folder).with(author);
  const isUsual = (await lstat(join(folder, ".git")).catch(nullIfMissing))?.isDirectory();
  const gitDir = resolve(folder, isUsual ? ".git" : await git.text(["rev-parse", "--git-dir"]));
  const commonDir = await commonGitFolder(folder);
  return withEmptyRepository(scratch, async (empty) => {
    const bare = empty.with(author);
    const objects = join(scratch, "objects");
    const borrowed = [commonDir, store].map((repository) => `${JSON.stringify(resolve(repository, "objects"))}\n`);
    await writeFile(join(objects, "info", "alternates"), borrowed.join(""));
    await copyFile(join(commonDir, "shallow"), join(scratch, "shallow")).catch(nullIfMissing);
    const [staged, merging] = [git.with({ GIT_OBJECT_DIRECTORY: objects }), { git: bare, path: scratch, mergeRules }];
    return work({ folder, gitDir, commonDir, workspace, scratch, git, staged, bare, merging });
  });
}

/** Returns a tree with the `.gitattributes` among the folder's working files, which its git follows whether they are committed or not. */
export async function folderAttributes({ git, staged, scratch }: Staging): Promise<string> {
  const input = await git.bytes(["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", ATTRIBUTE_FILES]);
  const indexed = staged.with({ GIT_INDEX_FILE: join(scratch, "attributes"), ...TEMPORARY_INDEX });
  await indexed.bytes(["update-index", "--add", "--remove", "-z", "--stdin"], { input });
  return indexed.text(["write-tree"]);
}

/** Returns the objects of a commit that no ref of the folder has. */
export async function newObjects({ staged }: Staging, commit: string): Promise<string[]> {
  const listed = await staged.text(["rev-list", "--objects", "--no-object-names", commit, "--not", "--all", "--"]);
  return listed === "" ? [] : listed.split("\n");
}

/** Copies objects into the folder's repository. Unlike a fetch, this depends on none of its settings for remotes, and writes no ref. */
export async function addObjects({ git, bare }: Staging, objects: readonly string[]): Promise<void> {
  if (objects.length === 0) return;
  const input = streamOutput(bare, ["pack-objects", "--quiet", "--stdout"], { input: `${objects.join("\n")}\n` });
  await git.bytes(["index-pack", "--stdin"], { input });
}

/**
 * Returns the error for files that prevent a delivery.
 *
 * @param field `/commit` if the agent can remove the cause, `/how` if it is in the folder
 */
export function filesConflict(field: "/commit" | "/how", paths: readonly string[], cause: string, advice: string): GatewayError {
  const { size } = new Set(paths);
  const count = size === 1 ? "1 file" : `${size} files`;
  return new GatewayError("CONFLICT", `${cause} (${count}). Nothing was changed. ${advice}`, { details: fileDetails(field, paths) });
}

/** Returns the details by which an error names files. */
export function fileDetails(field: string, paths: readonly string[]): { path: string; message: string }[] {
  return [...new Set(paths)]
    .sort()
    .slice(0, MAX_NAMED)
    .map((message) => ({ path: field, message }));
}
