import type { Stats } from "node:fs";
import { open } from "node:fs/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileMode } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { checkPreconditions, type Preconditions } from "../../../core/request/resource.ts";
import { versionOfFile } from "../download.ts";
import { OpenFile, stampOf } from "../open-file.ts";
import { Spellings } from "../spellings.ts";
import { normalizePath, openInFolder, openInside, withEntry } from "../workspace-path.ts";
import type { Content } from "./version-blobs.ts";
import { writeVersion } from "./write-version.ts";

/** A received content that becomes a file of the workspace. */
export interface FileSave extends Content {
  /** Path as the client has sent it. */
  readonly path: string;
  /** Temporary file with the content, outside of every workspace. */
  readonly source: string;
  readonly preconditions: Preconditions;
}

/** Result of a save. */
export interface SaveResult {
  /** Path without symlinks. */
  readonly path: string;
  /** Version in the ETag of the file. */
  readonly version: string;
}

/** The file that a save writes, as it was when the preconditions were checked. */
export interface SaveTarget {
  /** Path without symlinks. */
  readonly path: string;
  /** Null if the file does not exist. */
  readonly stamp: string | null;
  /** Version in its ETag; null if the file does not exist. */
  readonly version: string | null;
  /** Mode that the file has after the save. */
  readonly mode: FileMode;
}

const ABSENT = { stamp: null, version: null, mode: "file" } as const;

/** Reasons why a file cannot be written, by the code of the system's error. */
const UNWRITABLE: Readonly<Record<string, string>> = {
  ENOTDIR: "A file is in the place of one of its folders.",
  EISDIR: "A folder is in its place.",
  ENAMETOOLONG: "Its name is too long.",
  EACCES: "The gateway has no permission to write to its folder.",
  EPERM: "The gateway has no permission to replace it.",
  EROFS: "Its file system is read-only.",
};

/**
 * Finds the file that a save writes, and checks that it may be written.
 *
 * @throws GatewayError PATH_OUTSIDE_WORKSPACE, FORBIDDEN, CONFLICT, VERSION_CONFLICT, PRECONDITION_FAILED
 */
export async function findTarget(workspace: string, { path: given, preconditions }: FileSave): Promise<SaveTarget> {
  const path = await new Spellings(workspace).of(normalizePath(given));
  if (path === "" || given.endsWith("/")) throw unwritable("The path names a folder.");
  const found = await withEntry(workspace, path, {}, async (entry): Promise<SaveTarget> => {
    if (entry.facts === null) return { path: entry.path, ...ABSENT };
    const file = entry.facts.isFile() ? await openInFolder(entry.folder, entry.name) : null;
    if (file === null) throw unwritable("A folder, or a file that the gateway cannot read, is in its place.");
    return { path: entry.path, stamp: file.stamp, mode: file.mode, version: await versionOfFile(file) };
  });
  const target = found ?? { path, ...ABSENT };
  // Hooks and configuration name programs, which the git of a project's owner would run outside of the sandbox.
  if (/(^|\/)\.git(\/|$)/i.test(target.path)) throw new GatewayError("FORBIDDEN", "The files in .git cannot be saved.");
  checkPreconditions(preconditions, target.version, "file");
  if (target.version !== null && preconditions.ifMatch === undefined) {
    throw new GatewayError("PRECONDITION_FAILED", "The file exists. To replace it, send its ETag as If-Match.");
  }
  return target;
}

/** Opens the content of a save. */
export async function openSource({ source }: FileSave): Promise<OpenFile> {
  const handle = await open(source);
  return new OpenFile(handle, await handle.stat());
}

/**
 * Writes and syncs the content of a save, unless another program has changed the file since `findTarget`.
 *
 * @throws GatewayError VERSION_CONFLICT, CONFLICT
 */
export async function writeTarget(workspace: string, { path, stamp }: SaveTarget, { source }: FileSave): Promise<void> {
  const check = (present: Stats | null) => {
    if ((present && stampOf(present)) === stamp) return;
    throw new GatewayError("VERSION_CONFLICT", "The file changed in the meantime. Read again and retry.");
  };
  await writeVersion(workspace, path, source, undefined, { check, syncs: true }).catch((error: NodeJS.ErrnoException) => {
    const reason = UNWRITABLE[error.code ?? ""];
    throw reason === undefined ? error : unwritable(reason);
  });
}

/** Returns the result of a save that has written its file. */
export async function saveResult(workspace: string, { path }: SaveTarget, { size, hash }: FileSave): Promise<SaveResult> {
  const file = size > LIMITS.fileBytes ? await openInside(workspace, path) : null;
  return { path, version: file === null ? hash : await versionOfFile(file) };
}

function unwritable(reason: string): GatewayError {
  return new GatewayError("CONFLICT", `The file cannot be saved. ${reason}`);
}
