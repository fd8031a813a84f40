import { lstat, readdir, readFile, realpath, stat } from "node:fs/promises";
import { join, relative } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { excludeFiles } from "../../files/workspace/git-exclusions.ts";
import { PERMISSIONS, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside } from "../../files/workspace/workspace-path.ts";
import { splitRecords } from "../../sessions/git/git.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import { folderGit } from "./folder-git.ts";

/** Folders of a project in which agents find their set-up. */
const FOLDERS = [".claude", ".codex", ".agents", ".gemini", ".opencode", ".qwen", ".pi"];
const FILES = [
  "CLAUDE.md",
  "CLAUDE.local.md",
  "AGENTS.md",
  "AGENTS.override.md",
  "GEMINI.md",
  "QWEN.md",
  ".mcp.json",
  "opencode.json",
  "opencode.jsonc",
];
/** Entries of these folders that are not part of the set-up. The first ones have keys, which stay outside of sandboxes. */
const OMITTED = [
  ...[".env", ".env.*", ".credentials.json", "auth.json", "*creds.json", "*-credentials.json"],
  ...[".git", "worktrees", "node_modules", ".venv", "__pycache__", ".DS_Store", "*.log", "*.jsonl", "*.sqlite*"],
];
const OMITTED_NAME = new RegExp(`^(${OMITTED.join("|").replaceAll(".", "\\.").replaceAll("*", ".*")})$`);

/**
 * Copies the untracked and ignored files that agents read in a user's folder, and hides them from git in the clone. Keeps the files that
 * the clone has. A symlink is copied as what it leads to.
 *
 * @returns sentences about what was not copied
 */
export async function copyAgentFiles(folder: string, clone: string, signal: AbortSignal): Promise<string[]> {
  const { files, failed } = await findAgentFiles(folder, signal, clone);
  // First, so that an interrupted copy leaves nothing that git shows.
  await excludeFiles(
    clone,
    files.map(({ path }) => path),
  );
  for (const { path, mode } of files) {
    const content = await readFile(join(folder, path)).catch(() => null);
    if (content === null || (await writeWorkspaceFile(clone, path, content, mode).catch(nullIfOutside)) === null) failed.push(path);
  }
  const cause = "they are not readable files, or exceed the limits of copyFiles";
  return failed.length === 0 ? [] : [`Files of agents were not copied, because ${cause}: ${abbreviatedPaths(failed)}.`];
}

/** Lists the files that `copyAgentFiles` copies, and those that it cannot. @param clone its files are left out */
export async function findAgentFiles(folder: string, signal: AbortSignal, clone?: string) {
  const patterns = [...FILES, ...FOLDERS, ...FOLDERS.map((name) => `${name}/**`)].map((pattern) => `**/${pattern}`);
  // Git then also lists ignored files, without entering other ignored folders.
  const rules = [...patterns.map((pattern) => `!${pattern}`), ...OMITTED].map((rule) => `--exclude=${rule}`);
  const { output } = await folderGit(folder).run(["ls-files", "--others", "--exclude-standard", "-z", ...rules], { signal });
  const pending = splitRecords(output).filter((path) => depthInSetup(path) >= 0);
  const [files, failed]: [{ path: string; mode: number }[], string[]] = [[], []];
  let bytes = 0;
  for (const [index, listed] of pending.entries()) {
    signal.throwIfAborted();
    const [path, source] = [relative(folder, join(folder, listed)), join(folder, listed)];
    if (clone !== undefined && (await statWorkspaceEntry(clone, path))?.isDirectory() === false) continue;
    // A skill may be a stranger's, so its own symlinks lead only to texts.
    const isFollowed = depthInSetup(path) <= 2 || (await realpath(source).catch(() => "")).endsWith(".md");
    const facts = await (isFollowed ? stat : lstat)(source).catch(() => null);
    if (index >= LIMITS.copiedFiles || bytes + (facts?.size ?? 0) > LIMITS.copiedBytes) failed.push(path);
    else if (facts?.isDirectory()) {
      const names = await readdir(source).catch(() => []);
      pending.push(...names.filter((name) => !OMITTED_NAME.test(name)).map((name) => join(path, name)));
    } else if (facts?.isFile()) {
      files.push({ path, mode: facts.mode & PERMISSIONS });
      bytes += facts.size;
    } else failed.push(path);
  }
  return { files, failed };
}

/** Returns the number of names that follow the first listed one in a path; -1 if it has none. Pure. */
function depthInSetup(path: string): number {
  return path
    .split("/")
    .toReversed()
    .findLastIndex((name) => FILES.includes(name) || FOLDERS.includes(name));
}
