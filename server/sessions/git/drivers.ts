import { symlink } from "node:fs/promises";
import type { Isolation } from "../../agents/process/isolation.ts";
import { removeTreeInside } from "../../files/workspace/workspace.ts";
import { withEntry } from "../../files/workspace/workspace-path.ts";

/** The filters and merge drivers that git may run for a session, and the user's attributes that select them. See `SessionDrivers`. */
export interface Drivers {
  /** Settings `filter.NAME.*` and `merge.NAME.*`, and those for line endings and merges. Later ones take precedence. They can contain keys. */
  readonly settings: readonly { readonly key: string; readonly value: string }[];
  /** Content of the user's `core.attributesFile`, which yields to those of the repository. */
  readonly globalAttributes: string;
  /** Content of the folder's `.git/info/attributes`, which overrides all others. */
  readonly localAttributes: string;
  /** Absolute path of the user's folder with the keys of git-crypt; null if there is none. It is linked, and never copied. */
  readonly keys: string | null;
  /** Paths that a sandbox has to show for the programs. */
  readonly readable: readonly string[];
  /** Whether Git LFS runs for files under its rules. It is not among `settings`. */
  readonly hasLfs: boolean;
  /** Drivers that the user's git has and the session may not run, as `filter.NAME` or `merge.NAME`, each with the reason as sentences. */
  readonly withheld: ReadonlyMap<string, string>;
  /** Whether the user's git has no further drivers for this repository. False unless the session is on a folder of theirs. */
  readonly isComplete: boolean;
}

export const NO_DRIVERS: Drivers = {
  settings: [],
  globalAttributes: "",
  localAttributes: "",
  keys: null,
  readable: [],
  hasLfs: false,
  withheld: new Map(),
  isComplete: false,
};
/** Entry of a git directory in which git-crypt looks for its keys. */
export const KEYS = "git-crypt";
/** File of a clone with the names of the filters that have written its working files, one a line. */
export const USED_FILTERS = ".git/info/filters";

/** Whether a session runs a filter of the user. Pure. @param name by default any */
export function runsFilter({ settings }: Drivers, name?: string): boolean {
  return settings.some(({ key, value }) => {
    const [, found] = /^filter\.(.+)\.(clean|smudge|process)$/s.exec(key) ?? [];
    return found !== undefined && value !== "" && found === (name ?? found);
  });
}

/** Returns the rules of a sandbox in which drivers can run. Pure. */
export function withDrivers(isolation: Isolation | undefined, { readable }: Drivers): Isolation | undefined {
  return isolation === undefined || readable.length === 0 ? isolation : { ...isolation, read: [...isolation.read, ...readable] };
}

/** Replaces the keys of a git directory by a symlink to those of the user. @param gitFolder relative to `root` */
export async function linkKeys(root: string, gitFolder: string, keys: string | null): Promise<void> {
  const path = `${gitFolder}/${KEYS}`;
  await removeTreeInside(root, path);
  if (keys !== null) await withEntry(root, path, { follows: "none", createsFolders: true }, ({ location }) => symlink(keys, location));
}

/** Returns settings in the format of a configuration file. Pure. */
export function configText(settings: Drivers["settings"]): string {
  const lines = settings.map(({ key, value }) => {
    const [section = "", ...rest] = key.split(".");
    const name = rest.pop();
    // Commands can have several lines.
    const text = value.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n");
    return `[${section}${rest.length === 0 ? "" : ` ${quoted(rest.join("."))}`}]\n\t${name} = "${text}"\n`;
  });
  return lines.join("");
}

/** Quotes a name or value for a configuration file. Pure. */
export function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, "\\$&").replace(/\p{Cc}/gu, " ")}"`;
}
