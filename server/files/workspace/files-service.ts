import { createHash } from "node:crypto";
import { buffer } from "node:stream/consumers";
import type {
  FilesHandlers,
  GetFileAtIterationReceived,
  GetFileHistoryReceived,
  ListFilesReceived,
  ReadFileReceived,
} from "../../../generated/gateway/handlers.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { FileContents, FileEntry, FileIteration, FileMode, PathMatches } from "../../../generated/gateway/types.ts";
import type { Call, SessionRef } from "../../core/request/call.ts";
import { etagOf } from "../../core/request/etag.ts";
import { cleanFileName, contentDisposition } from "../../core/request/file-name.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { decodeCursor, encodeCursor, limitPageBytes, paginate } from "../../core/request/paging.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { SAFE_FILE_HEADERS } from "../../core/util/http-headers.ts";
import { type Download, openDownload } from "./download.ts";
import { listPaths, PathSearch } from "./path-search.ts";
import { projectFolder } from "./project-folder.ts";
import type { VersionBlobs } from "./versions/version-blobs.ts";
import { fileContents, fileNotFound, listFolder, readWorkspaceFile } from "./workspace.ts";
import { normalizePath, openInside, resolveInside } from "./workspace-path.ts";

/** The event that has stored a version has its mode, either as its own or as that of its baseline. */
// @reads events: no other table has the modes.
const MODE = `
  SELECT iif(json ->> '$.change' = 'deleted' OR json ->> '$.iteration' <> iteration, json ->> '$.baseline.mode', json ->> '$.mode') AS mode
  FROM file_iterations JOIN events USING (seq) WHERE path = ? AND iteration = ?`;

/** Reads the workspace files of a session: the current ones and earlier versions. */
export class FilesService implements FilesHandlers<Call> {
  readonly #storage: Storage;
  readonly #blobsOf: (sessionId: string) => VersionBlobs;
  readonly #paths = new PathSearch();

  constructor(storage: Storage, blobsOf: (sessionId: string) => VersionBlobs) {
    this.#storage = storage;
    this.#blobsOf = blobsOf;
  }

  async listFiles({ sessionId, path, depth }: ListFilesReceived, call: Call) {
    return { sessionId, path: normalizePath(path), entries: limitPageBytes(await this.entries(call.session, path, depth)) };
  }

  async readFile({ sessionId, path }: ReadFileReceived, call: Call) {
    return { sessionId, ...(await this.contents(call.session, path)) };
  }

  async fileHistory({ sessionId, path }: GetFileHistoryReceived, call: Call) {
    const newest = (await this.iterations(call.session, path)).reverse();
    return { sessionId, path: normalizePath(path), iterations: limitPageBytes(newest).reverse() };
  }

  async fileAtIteration({ sessionId, path, iteration }: GetFileAtIterationReceived, call: Call) {
    return { sessionId, ...(await this.version(call.session, path, iteration)) };
  }

  /** @throws GatewayError FILE_NOT_FOUND, PATH_OUTSIDE_WORKSPACE */
  async entries(session: SessionRef, given: string, depth: number): Promise<FileEntry[]> {
    const path = normalizePath(given);
    const entries = await listFolder(await this.#workspace(session), path, depth, LIMITS.listedFiles);
    if (session.log.committedSeq === 0 || entries.length === 0) return entries;
    const rows = await this.#query<{ path: string; iteration: number }>(
      session,
      "SELECT path, iteration FROM files WHERE deleted = 0 AND path IN (SELECT value FROM json_each(?))",
      [JSON.stringify(entries.map((entry) => entry.path))],
    );
    const iterations = new Map(rows.map((row) => [row.path, row.iteration]));
    return entries.map((entry) => {
      const iteration = iterations.get(entry.path);
      return iteration === undefined ? entry : { ...entry, iteration };
    });
  }

  /** @throws GatewayError PATH_OUTSIDE_WORKSPACE */
  async find(session: SessionRef, query: string): Promise<PathMatches> {
    const workspace = await this.#workspace(session);
    return this.#paths.find(workspace, query, () => listPaths(workspace));
  }

  /** @throws GatewayError FILE_NOT_FOUND, FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE */
  async contents(session: SessionRef, path: string): Promise<FileContents> {
    return readWorkspaceFile(await this.#workspace(session), path);
  }

  /** See `openDownload`. */
  async download(session: SessionRef, path: string, closed: AbortSignal): Promise<Download> {
    return openDownload(await this.#workspace(session), path, closed);
  }

  /** @throws GatewayError FILE_NOT_FOUND, PATH_OUTSIDE_WORKSPACE */
  async iterations(session: SessionRef, given: string): Promise<FileIteration[]> {
    const path = normalizePath(given);
    const rows = await this.#versions(session, path);
    if (rows.length === 0 && !(await isFile(await this.#workspace(session), path))) throw fileNotFound();
    return rows;
  }

  /** @throws GatewayError FILE_NOT_FOUND, ITERATION_NOT_FOUND, FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE */
  async version(session: SessionRef, given: string, iteration: number): Promise<FileContents> {
    const path = normalizePath(given);
    const rows = await this.#versions(session, path);
    if (rows.length === 0) {
      // Reject symlinks that lead out of the workspace, as everywhere. Stored versions are not read through symlinks.
      await resolveInside(await this.#workspace(session), path);
      throw fileNotFound();
    }
    const version = rows.find((row) => row.iteration === iteration);
    if (version === undefined) throw new GatewayError("ITERATION_NOT_FOUND", `The file has no iteration ${iteration}.`);
    if (version.size > LIMITS.fileBytes)
      throw new GatewayError("FILE_TOO_LARGE", `The file exceeds the maximum size of ${LIMITS.fileBytes} bytes.`);
    const content = await this.#blobsOf(session.record.id).open(version.hash);
    if (content === null) throw contentMissing(iteration);
    return { ...fileContents(path, await buffer(content)), iteration };
  }

  /** Returns the mode of a version; null if it was not recorded. */
  async modeOf(session: SessionRef, path: string, iteration: number): Promise<FileMode | null> {
    const [row] = await this.#query<{ mode: FileMode | null }>(session, MODE, [path, iteration]);
    return row?.mode ?? null;
  }

  /**
   * Returns the content of a file that an event of the session links to.
   *
   * @throws GatewayError FILE_NOT_FOUND
   */
  async kept(session: SessionRef, hash: string): Promise<AsyncIterable<Uint8Array>> {
    const bytes = await this.#blobsOf(session.record.id).open(hash);
    if (bytes === null) throw new GatewayError("FILE_NOT_FOUND", "The session has no stored file with this hash.");
    return bytes;
  }

  async #versions(session: SessionRef, path: string): Promise<FileIteration[]> {
    if (session.log.committedSeq === 0) return [];
    return this.#query<FileIteration & Record<string, never>>(
      session,
      "SELECT iteration, ts AS timestamp, size, hash FROM file_iterations WHERE path = ? ORDER BY iteration",
      [path],
    );
  }

  async #query<Row>(session: SessionRef, sql: string, params: (string | number)[]): Promise<Row[]> {
    const sessionId = session.record.id;
    await this.#storage.applyWal({ sessionId });
    return this.#storage.query<Row>({ kind: "session", sessionId }, sql, params);
  }

  async #workspace(session: SessionRef): Promise<string> {
    await session.workspace?.restore();
    return projectFolder(session.record) ?? this.#storage.layout.workspace(session.record.id);
  }
}

/** Whether a regular file exists, even if no version of it is stored. */
async function isFile(workspace: string, path: string): Promise<boolean> {
  const file = await openInside(workspace, path);
  await file?.close();
  return file !== null;
}

/** REST operations of `/api/v1/sessions/{sessionId}/files`. They use the same service as `/ws`. */
export class SessionFilesOperations<Caller extends Call> implements rest.SessionFilesOperations<Caller> {
  readonly #files: FilesService;
  readonly #saver: Pick<rest.SessionFilesOperations<Caller>, "save">;

  constructor(files: FilesService, saver: Pick<rest.SessionFilesOperations<Caller>, "save">) {
    this.#files = files;
    this.#saver = saver;
  }

  async list({ path, depth, limit, cursor }: rest.SessionFilesListInput, call: Call) {
    const entries = await this.#files.entries(call.session, path, depth);
    const from = cursor === undefined ? 0 : startOfPage(entries, decodeCursor<[number, string]>(cursor, ["number", "string"]));
    const body = paginate(entries.slice(from), limit, (entry) => encodeCursor([entries.indexOf(entry), entryKey(entry)]));
    return { status: 200, body } as const;
  }

  async find({ query }: rest.SessionFilesFindInput, call: Call) {
    return { status: 200, body: await this.#files.find(call.session, query) } as const;
  }

  async content({ path }: rest.SessionFilesContentInput, call: Call) {
    return { status: 200, body: await this.#files.contents(call.session, path) } as const;
  }

  async download({ path }: rest.SessionFilesDownloadInput, call: Call) {
    const { version, size, bytes } = await this.#files.download(call.session, path, call.http.closed);
    const headers = {
      ...SAFE_FILE_HEADERS,
      etag: etagOf(version),
      "cache-control": "no-store, no-transform",
      "content-disposition": contentDisposition("attachment", cleanFileName(path)),
      "content-length": String(size),
    };
    return { status: 200, headers, contentType: "application/octet-stream", body: bytes } as const;
  }

  save(input: rest.SessionFilesSaveInput, call: Caller) {
    return this.#saver.save(input, call);
  }

  async history({ path, limit, cursor }: rest.SessionFilesHistoryInput, call: Call) {
    const iterations = await this.#files.iterations(call.session, path);
    const [after = 0] = cursor === undefined ? [] : decodeCursor<[number]>(cursor, ["number"]);
    const rest = iterations.filter(({ iteration }) => iteration > after);
    return { status: 200, body: paginate(rest, limit, ({ iteration }) => encodeCursor([iteration])) } as const;
  }

  async at({ path, iteration }: rest.SessionFilesAtInput, call: Call) {
    return { status: 200, body: await this.#files.version(call.session, path, iteration) } as const;
  }

  async kept({ hash }: rest.SessionFilesKeptInput, call: Call) {
    return { status: 200, contentType: "application/octet-stream", body: await this.#files.kept(call.session, hash) } as const;
  }
}

/** Maximum size of a path in a cursor, as JSON in bytes. */
const MAX_CURSOR_PATH = 360;

/** Identifies an entry in a cursor: by a slash and its path, or by a hash if that is too long. */
function entryKey({ path }: FileEntry): string {
  return Buffer.byteLength(JSON.stringify(path)) <= MAX_CURSOR_PATH ? `/${path}` : hashOf(path);
}

function hashOf(path: string): string {
  return createHash("sha256").update(path).digest("base64url");
}

/** Returns the index at which the next page starts: after the last entry of the previous page, or at the old index of a deleted hash. */
function startOfPage(entries: readonly FileEntry[], [index, name]: [number, string]): number {
  if (name.startsWith("/")) return entries.findLastIndex(({ path }) => path <= name.slice(1)) + 1;
  const last = entries.findIndex(({ path }) => hashOf(path) === name);
  return last === -1 ? index : last + 1;
}

/** Returns the error for a version that the log has, but whose content is missing, as after the loss of a disk. */
export function contentMissing(iteration: number): GatewayError {
  return new GatewayError("ITERATION_NOT_FOUND", `The content of iteration ${iteration} is no longer stored.`);
}
