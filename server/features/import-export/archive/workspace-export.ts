import { closeSync, type Dirent, fstatSync, openSync, readdirSync, readlinkSync, statSync } from "node:fs";
import { readPieces } from "../../../core/util/file-pieces.ts";
import { OpenFolder } from "../../../core/util/open-folder.ts";
import { privatePermissions } from "../../../files/workspace/file-mode.ts";
import { nullIfMissing, READ_ENTRY } from "../../../files/workspace/workspace-path.ts";
import { pathDefect } from "./archive-format.ts";
import { GIT_CONFIG_BYTES, harmlessConfig, isGitConfig, isGitSetting } from "./git-settings.ts";

/** Folders that tools fill again, and whose content depends on the machine. */
const CACHES: ReadonlySet<string> = new Set(["node_modules", ".venv", "__pycache__", ".cache"]);
const EXECUTABLE = 0o100;
const UNREADABLE = "The file cannot be read.";

/** Receiver of the files of a workspace. Paths are relative to the workspace. */
export interface WorkspaceVisitor {
  file(path: string, pieces: Iterable<Buffer>, isExecutable: boolean): void;
  link(path: string, target: string): void;
  /** Receives the `privatePermissions` of each file and folder. The path of a folder ends with a slash. */
  permissions(path: string, bits: number | undefined): void;
  leftOut(path: string, reason: string): void;
}

export interface WorkspaceOptions {
  /** Whether a further file or folder is left out without a report. */
  readonly isSkipped: (path: string) => boolean;
  /** Name prefix of the entries. */
  readonly prefix: string;
  readonly maxFileBytes: number;
}

/**
 * Visits the regular files and links of a workspace in a fixed order. Follows no link, even if an agent changes the workspace meanwhile.
 *
 * @returns the folders that contain nothing that was visited
 */
export function visitWorkspace(workspace: string, options: WorkspaceOptions, visitor: WorkspaceVisitor): string[] {
  const empty: string[] = [];
  const visitFolder = (open: () => OpenFolder, at: string): void => {
    const folder = unlessMissing(open);
    try {
      const children = folder && unlessMissing(() => readdirSync(folder.location, { withFileTypes: true }));
      if (children === null && at !== "") visitor.leftOut(at, "The folder cannot be read.");
      const facts = folder && unlessMissing(() => statSync(folder.location));
      if (facts !== null && at !== "") visitor.permissions(`${at}/`, privatePermissions(facts));
      const visited = (children ?? [])
        .sort(byName)
        .filter((child) => folder !== null && visitChild(folder, at === "" ? child.name : `${at}/${child.name}`, child));
      if (visited.length === 0 && at !== "") empty.push(at);
    } finally {
      folder?.close();
    }
  };
  const visitChild = (folder: OpenFolder, path: string, child: Dirent): boolean => {
    if (options.isSkipped(path) || (child.isDirectory() && CACHES.has(child.name))) return false;
    if (!child.isDirectory() && isGitSetting(path) && !(child.isFile() && isGitConfig(path))) return false;
    const defect = pathDefect(options.prefix + path) ?? (child.isDirectory() ? null : visitFile(folder, path, child));
    if (defect !== null) visitor.leftOut(path, defect);
    else if (child.isDirectory()) visitFolder(() => folder.childSync(child.name), path);
    return defect === null;
  };
  /** Returns why the file was left out; null if it was not. */
  const visitFile = (folder: OpenFolder, path: string, child: Dirent): string | null => {
    if (child.isSymbolicLink()) {
      const target = unlessMissing(() => readlinkSync(folder.entry(child.name)));
      if (target === null || target.includes("\ufffd")) return UNREADABLE;
      visitor.link(path, target);
      return null;
    }
    if (!child.isFile()) return "Special files are not exported.";
    const file = unlessMissing(() => openSync(folder.entry(child.name), READ_ENTRY));
    if (file === null) return UNREADABLE;
    try {
      const facts = fstatSync(file);
      if (!facts.isFile() || unlessMissing(() => folder.assertOpened(folder.entry(child.name), facts)) === null) return UNREADABLE;
      if (facts.size > options.maxFileBytes) return `The file exceeds the maximum size of ${options.maxFileBytes} bytes.`;
      visitor.permissions(path, privatePermissions(facts));
      if (isGitConfig(path)) {
        if (facts.size > GIT_CONFIG_BYTES) return `The file exceeds the maximum size of ${GIT_CONFIG_BYTES} bytes.`;
        const config = Buffer.concat(Array.from(readPieces(file, facts.size), (piece) => Buffer.from(piece)));
        visitor.file(path, [Buffer.from(harmlessConfig(config.toString()).text)], false);
      } else visitor.file(path, readPieces(file, facts.size), (facts.mode & EXECUTABLE) !== 0);
      return null;
    } finally {
      closeSync(file);
    }
  };
  visitFolder(() => OpenFolder.openUnlessLinkSync(workspace), "");
  return empty;
}

function unlessMissing<Result>(call: () => Result): Result | null {
  try {
    return call();
  } catch (error) {
    // A link was replaced by something else before it was read.
    if ((error as NodeJS.ErrnoException).code === "EINVAL") return null;
    return nullIfMissing(error as NodeJS.ErrnoException);
  }
}

function byName(one: Dirent, other: Dirent): number {
  return one.name < other.name ? -1 : 1;
}
