import type { Stats } from "node:fs";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { excludeFiles } from "../../files/workspace/git-exclusions.ts";
import { IgnoreRules } from "../../files/workspace/ignore-rules.ts";
import { PERMISSIONS, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside, withEntry } from "../../files/workspace/workspace-path.ts";
import { folderGit } from "../folders/folder-git.ts";
import { abbreviatedPaths } from "../git-commands.ts";

/**
 * Copies the ignored files of a folder that some patterns name, and hides them from git in the clone. Keeps the files that the clone has. A
 * symlink within the folder is copied as the file that it leads to.
 *
 * @param standIn folder of the clone that gets a second copy
 * @returns sentences about what was not copied
 */
export async function copyFiles(
  folder: string,
  patterns: readonly string[],
  clone: string,
  signal: AbortSignal,
  standIn?: string,
): Promise<string[]> {
  const paths = await ignoredFiles(folder, patterns, signal);
  if (paths.length === 0) return [];
  const [copied, unreadable, excess]: [string[], string[], string[]] = [[], [], []];
  let bytes = 0;
  for (const path of paths) {
    signal.throwIfAborted();
    const targets = await missingIn(clone, standIn === undefined ? [path] : [path, `${standIn}/${path}`]);
    if (targets.length === 0) continue;
    const facts = await withEntry(folder, path, {}, async (entry) => entry.facts).catch(nullIfOutside);
    if (!facts?.isFile()) unreadable.push(path);
    else if (copied.length >= LIMITS.copiedFiles || bytes + facts.size > LIMITS.copiedBytes) excess.push(path);
    else if (await copyFile(folder, path, facts, clone, targets)) {
      copied.push(path);
      bytes += facts.size;
    } else unreadable.push(path);
  }
  const left = new Set([...unreadable, ...excess]);
  await excludeFiles(clone, paths.filter((path) => !left.has(path)).slice(0, LIMITS.copiedFiles));
  const limits = `${LIMITS.copiedFiles} files and ${LIMITS.copiedBytes / 1024 ** 2} MiB`;
  return [
    ...(unreadable.length === 0
      ? []
      : [`Not copied, because they are not readable files within the folder: ${abbreviatedPaths(unreadable)}.`]),
    ...(excess.length === 0 ? [] : [`Not copied, because copyFiles is limited to ${limits}: ${abbreviatedPaths(excess)}.`]),
  ];
}

/** Lists the ignored files of a folder that some patterns name. */
export async function ignoredFiles(folder: string, patterns: readonly string[], signal: AbortSignal): Promise<string[]> {
  if (patterns.length === 0) return [];
  const named = await IgnoreRules.parse(patterns.join("\n"));
  const args = ["ls-files", "--others", "--ignored", "--exclude-standard", "-z"];
  const paths: string[] = [];
  for (const path of await folderGit(folder).records(args, { signal })) if (await named.ignores(path)) paths.push(path);
  return paths;
}

async function missingIn(clone: string, paths: readonly string[]): Promise<string[]> {
  const entries = await Promise.all(paths.map((path) => statWorkspaceEntry(clone, path)));
  return paths.filter((_, index) => entries[index] === null);
}

async function copyFile(folder: string, path: string, { size, mode }: Stats, clone: string, targets: string[]): Promise<boolean> {
  const content = await readInside(folder, path, size).catch(() => null);
  if (content === null) return false;
  const write = (target: string) => writeWorkspaceFile(clone, target, content, mode & PERMISSIONS).catch(nullIfOutside);
  return !(await Promise.all(targets.map(write))).includes(null);
}
