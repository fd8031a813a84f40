import { createHash } from "node:crypto";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { FileEntry } from "../../../generated/gateway/types.ts";
import type { Call } from "../../core/request/call.ts";
import { decodeCursor, encodeCursor } from "../../core/request/cursor.ts";
import { paginate } from "../../core/request/paging.ts";
import type { FilesService } from "./files-service.ts";

/** REST operations of `/api/v1/sessions/{sessionId}/files`. They use the same service as `/ws`. */
export class SessionFilesOperations implements rest.SessionFilesOperations<Call> {
  readonly #files: FilesService;

  constructor(files: FilesService) {
    this.#files = files;
  }

  async list({ path, depth, limit, cursor }: rest.SessionFilesListInput, call: Call) {
    const entries = await this.#files.entries(call.session, path, depth);
    const from = cursor === undefined ? 0 : startOfPage(entries, decodeCursor<[number, string]>(cursor, ["number", "string"]));
    const body = paginate(entries.slice(from), limit, (entry) => encodeCursor([entries.indexOf(entry), entryKey(entry)]));
    return { status: 200, body } as const;
  }

  async content({ path }: rest.SessionFilesContentInput, call: Call) {
    return { status: 200, body: await this.#files.contents(call.session, path) } as const;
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
