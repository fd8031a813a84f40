import { constants, existsSync } from "node:fs";
import { pathText } from "../../../core/util/byte-path.ts";
import { readPieces } from "../../../core/util/file-pieces.ts";
import { modeOf, privatePermissions } from "../../../files/workspace/file-mode.ts";
import { TreeEntry, unlessUnreadable } from "../../../files/workspace/tree-entry.ts";
import { pathDefect } from "./archive-format.ts";
import { GIT_CONFIG_BYTES, harmlessConfig, isGitConfig, isGitSetting } from "./git-settings.ts";

const UNREADABLE = "The file cannot be read.";
const UNREADABLE_FOLDER = "The folder cannot be read.";

/** Receiver of the files of a workspace. Paths are relative to the workspace. */
export interface WorkspaceVisitor {
  file(path: string, pieces: Iterable<Buffer>, isExecutable: boolean): void;
  link(path: string, target: string): void;
  /** Receives the permissions of each entry that is private or a read-only file; undefined for others. The path of a folder ends with a slash. */
  permissions(path: string, bits: number | undefined): void;
  leftOut(path: string, reason: string): void;
}

export interface WorkspaceOptions {
  /** Whether a file or folder is left out without a report. */
  readonly isSkipped: (path: string) => boolean;
  /** Name prefix of the entries. */
  readonly prefix: string;
  readonly maxFileBytes: number;
}

/**
 * Visits the regular files and symlinks of a workspace in a fixed order.
 *
 * @returns the folders that contain nothing that was visited
 */
export function visitWorkspace(workspace: string, options: WorkspaceOptions, visitor: WorkspaceVisitor): string[] {
  const empty: string[] = [];
  const visitFolder = (folder: TreeEntry, path: string): void => {
    visitor.permissions(`${path}/`, privatePermissions(folder.stats));
    const children = folder.children({ onUnreadable: () => visitor.leftOut(path, UNREADABLE_FOLDER) });
    if (!Array.from(children, visit).includes(true)) empty.push(path);
  };
  /** Returns whether the entry is exported. */
  const visit = (entry: TreeEntry): boolean => {
    const path = pathText(entry.path);
    if (options.isSkipped(path)) return false;
    const stats = unlessUnreadable(() => entry.stats);
    if (!stats?.isDirectory() && isGitSetting(path) && !(stats?.isFile() && isGitConfig(path))) return false;
    const defect = pathDefect(options.prefix + path) ?? (stats === null ? UNREADABLE : visitContent(entry, path));
    if (defect !== null) visitor.leftOut(path, defect);
    return defect === null;
  };
  /** Returns why the entry was left out; null if it was not. */
  const visitContent = (entry: TreeEntry, path: string): string | null => {
    if (entry.stats.isFile()) return visitFile(entry, path);
    if (entry.stats.isDirectory()) visitFolder(entry, path);
    else if (entry.stats.isSymbolicLink()) {
      const target = unlessUnreadable(() => pathText(entry.readLink()));
      if (target === null || target.includes("\ufffd")) return UNREADABLE;
      visitor.link(path, target);
    } else return "Special files are not exported.";
    return null;
  };
  const visitFile = (entry: TreeEntry, path: string): string | null => {
    using file = unlessUnreadable(() => entry.open());
    if (file === null) return UNREADABLE;
    const maxBytes = isGitConfig(path) ? Math.min(GIT_CONFIG_BYTES, options.maxFileBytes) : options.maxFileBytes;
    if (file.stats.size > maxBytes) return `The file exceeds the maximum size of ${maxBytes} bytes.`;
    const { mode } = file.stats;
    visitor.permissions(path, (mode & constants.S_IWUSR) === 0 ? mode & 0o777 : privatePermissions(file.stats));
    const pieces = readPieces(file.descriptor, file.stats.size);
    if (isGitConfig(path)) visitor.file(path, [Buffer.from(harmlessConfig(Buffer.concat([...pieces]).toString()).text)], false);
    else visitor.file(path, pieces, modeOf(file.stats) === "executable");
    return null;
  };
  // A session need not have a workspace.
  const onUnreadable = () => existsSync(workspace) && visitor.leftOut("", UNREADABLE_FOLDER);
  for (const entry of TreeEntry.root(workspace).children({ onUnreadable })) visit(entry);
  return empty;
}
