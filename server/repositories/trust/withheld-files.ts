import { hash } from "node:crypto";
import { rename, symlink } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { pathText, toBytePath } from "../../core/util/byte-path.ts";
import { exactPattern, excludeFiles } from "../../files/workspace/git-exclusions.ts";
import { removeFile } from "../../files/workspace/versions/staged-restore.ts";
import { listFolder, removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { readInside, withEntry } from "../../files/workspace/workspace-path.ts";
import type { TreeFile } from "../../sessions/changes/tree-diff.ts";
import { type Git, GitError } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { fields, OWN_GIT, openWorkTree, updateIndex } from "../../sessions/git/work-tree.ts";
import { readConfig } from "../git-commands.ts";

/*
 * Keeps files of a repository from its agent by keeping them out of the workspace. No option of Gemini CLI or OpenCode ignores a project's
 * settings and keeps the user's hooks, and a missing file is safe with every agent and version. The files are marked `skip-worktree`, so
 * checkpoints, changes and commits keep the committed version, and a sparse checkout stops git from writing them when commits arrive.
 */

/** The file that takes the place of a withheld one. */
export interface Substitute {
  readonly mode: string;
  readonly content: Buffer;
}

export const SYMLINK_MODE = "120000";
const PATTERNS = ".git/info/sparse-checkout";
const HEADER = "# Diminuendo keeps these files out until somebody accepts them.\n/*\n";
/** Without the second setting, git would take a substitute for an edit. */
const CONFIG = "[core]\n\tsparseCheckout = true\n[sparse]\n\texpectFilesOutsideOfPatterns = true\n";
/** Folder for withheld files that git cannot write again, by their encoded paths. */
const ASIDE = ".git/diminuendo-withheld";

/** Returns the patterns by which a workspace withholds files; null if it withholds none. */
export async function withheldPatterns(workspace: string): Promise<Set<string> | null> {
  const text = (await readInside(workspace, PATTERNS, LIMITS.fileBytes).catch(() => null))?.toString("latin1");
  return text?.startsWith(HEADER) ? new Set(text.split("\n")) : null;
}

/** Returns the comment by which the patterns record the content that the gateway has left at a path. Pure. */
function recordOf(path: string, content: Buffer): string {
  return `# ${hash("sha256", path + hash("sha256", content))}`;
}

/** Withholds and releases the files of one workspace. Use it only while no agent runs there. */
export class WithheldFiles {
  /** By path. An entry with a conflict has no ID. */
  readonly index = new Map<string, TreeFile>();
  readonly #marked = new Set<string>();
  /** Paths that are not UTF-8, which only git could remove. */
  readonly #undecodable = new Set<string>();
  readonly #place: GitPlace;
  readonly #git: Git;
  readonly #signal: AbortSignal;

  private constructor(place: GitPlace, git: Git, signal: AbortSignal) {
    this.#place = place;
    this.#git = git;
    this.#signal = signal;
  }

  /** @throws GitError */
  static async open(place: GitPlace, signal: AbortSignal): Promise<WithheldFiles> {
    const git = (await openWorkTree(place)).with({ GIT_INDEX_FILE: join(place.workspace, ".git/index") });
    const files = new WithheldFiles(place, git, signal);
    for (const record of fields(await git.bytes(["ls-files", "-z", "--stage", "-t"], { signal }))) {
      const [tag, mode = "", id = "", stage] = record.split(/[ \t]/, 4);
      const bytes = record.slice(record.indexOf("\t") + 1);
      const path = pathText(bytes);
      files.index.set(path, { mode, id: stage === "0" ? id : "" });
      if (tag === "S") files.#marked.add(path);
      if (toBytePath(path) !== bytes) files.#undecodable.add(path);
    }
    return files;
  }

  /** Returns the files below some folders that differ from the index or are untracked. */
  async uncommitted(folders: Iterable<string>, withIgnored = false): Promise<string[]> {
    const args = ["ls-files", "-z", "--modified", "--others", ...(withIgnored ? [] : ["--exclude-standard"]), "--", ...folders];
    return fields(await this.#git.bytes(args, { signal: this.#signal })).map((path) => pathText(path).replace(/\/$/, ""));
  }

  /** Returns the bytes that git writes for a file of the index; null if it has none. Attributes can make git call even these modified. */
  async checkedOut(path: string): Promise<Buffer | null> {
    const { exitCode, output } = await this.#git.run(["cat-file", "--filters", `:0:${path}`], { signal: this.#signal });
    return exitCode === 0 ? output : null;
  }

  /**
   * Undoes `withhold`. Returns whether there was anything to undo.
   *
   * @param isOurs whether a marked file was marked by the gateway. The workspace of a fork has marks without patterns
   * @param added substitutes that the index may lack
   * @param isEditedInFork whether somebody has written the present file of a workspace without patterns. An edited file stays
   */
  async release(
    isOurs: (path: string) => boolean,
    added: readonly string[],
    isEditedInFork: (path: string) => Promise<boolean>,
  ): Promise<boolean> {
    const { workspace, scratch } = this.#place;
    const patterns = await withheldPatterns(workspace);
    const marked = [...this.#marked].filter((path) => isOurs(path) || patterns?.has(`!${exactPattern(path)}`));
    if (patterns === null && marked.length === 0) return false;
    const isEdited = async (path: string) => {
      if (patterns === null) return isEditedInFork(path);
      const content = await this.#read(path);
      return content !== null && !patterns.has(recordOf(path, content));
    };
    const aside: string[] = [];
    for (const name of await this.#namesAside()) if (!(await isEdited(decodeURIComponent(name)))) aside.push(name);
    const entries: string[] = [];
    for (const path of [...marked, ...added.filter((one) => !this.index.has(one))]) {
      if (await isEdited(path)) continue;
      // A path behind a symlink is another file.
      if ((await statWorkspaceEntry(workspace, path)) !== null) await removeTreeInside(workspace, path);
      const entry = this.index.get(path);
      if (entry !== undefined) entries.push(`${entry.mode} ${entry.id}\t${toBytePath(path)}`);
    }
    // The files are written before they lose their marks, so that no checkpoint takes them for deleted.
    await removeTreeInside(scratch, `${OWN_GIT}/released`);
    const writing = this.#git.with({ GIT_INDEX_FILE: join(scratch, OWN_GIT, "released") });
    await updateIndex(writing, ["--index-info"], entries, this.#signal);
    await writing.bytes(["checkout-index", "--force", "--all"], { signal: this.#signal });
    for (const name of aside) await this.#move(`${ASIDE}/${name}`, decodeURIComponent(name));
    await removeTreeInside(workspace, ASIDE);
    await updateIndex(this.#git, ["--no-skip-worktree", "--stdin"], marked.map(toBytePath), this.#signal);
    await writeWorkspaceFile(workspace, ".git/config", (await readConfig(workspace)).replace(CONFIG, ""));
    await removeTreeInside(workspace, PATTERNS);
    return true;
  }

  /**
   * Removes files, or replaces them with substitutes.
   *
   * @param uncommitted those of them that are moved aside instead
   * @param frozen entries, as in `SetupFacts.projectEntries`, whose other files stay as they are when commits arrive
   * @throws GitError
   */
  async withhold(
    files: ReadonlyMap<string, Substitute | null>,
    uncommitted: ReadonlySet<string>,
    frozen: { readonly entries: readonly string[]; readonly paths: readonly string[] },
  ): Promise<void> {
    const { workspace } = this.#place;
    const paths = [...files.keys()];
    const marked = [...paths, ...frozen.paths].filter((path) => this.index.get(path)?.id);
    if (marked.some((path) => this.#undecodable.has(path))) throw new GitError("The name of a file with settings for agents is not UTF-8.");
    const patterns = [...frozen.entries, ...paths.map(exactPattern)].map((pattern) => `!${pattern}\n`);
    for (const path of [...paths, ...frozen.paths]) {
      const content = files.has(path) ? files.get(path)?.content : await this.#read(path);
      if (content) patterns.push(`${recordOf(path, content)}\n`);
    }
    await writeWorkspaceFile(workspace, PATTERNS, Buffer.from(HEADER + patterns.join(""), "latin1"));
    await writeWorkspaceFile(workspace, ".git/config", (await readConfig(workspace)).replace(CONFIG, "") + CONFIG);
    await updateIndex(this.#git, ["--skip-worktree", "--stdin"], marked.map(toBytePath), this.#signal);
    for (const path of paths) {
      const facts = await statWorkspaceEntry(workspace, path);
      if (facts === null) continue;
      // A folder is a submodule.
      if (uncommitted.has(path) || (facts.isDirectory() && this.index.has(path)))
        await this.#move(path, `${ASIDE}/${encodeURIComponent(path)}`);
      else await removeFile(workspace, path);
    }
    await excludeFiles(
      workspace,
      paths.filter((path) => files.get(path) && !this.index.has(path)),
    );
    for (const [path, substitute] of files) if (substitute !== null) await this.#write(path, substitute);
  }

  /** Returns null unless the path is a regular file. */
  async #read(path: string): Promise<Buffer | null> {
    const { workspace } = this.#place;
    return (await statWorkspaceEntry(workspace, path))?.isFile() ? readInside(workspace, path, LIMITS.fileBytes).catch(() => null) : null;
  }

  async #write(path: string, { mode, content }: Substitute): Promise<void> {
    const { workspace } = this.#place;
    await removeTreeInside(workspace, path);
    if (mode !== SYMLINK_MODE) return writeWorkspaceFile(workspace, path, content, mode.endsWith("755") ? 0o755 : 0o644);
    await withEntry(workspace, path, { follows: "none", createsFolders: true }, ({ location }) => symlink(content, location));
  }

  async #namesAside(): Promise<string[]> {
    const { workspace } = this.#place;
    if (!(await statWorkspaceEntry(workspace, ASIDE))?.isDirectory()) return [];
    return (await listFolder(workspace, ASIDE, 1, Number.POSITIVE_INFINITY)).map(({ path }) => path.slice(ASIDE.length + 1));
  }

  async #move(from: string, to: string): Promise<void> {
    const { workspace } = this.#place;
    await removeTreeInside(workspace, to);
    await withEntry(workspace, from, { follows: "none" }, (source) =>
      withEntry(workspace, to, { follows: "none", createsFolders: true }, (target) => rename(source.location, target.location)),
    );
  }
}
