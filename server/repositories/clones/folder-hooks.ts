import type { Stats } from "node:fs";
import { lstat, readdir, readFile, readlink, realpath, stat, symlink } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { shellQuoted } from "../../../packages/strings/shell-words.ts";
import { excludeFiles } from "../../files/workspace/git-exclusions.ts";
import { PERMISSIONS, removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { isWithin, nullIfOutside, readInside, withEntry } from "../../files/workspace/workspace-path.ts";
import { runsConfiguredHooks } from "../../sessions/git/configured-hooks.ts";
import { splitRecords } from "../../sessions/git/git.ts";
import { isBelow } from "../../sessions/git/work-tree.ts";
import { folderGit } from "../folders/folder-git.ts";
import { type Setting, userGit, workingPath } from "../folders/user-git.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import { CONVENTIONS } from "./clone-config.ts";

/** A clone that gets the conventions of the user's own folder. */
export interface ConventionsTarget {
  /** Absolute path of its working files now, and when git reads them. */
  readonly root: string;
  readonly workspace: string;
  /** Whether its programs run in a sandbox, which has neither the user's home nor their keys. */
  readonly isIsolated: boolean;
  readonly signal: AbortSignal;
}

/** Files of hook managers that people keep out of their repository. */
const MANAGER_FILES = /^(\.pre-commit-config\.yaml$|\.?lefthook(\.|-local))/;
/** Maximum depth of folders among hooks. A symlink can lead to a folder above it. */
const MAX_DEPTH = 3;
/** The first word of a command, if that is a plain or quoted path. */
const PROGRAM_PATH =
  /^\s*(?:(?<quote>["'])(?<quoted>(?:\$HOME)?[^"'$`]*\/[^"'$`]+)\k<quote>|(?<plain>(?:~|\$HOME)?[\w.@+/-]*\/[\w.@+-]+))(?=\s|$)/;
/** File of a clone with the paths of the hooks that its folder had when they were last copied. */
const COPIED = `${CONVENTIONS}/copied-hooks`;

/**
 * Gives a clone the hooks that the user's git runs in a folder.
 *
 * @param paths the folder's common git directory, its `core.hooksPath`, and without consent the names to copy from `.git/hooks`
 * @returns the value of `core.hooksPath` for the clone, null if the folder has none; and sentences about what was not copied
 */
export async function copyHooks(
  folder: string,
  paths: { readonly common: string; readonly configured: string | null; readonly only: readonly string[] | undefined },
  target: ConventionsTarget,
): Promise<{ hooksPath: string | null; notes: string[] }> {
  const { common, configured, only } = paths;
  // A linked worktree shares the hooks of the main one.
  const copy = new HooksCopy([...new Set([folder, ...(common.endsWith("/.git") ? [dirname(common)] : [])])], target);
  for (const name of (await readdir(folder).catch(nullIfFailed)) ?? []) if (MANAGER_FILES.test(name)) copy.inClone(join(folder, name));
  const usual = join(common, "hooks");
  // Global hooks often call these.
  if (only === undefined) await copy.add(usual, ".git/hooks");
  for (const name of only ?? []) await copy.add(join(usual, name), `.git/hooks/${name}`);
  const source = configured === null ? usual : resolve(folder, configured);
  let hooksPath = configured === null ? null : source === usual ? join(target.workspace, ".git/hooks") : copy.inClone(source);
  if (configured !== null && hooksPath === null) {
    hooksPath = target.isIsolated ? join(target.workspace, CONVENTIONS, "hooks") : source;
    if (target.isIsolated && configured !== "") await copy.add(source, `${CONVENTIONS}/hooks`);
  }
  await removeFormerHooks(target.root, copy.found);
  return { hooksPath, notes: await copy.finish() };
}

/**
 * Returns the settings of a folder's configured hooks for a clone, or for a sandbox on the folder. Copies the scripts that their commands
 * start with, if git would not find them there.
 *
 * @param settings those that git may use
 */
export async function hookSettings(
  folder: string,
  settings: readonly Setting[],
  target: ConventionsTarget,
): Promise<Pick<Setting, "key" | "value">[]> {
  const hooks = settings.filter(({ key }) => key.startsWith("hook."));
  if (hooks.length === 0 || !(await runsConfiguredHooks())) return [];
  const [copy, isInPlace] = [new HooksCopy([folder], target), target.workspace === folder];
  const placed = async ({ key, value, file, isLocal }: Setting): Promise<string> => {
    const match = key.endsWith(".command") ? PROGRAM_PATH.exec(value) : null;
    const named = match?.groups?.["quoted"] ?? match?.groups?.["plain"];
    if (match === null || named === undefined) return value;
    const [source, rest] = [resolve(folder, named.replace(/^(~|\$HOME)(?=\/)/, homedir)), value.slice(match[0].length)];
    // In place, the agent could have written a setting or a symlink, and so name any of the user's files.
    if (isInPlace && (isLocal || [source, resolve(folder, file)].some((path) => isWithin(folder, path)))) return value;
    const working = copy.inClone(source);
    if (working !== null) return shellQuoted(`./${working}`) + rest;
    if (!(await stat(source).catch(nullIfFailed))?.isFile()) return value;
    if (!target.isIsolated) return shellQuoted(source) + rest;
    const path = `${CONVENTIONS}/commands${source}`;
    await copy.add(source, path);
    // The original comes first, because it may need the files beside it.
    const lent = join(isInPlace ? target.root : target.workspace, path);
    return `"$(command -v ${shellQuoted(source)} || printf %s ${shellQuoted(lent)})"${rest}`;
  };
  const carried: Pick<Setting, "key" | "value">[] = [];
  for (const setting of hooks) carried.push({ key: setting.key, value: await placed(setting) });
  // A hook whose script was left out fails, and names it.
  if (!isInPlace) await copy.finish();
  return carried;
}

/** Removes the hooks from a clone that its folder no longer has. @param found the paths of those that it has */
async function removeFormerHooks(root: string, found: ReadonlySet<string>): Promise<void> {
  const former = splitRecords((await readInside(root, COPIED, LIMITS.fileBytes).catch(nullIfOutside)) ?? Buffer.alloc(0));
  if (String(former) === String([...found])) return;
  // Everything below a symlink counts as working files.
  for (const path of former.filter((each) => each.startsWith(".git/") && !found.has(each) && !isBelow(found, each))) {
    await removeTreeInside(root, path).catch(nullIfFailed);
  }
  await writeWorkspaceFile(root, COPIED, [...found].map((path) => `${path}\0`).join(""));
}

/**
 * Makes the hooks of a folder available to a sandbox that works in it.
 *
 * @param target its `workspace` is the folder, and its `root` a scratch folder of the sandbox
 * @returns the value of `core.hooksPath` for the sandbox, null if the folder has none; and the paths that were not copied
 */
export async function lendHooks(target: ConventionsTarget): Promise<{ hooksPath: string | null; omitted: readonly string[] }> {
  const { root, workspace: folder, signal } = target;
  const args = ["config", "-z", "--show-scope", "--show-origin", "--type=path", "--get", "core.hooksPath"];
  const [scope, origin = "", configured = ""] = splitRecords((await userGit(folder, []).run(args, { signal })).output);
  const source = configured === "" ? null : await realpath(resolve(folder, configured)).catch(nullIfFailed);
  if (source === null || isWithin(folder, source) || !(await stat(source)).isDirectory()) return { hooksPath: source, omitted: [] };
  // The agent could have written a setting or a symlink in the folder, and so name any of the user's files.
  const named = [origin.replace(/^file:/, ""), configured].map((path) => resolve(folder, path));
  if (!["global", "system"].includes(scope ?? "") || named.some((path) => isWithin(folder, path)))
    return { hooksPath: source, omitted: [source] };
  const copy = new HooksCopy([folder], target);
  await copy.add(source, "hooks");
  return { hooksPath: join(root, "hooks"), omitted: copy.omitted.map((path) => join(source, relative("hooks", path))) };
}

/** Copies hooks. Symlinks among working files are never followed out of them, because an agent may have written those. */
class HooksCopy {
  readonly omitted: string[] = [];
  /** Paths of the files and symlinks that `add` has found. */
  readonly found = new Set<string>();
  readonly #target: ConventionsTarget;
  /** For each folder with working files, the paths in it that hooks need. */
  readonly #needed: Map<string, string[]>;
  #count = 0;

  constructor(folders: readonly string[], target: ConventionsTarget) {
    this.#target = target;
    this.#needed = new Map(folders.map((folder) => [folder, []]));
  }

  /** Returns the path that a working file or folder has in the clone, which `finish` copies if it is untracked; null for other paths. */
  inClone(source: string): string | null {
    for (const [folder, paths] of this.#needed) {
      const path = workingPath(folder, source);
      if (path === null) continue;
      paths.push(`:(literal)${path}`);
      return path;
    }
    return null;
  }

  /** Places a file or folder that is not a working file. Keeps what is newer in the clone, such as the hooks of a set-up command. */
  async add(source: string, path: string, depth = 0): Promise<void> {
    const { root, workspace, isIsolated } = this.#target;
    const link = await readlink(source).then((text) => resolve(dirname(source), text), nullIfFailed);
    const working = link === null ? null : this.inClone(link);
    const facts = await (working === null ? stat(source) : lstat(source)).catch(nullIfFailed);
    if (facts === null) return;
    if (!facts.isDirectory()) this.found.add(path);
    if (working !== null)
      return this.#link(path, this.#needed.has(workspace) ? join(workspace, working) : relative(dirname(path), working), facts);
    if (facts.isDirectory()) return this.#addFolder(source, path, depth);
    if (!facts.isFile()) return;
    // A script may look for its other files beside its real path.
    if (link !== null && !isIsolated && !isWithin(dirname(source), link)) return this.#link(path, link, facts);
    const present = await statWorkspaceEntry(root, path);
    if (present?.isFile() && present.mtimeMs >= facts.ctimeMs) return;
    await this.#write(path, facts, () => readFile(source).then((content) => (isIsolated ? requiringLefthook(content) : content)));
  }

  /** Copies the untracked working files that the hooks need, such as `.husky/_`. Returns sentences about what the clone lacks. */
  async finish(): Promise<string[]> {
    const { root, signal } = this.#target;
    const copied: string[] = [];
    for (const [folder, patterns] of this.#needed) {
      if (patterns.length === 0) continue;
      const { output } = await folderGit(folder).run(["ls-files", "-z", "--others", "--", ...patterns], { signal });
      for (const path of splitRecords(output)) {
        const facts = (await statWorkspaceEntry(root, path)) === null ? await stat(join(folder, path)).catch(nullIfFailed) : null;
        if (facts?.isFile() && (await this.#write(path, facts, () => readInside(folder, path, facts.size)))) copied.push(path);
      }
    }
    await excludeFiles(root, copied);
    const names = abbreviatedPaths(this.omitted);
    return names === "" ? [] : [`These files of the folder's hooks are too large, too many or unreadable: ${names}.`];
  }

  /** Returns false if the file was left out. */
  async #write(path: string, { size, mode }: Stats, read: () => Promise<Buffer | null>): Promise<boolean> {
    const { root } = this.#target;
    const content = size <= LIMITS.fileBytes && ++this.#count <= LIMITS.copiedFiles ? await read().catch(nullIfFailed) : null;
    const write = async (bytes: Buffer) => {
      await removeTreeInside(root, path);
      await writeWorkspaceFile(root, path, bytes, mode & PERMISSIONS);
    };
    const isWritten = content !== null && (await write(content).catch(nullIfOutside)) !== null;
    if (!isWritten) this.omitted.push(path);
    return isWritten;
  }

  async #addFolder(source: string, path: string, depth: number): Promise<void> {
    const real = await realpath(source);
    const names = depth < MAX_DEPTH ? ((await readdir(real).catch(nullIfFailed)) ?? []) : [];
    for (const name of names.filter((each) => !/^\.|\.sample$/.test(each))) await this.add(join(real, name), `${path}/${name}`, depth + 1);
  }

  async #link(path: string, destination: string, source: Stats): Promise<void> {
    const { root } = this.#target;
    if (((await statWorkspaceEntry(root, path))?.mtimeMs ?? 0) >= source.ctimeMs) return;
    await removeTreeInside(root, path);
    await withEntry(root, path, { follows: "none", createsFolders: true }, ({ location }) => symlink(destination, location));
  }
}

/** Makes a hook of lefthook fail if the sandbox lacks that program. Otherwise it succeeds without any check. Pure. */
function requiringLefthook(content: Buffer): Buffer {
  const failing = '$&; echo "Install it with the set-up command of the repository, so that the sandbox has it."; exit 1';
  return Buffer.from(content.toString("latin1").replace(/echo "Can't find lefthook in PATH"$/m, failing), "latin1");
}

/** Like git, skips a hook that cannot be read. */
function nullIfFailed(): null {
  return null;
}
