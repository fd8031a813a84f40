import { existsSync } from "node:fs";
import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { removeTree } from "../core/storage/data-folder/remove-tree.ts";
import { readInside } from "../files/workspace/workspace-path.ts";
import { type IndexEntry, overlayTree, withIndex } from "../sessions/changes/trees.ts";
import type { CheckpointStore } from "../sessions/git/checkpoint-store.ts";
import { copyObjects, type ObjectCopy } from "../sessions/git/copy-objects.ts";
import { configVariables, Git, NO_HOOKS, splitRecords } from "../sessions/git/git.ts";
import { objectOutput } from "../sessions/git/git-cache.ts";
import type { GitPlace } from "../sessions/git/git-sandboxes.ts";
import { mirroredRef } from "../sessions/git/session-base.ts";
import { mirrorTips } from "../sessions/git/store-queries.ts";

/** Settings under which git starts no program but the user's own filters, and does nothing but what it was asked for. */
export const NO_PROGRAMS = [
  ...NO_HOOKS,
  ["core.safecrlf", "false"],
  ["submodule.recurse", "false"],
  ["maintenance.auto", "false"],
  ["gc.auto", "0"],
] as const;

/** Entries of `.git` that show an operation which no checkpoint holds. */
export const OPERATIONS = {
  "rebase-merge": "rebase",
  "rebase-apply": "rebase",
  CHERRY_PICK_HEAD: "cherry-pick",
  REVERT_HEAD: "revert",
} as const;

/** Returns git for the refs and objects of a workspace. It runs no hooks, and reaches no server. */
export function passiveGit({ sandbox, workspace }: GitPlace): Git {
  return new Git(sandbox, workspace, { GIT_DIR: join(workspace, ".git"), GIT_ALLOW_PROTOCOL: "none", ...configVariables(NO_PROGRAMS) });
}

/** Copies the objects that a repository lacks, as one pack or as loose files. */
export function copyAs(form: "pack" | "loose", copy: Omit<ObjectCopy, "receive">): Promise<boolean> {
  const args = form === "pack" ? ["index-pack", "--stdin"] : ["unpack-objects", "-q"];
  return copyObjects({ ...copy, receive: (input) => copy.to.bytes(args, { input, signal: copy.signal }) });
}

/** Replaces a folder by an empty bare repository while a function runs. */
export async function withEmptyRepository<Result>(folder: string, work: (git: Git) => Promise<Result>): Promise<Result> {
  const git = Git.outside(folder, { GIT_DIR: folder });
  await removeTree(folder);
  await mkdir(folder);
  try {
    for (const name of ["objects/info", "objects/pack", "refs"]) await mkdir(join(folder, name), { recursive: true });
    await writeFile(join(folder, "HEAD"), "ref: refs/heads/none\n");
    // As `git init` does. Attributes then match the same paths as in the user's repository.
    const ofNames = `ignorecase = ${existsSync(join(folder, "head"))}\nprecomposeunicode = ${process.platform === "darwin"}\n`;
    await writeFile(join(folder, "config"), `[core]\nrepositoryformatversion = 0\nbare = true\n${ofNames}`);
    return await work(git);
  } finally {
    await removeTree(folder);
  }
}

/** Like `withEmptyRepository`, in a new temporary folder. */
export async function withTemporaryRepository<Result>(work: (git: Git, folder: string) => Promise<Result>): Promise<Result> {
  const parent = await mkdtemp(join(tmpdir(), "diminuendo-git-"));
  const folder = join(parent, "repository");
  return withEmptyRepository(folder, (git) => work(git, folder)).finally(() => removeTree(parent));
}

/** Returns the commit that a mirror has for a branch or tag; null if there is none. @param remote see `mirroredRef` */
export async function mirroredBase(mirror: string, remote: string | undefined, name: string): Promise<string | null> {
  const tips = await mirrorTips(mirror, [mirroredRef(remote, `refs/heads/${name}`), `refs/heads/${name}`, `refs/tags/${name}`]);
  return tips.find((tip) => tip !== null) ?? null;
}

/** Reads a commit. Git runs only once for the same ID. */
export async function readCommit(git: Git, commit: string): Promise<{ tree: string; parents: string[]; message: string }> {
  const text = String(await objectOutput(git, ["log", "-1", "--format=%T %P%n%B", commit, "--"], [commit]));
  const [tree = "", ...parents] = text.slice(0, text.indexOf("\n")).trim().split(" ");
  return { tree, parents, message: text.slice(text.indexOf("\n") + 1) };
}

/** Returns the settings that `git config` lists with some options; none if it fails. */
export async function configEntries(git: Git, options: readonly string[], signal?: AbortSignal): Promise<[key: string, value: string][]> {
  return splitRecords((await git.run(["config", "-z", ...options], { signal })).output).map((record) => {
    const [key = "", ...lines] = record.split("\n");
    return [key, lines.length === 0 ? "true" : lines.join("\n")];
  });
}

/** Returns the output of a command; null if it fails. */
export async function textOrNull(git: Git, args: readonly string[], signal?: AbortSignal): Promise<string | null> {
  const { exitCode, output } = await git.run(args, { signal });
  return exitCode === 0 ? output.toString().replace(/\n$/, "") : null;
}

/** Names the first of some paths in a message. Pure. */
export function abbreviatedPaths(paths: readonly string[]): string {
  const shown = paths.slice(0, 3).join(", ");
  return paths.length > 3 ? `${shown} and ${paths.length - 3} more` : shown;
}

/** Returns a tree of a store with some of its files replaced or removed. */
export function overlay({ git, path }: CheckpointStore, tree: string, entries: readonly IndexEntry[]): Promise<string> {
  return withIndex(path, (file) => overlayTree(git, file, tree, entries));
}

/** Returns the configuration of a repository as text. */
export async function readConfig(root: string): Promise<string> {
  return (await readInside(root, ".git/config", LIMITS.fileBytes))?.toString() ?? "";
}
