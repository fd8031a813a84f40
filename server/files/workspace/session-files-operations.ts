import { createHash } from "node:crypto";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { FileEntry } from "../../../generated/gateway/types.ts";
import type { Call } from "../../core/request/call.ts";
import { decodeCursor, encodeCursor } from "../../core/request/cursor.ts";
import { etagOf } from "../../core/request/etag.ts";
import { cleanFileName, contentDisposition } from "../../core/request/file-name.ts";
import { paginate } from "../../core/request/paging.ts";
import { SAFE_FILE_HEADERS } from "../../core/security/file-headers.ts";
import type { FilesService } from "./files-service.ts";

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

/** Identifies an entry in a cursor. A hash, because paths can be longer than a cursor. */
function entryKey({ path }: FileEntry): string {
  return createHash("sha256").update(path).digest("base64url");
}

/** Returns the index at which the next page starts: after the last entry of the previous page, or at its old index if it was deleted. */
function startOfPage(entries: readonly FileEntry[], [index, name]: [number, string]): number {
  const last = entries.findIndex((entry) => entryKey(entry) === name);
  return last === -1 ? index : last + 1;
}
