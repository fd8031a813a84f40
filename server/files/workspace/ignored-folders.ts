import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { IgnoreRules } from "./ignore-rules.ts";
import { openInside } from "./workspace-path.ts";

/** Folders created by tools. */
const TOOL_FOLDERS: ReadonlySet<string> = new Set([".git", "node_modules", ".venv", "__pycache__", ".cache"]);
const DEPENDENCIES = /(^|\/)(node_modules|\.?venv|Pods|vendor\/bundle)$/;
/** Maximum length read from a `.gitignore`, in bytes. */
const RULES_BYTES = 64 * 1024;
const RULES_FILE = ".gitignore";

/** Reader of a `.gitignore` by its path in the workspace. Returns null if there is none. */
type ReadRules = (path: string) => Promise<Buffer | null>;

/**
 * Determines the folders of a workspace whose files are not versioned: those of tools, those excluded by `.gitignore` files, and skills
 * that the gateway has placed.
 */
export class IgnoredFolders {
  readonly #placed: ReadonlySet<string>;
  readonly #readText: ReadRules;
  /** Cached rules by folder; null if a folder has no `.gitignore`. */
  readonly #rules = new Map<string, Promise<IgnoreRules | null> | null>();

  /**
   * @param placed paths of further folders, relative to the workspace
   * @param readText reads other versions of the rules than those in the workspace
   */
  constructor(workspace: string, placed: readonly string[], readText: ReadRules = (path) => readRules(workspace, path)) {
    this.#placed = new Set(placed);
    this.#readText = readText;
  }

  /** Records the names in a folder, which saves the attempt to read a `.gitignore` that it does not have. */
  noteListing(folder: string, entries: readonly { name: string }[]): void {
    if (!entries.some(({ name }) => name.toLowerCase() === RULES_FILE)) this.#rules.set(folder, null);
  }

  /**
   * Whether a folder is ignored. Requires that its parents are not.
   *
   * @param folder path relative to the workspace
   */
  async has(folder: string): Promise<boolean> {
    await yieldIfBusy();
    const names = folder.split("/");
    if (TOOL_FOLDERS.has(names.at(-1) ?? "") || this.#placed.has(folder)) return true;
    // As in git, the rules of the nearest folder with a matching pattern apply.
    for (let depth = names.length - 1; depth >= 0; depth--) {
      const rules = await this.#rulesOf(names.slice(0, depth).join("/"));
      const isIgnored = rules && (await rules.test(names.slice(depth).join("/").toLowerCase(), true));
      if (isIgnored !== null) return isIgnored;
    }
    return false;
  }

  /** Whether a file is in an ignored folder. */
  async containsFile(file: string): Promise<boolean> {
    const names = file.split("/");
    for (let depth = 1; depth < names.length; depth++) if (await this.has(names.slice(0, depth).join("/"))) return true;
    return false;
  }

  #rulesOf(folder: string): Promise<IgnoreRules | null> | null {
    let rules = this.#rules.get(folder);
    if (rules === undefined) {
      const text = this.#readText(folder === "" ? RULES_FILE : `${folder}/${RULES_FILE}`);
      rules = text.then((bytes) => (bytes === null ? null : IgnoreRules.parse(bytes.toString("utf8", 0, RULES_BYTES).toLowerCase())));
      this.#rules.set(folder, rules);
    }
    return rules;
  }
}

/** Whether a package manager fills a folder. */
export function hasDependencies(path: string): boolean {
  return DEPENDENCIES.test(path);
}

/** Reads a `.gitignore` of a workspace; null if it is missing or unreadable, or a symlink out of the workspace. */
export async function readRules(workspace: string, path: string): Promise<Buffer | null> {
  const file = await openInside(workspace, path).catch(() => null);
  return file?.read(RULES_BYTES) ?? null;
}
