import { readdir, rename } from "node:fs/promises";
import { statWorkspaceEntry } from "./workspace.ts";
import { nullIfMissing, nullIfOutside, withEntry, withFolder } from "./workspace-path.ts";

/** Returns a text that is the same for paths that differ only in case. Pure. */
export function foldCase(path: string): string {
  return path.normalize().toLowerCase();
}

/**
 * The names that the folders of a workspace list. On a file system that ignores case, as that of macOS does, a file is also found by its
 * name from before a rename that has changed only the case. Each folder is read at most once.
 */
export class Spellings {
  readonly #workspace: string;
  /** By folder, its names by `foldCase`. */
  readonly #folders = new Map<string, Promise<Map<string, string[]>>>();

  constructor(workspace: string) {
    this.#workspace = workspace;
  }

  /** Returns a path in the case in which it is stored. Names that lead to nothing stay as they are. */
  async of(path: string): Promise<string> {
    let stored = "";
    for (const name of path.split("/")) stored += `${stored === "" ? "" : "/"}${await this.#nameIn(stored, name)}`;
    return stored;
  }

  /** Renames the file and the folders of a path to its case. */
  async restore(path: string): Promise<void> {
    let folder = "";
    for (const name of path.split("/")) {
      const [stored, inner] = [await this.#nameIn(folder, name), folder === "" ? name : `${folder}/${name}`];
      if (stored !== name) {
        await withEntry(this.#workspace, inner, { follows: "none" }, (entry) => rename(entry.folder.entry(stored), entry.location));
        (await this.#namesIn(folder)).set(foldCase(name), [name]);
      }
      folder = inner;
    }
  }

  async #nameIn(folder: string, name: string): Promise<string> {
    const exists = async (entry: string) => (await statWorkspaceEntry(this.#workspace, `${folder}/${entry}`)) !== null;
    if (!this.#folders.has(folder) && !(await exists(name.replace(/[a-z]/gi, otherCase)))) {
      // A folder that distinguishes case need not be read.
      if (await exists(name)) this.#folders.set(folder, Promise.resolve(new Map()));
      return name;
    }
    const [similar, ...others] = (await this.#namesIn(folder)).get(foldCase(name)) ?? [];
    // Git on macOS composes the accents of names that are stored decomposed.
    if (similar === undefined || others.length > 0 || similar.normalize() === name.normalize()) return name;
    return (await exists(name)) ? similar : name;
  }

  #namesIn(folder: string): Promise<Map<string, string[]>> {
    const read = () => withFolder(this.#workspace, folder, {}, ({ location }) => readdir(location).catch(nullIfMissing));
    const names =
      this.#folders.get(folder) ??
      read()
        .catch(nullIfOutside)
        .then((listed) => Map.groupBy(listed ?? [], foldCase));
    this.#folders.set(folder, names);
    return names;
  }
}

function otherCase(letter: string): string {
  return letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase();
}
