import { randomBytes } from "node:crypto";
import { stat, writeFile } from "node:fs/promises";
import { LeftClusterError } from "../../../../packages/event-log/storage-error.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { withTemporaryPath } from "../../../core/storage/data-folder/temporary-path.ts";
import { type ObjectStore, sweepObjects } from "../../../core/storage/file-store/object-store.ts";
import type { UploadBytes, UploadKey } from "../../../core/storage/file-store/upload-bytes.ts";
import type { Query } from "../../database/database.ts";
import { WRITER } from "../../database/tables/core.ts";
import type { GatewayPlaces } from "../places.ts";
import { inPieces } from "./in-pieces.ts";

/** Folder of the pieces in the bucket. */
export const PIECES = "uploads";
/** Size of the pieces, which are collected in memory. */
const PIECE_BYTES = 8 * 1024 * 1024;
/** Time for which a read waits for PostgreSQL, in ms. */
const READ_MS = 30_000;

export const PIECES_OF_TENANT = "SELECT upload_id AS id, name FROM upload_pieces WHERE tenant_id = $1";
const OF_UPLOAD = "SELECT start, size, name FROM upload_pieces WHERE tenant_id = $1 AND upload_id = $2 ORDER BY start";
const ADD = `
  WITH ${WRITER}, added AS (INSERT INTO upload_pieces SELECT $2, $3, $4, $5, $6 FROM writer ON CONFLICT DO NOTHING)
  SELECT FROM writer`;
const REMOVE = `WITH ${WRITER} DELETE FROM upload_pieces USING writer WHERE tenant_id = $2 AND upload_id = $3 AND start >= $4 RETURNING name`;

interface Piece {
  readonly start: number;
  readonly size: number;
  readonly name: string;
}

/** Unfinished uploads in a bucket. A piece counts once its row is written, which follows its object. */
export class UploadPieces implements UploadBytes {
  readonly #options: GatewayPlaces;
  readonly #objects: ObjectStore;
  readonly #read: Query = (sql, params) => this.#options.database.persist((query) => query(sql, params), READ_MS);

  constructor(options: GatewayPlaces) {
    this.#options = options;
    this.#objects = options.bucket.in(PIECES);
  }

  async lengthOf({ tenantId, id }: UploadKey): Promise<number> {
    const [last] = await this.#read<Piece>(`${OF_UPLOAD} DESC LIMIT 1`, [tenantId, id]);
    return last === undefined ? 0 : last.start + last.size;
  }

  async append(upload: UploadKey, bytes: AsyncIterable<Uint8Array>): Promise<void> {
    let start = await this.lengthOf(upload);
    for await (const piece of inPieces(bytes, PIECE_BYTES)) {
      const name = await withTemporaryPath(this.#options.layout, async (path) => {
        await writeFile(path, piece);
        return putPiece(this.#objects, upload.tenantId, path);
      });
      if ((await this.#write(ADD, upload, start, piece.length, name)).length === 0) throw new LeftClusterError();
      start += piece.length;
    }
  }

  async truncate(upload: UploadKey, length: number): Promise<void> {
    const { tenantId } = upload;
    const removed = await this.#write(REMOVE, upload, length);
    try {
      for (const { name } of removed) await this.#objects.remove(tenantId, name);
    } catch (error) {
      // The sweep removes the rest.
      this.#options.logger.warn({ tenantId, error }, "removing an object failed");
    }
  }

  withFile(upload: UploadKey, use: (path: string) => Promise<void>): Promise<void> {
    return withTemporaryPath(this.#options.layout, async (path) => {
      const gap = await joinPieces(this.#read, this.#objects, upload, path);
      if (gap === null) return use(path);
      await this.truncate(upload, gap);
      throw new GatewayError("CONFLICT", `The store lacks a part of the upload. Continue from offset ${gap}.`);
    });
  }

  remove(upload: UploadKey): Promise<void> {
    return this.truncate(upload, 0);
  }

  async sweep(tenantId: string, before: number): Promise<string[]> {
    const rows = await this.#read<{ id: string; name: string }>(PIECES_OF_TENANT, [tenantId]);
    const used = new Set(rows.map(({ name }) => name));
    await sweepObjects(this.#objects, tenantId, used, before);
    return [...new Set(rows.map(({ id }) => id))];
  }

  #write(sql: string, { tenantId, id }: UploadKey, ...params: unknown[]): Promise<Pick<Piece, "name">[]> {
    return this.#options.database.persist((query) => query(sql, [this.#options.id, tenantId, id, ...params]));
  }
}

/** Stores a file as a piece, and returns its name. */
export async function putPiece(objects: ObjectStore, tenantId: string, path: string): Promise<string> {
  const name = randomBytes(32).toString("hex");
  await objects.put(tenantId, name, path);
  return name;
}

/** Writes the bytes of an upload to a file. Stops at a piece that is missing or incomplete, and returns its start; otherwise null. */
export async function joinPieces(query: Query, objects: ObjectStore, { tenantId, id }: UploadKey, path: string): Promise<number | null> {
  await writeFile(path, "");
  for (const { start, size, name } of await query<Piece>(OF_UPLOAD, [tenantId, id])) {
    await writeFile(path, (await objects.open(tenantId, name)) ?? "", { flag: "a" });
    if ((await stat(path)).size !== start + size) return start;
  }
  return null;
}
