import { closeSync, constants, type Dirent, fstatSync, openSync, readdirSync, readlinkSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { descriptorPath, nullIfMissing } from "../../workspace/workspace-path.ts";
import { pathDefect } from "./archive-format.ts";
import { readPieces } from "./file-pieces.ts";

/** Folders that tools fill again, and whose content depends on the machine. */
const CACHES: ReadonlySet<string> = new Set(["node_modules", ".venv", "__pycache__", ".cache"]);
const EXECUTABLE = 0o100;

/** Receiver of the files of a workspace. Paths are relative to the workspace. */
export interface WorkspaceVisitor {
  file(path: string, pieces: Iterable<Buffer>, isExecutable: boolean): void;
  leftOut(path: string, reason: string): void;
}

export interface WorkspaceOptions {
  /** Further folders that are left out without a report. */
  readonly skipped: ReadonlySet<string>;
  /** Beginning of the names of the entries. */
  readonly prefix: string;
  readonly maxFileBytes: number;
}

/**
 * Visits the regular files of a workspace in a fixed order. Follows no link, even if an agent changes the workspace meanwhile.
 *
 * @param workspace path without links
 * @returns the folders that contain nothing that was visited
 */
export function visitWorkspace(workspace: string, options: WorkspaceOptions, visitor: WorkspaceVisitor): string[] {
  const empty: string[] = [];
  const visitFolder = (folder: string): void => {
    const children = withExactly(join(workspace, folder), (_, path) => readdirSync(path, { withFileTypes: true }));
    if (children === null && folder !== "") visitor.leftOut(folder, "The folder cannot be read.");
    const visited = (children ?? [])
      .sort(byName)
      .filter((child) => visitChild(folder === "" ? child.name : `${folder}/${child.name}`, child));
    if (visited.length === 0 && folder !== "") empty.push(folder);
  };
  const visitChild = (path: string, child: Dirent): boolean => {
    if (child.isDirectory() && (CACHES.has(child.name) || options.skipped.has(path))) return false;
    const defect = pathDefect(options.prefix + path) ?? (child.isDirectory() ? null : visitFile(path, child));
    if (defect !== null) visitor.leftOut(path, defect);
    else if (child.isDirectory()) visitFolder(path);
    return defect === null;
  };
  /** Returns why the file was left out; null if it was not. */
  const visitFile = (path: string, child: Dirent): string | null => {
    if (!child.isFile()) return "Links and special files are not exported.";
    const defect = withExactly(join(workspace, path), (file) => {
      const facts = fstatSync(file);
      if (!facts.isFile()) return null;
      if (facts.size > options.maxFileBytes) return `The file exceeds the maximum size of ${options.maxFileBytes} bytes.`;
      visitor.file(path, readPieces(file, facts.size), (facts.mode & EXECUTABLE) !== 0);
      return "";
    });
    return defect === "" ? null : (defect ?? "The file cannot be read.");
  };
  visitFolder("");
  return empty;
}

/** Opens a file or folder, and passes it on with a path that stays valid. Returns null if it is missing, or if a link leads to it. */
function withExactly<Result>(path: string, use: (file: number, path: string) => Result): Result | null {
  let file: number | undefined;
  try {
    // Without O_NONBLOCK, opening a named pipe would block until another process writes to it.
    file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    const descriptor = descriptorPath({ fd: file });
    const real = descriptor === null ? realpathSync.native(path) : readlinkSync(descriptor);
    return real === path ? use(file, descriptor ?? path) : null;
  } catch (error) {
    return nullIfMissing(error as NodeJS.ErrnoException);
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

function byName(one: Dirent, other: Dirent): number {
  return one.name < other.name ? -1 : 1;
}
