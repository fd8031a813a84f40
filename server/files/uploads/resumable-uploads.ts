import { randomUUID } from "node:crypto";
import { Readable } from "node:stream";
import { LRUCache } from "lru-cache";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ResumableUpload } from "../../../generated/gateway/types.ts";
import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { UploadBytes, UploadKey } from "../../core/storage/file-store/upload-bytes.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { ALONE, type Gateways } from "../../core/util/gateways.ts";
import type { Queue } from "../../core/util/queues.ts";
import { withIdleTimeout } from "../../core/util/streams.ts";
import { ContentSummary } from "./content-summary.ts";
import type { Condition } from "./file-rows.ts";
import { PAUSE_MS } from "./form-receiver.ts";
import type { UploadMetadata, UploadPurpose } from "./tus-protocol.ts";
import type { LocalFile, Uploads } from "./uploads.ts";

/** Maximum number of uploads whose summary is kept between requests. Others are read again when they are complete. */
const KEPT_SUMMARIES = 1000;

/** A row of the table `uploads`. */
interface UploadRow {
  id: string;
  name: string;
  mime_type: string | null;
  size: number;
  fingerprint: string | null;
  metadata: string;
  purpose: UploadPurpose;
  created_by: string;
  created_at: number;
  expires_at: number;
  is_finished: number;
}

/** Topic of the notification that a request for an upload has arrived. */
const TAKEN_OVER = "uploads.taken-over";

/**
 * Uploads that continue after a lost connection or a restart, and at any gateway.
 *
 * Clients take an offset that equals the size for success. So an upload reports one byte less until its file is recorded: if the gateway is
 * killed or the object store fails in between, the client sends the last byte again, and that request records the file.
 */
export class ResumableUploads {
  readonly #storage: Storage;
  readonly #uploads: Uploads;
  readonly #now: () => number;
  readonly #gateways: Gateways;
  readonly #partial: UploadBytes;
  /** By the ID of the upload. */
  readonly #summaries = new LRUCache<string, ContentSummary>({ max: KEPT_SUMMARIES });
  /** Changes, by `uploadKey`. */
  readonly #changes: Queue;
  /** Interrupts the latest request of an upload at this gateway, by `uploadKey`. */
  readonly #receiving = new Map<string, AbortController>();

  /** @param now returns Unix milliseconds */
  constructor(storage: Storage, uploads: Uploads, now: () => number, gateways = ALONE) {
    this.#storage = storage;
    this.#uploads = uploads;
    this.#now = now;
    this.#gateways = gateways;
    this.#partial = storage.files.uploads;
    this.#changes = gateways.queue("uploads");
    gateways.subscribe(TAKEN_OVER, (key: string) => this.#interrupt(key));
  }

  /**
   * Begins an upload.
   *
   * @param also returns further statements of the same transaction
   * @throws GatewayError FILE_TOO_LARGE, QUOTA_EXCEEDED
   */
  async create(call: Call, size: number, metadata: UploadMetadata, also: (upload: ResumableUpload) => Statement[]) {
    const { tenantId, userId } = call.membership;
    const { name, mimeType, fingerprint, purpose } = metadata;
    const max = purpose === "import" ? LIMITS.importUploadBytes : LIMITS.uploadBytes;
    if (size > max) throw new GatewayError("FILE_TOO_LARGE", `The file "${name}" exceeds the maximum size of ${max} bytes.`);
    const commit = await this.#uploads.quota.admit(tenantId, size);
    const now = this.#now();
    const row: UploadRow = {
      ...{ id: randomUUID(), name, mime_type: mimeType, size, fingerprint, metadata: metadata.header, purpose, created_by: userId },
      ...{ created_at: now, expires_at: now + LIMITS.resumableUploadTime, is_finished: size === 0 ? 1 : 0 },
    };
    const columns = Object.keys(row);
    const sql = `INSERT INTO uploads (${columns.join(", ")}) VALUES (${columns.map(() => "?").join(", ")})`;
    const upload = present(row, 0);
    const statements = [{ sql, params: Object.values(row) }, ...also(upload)];
    if (size > 0) await commit(statements);
    else {
      // No request follows for an empty file.
      await this.#change(tenantId, row.id, async (empty) => {
        await this.#partial.append(empty, Readable.from([]));
        await this.#finish(call, row, empty, statements);
      });
    }
    return upload;
  }

  /** Returns an upload of the caller, and its `Upload-Metadata`. @throws GatewayError NOT_FOUND */
  async read(call: Call, uploadId: string): Promise<{ upload: ResumableUpload; metadata: string }> {
    // The length comes first: the file is removed once the row says that the upload is finished.
    const length = await this.#partial.lengthOf({ tenantId: call.membership.tenantId, id: uploadId });
    const row = await this.#find(call, uploadId);
    return { upload: present(row, length), metadata: row.metadata };
  }

  /**
   * Returns unfinished uploads, newest first.
   *
   * @param ofAll whether to return those of all users, and not only those of the caller
   * @param before `number` of the last upload of the previous page
   */
  async list(call: Call, ofAll: boolean, before: number, limit: number): Promise<{ number: number; upload: ResumableUpload }[]> {
    const found = await this.#own(call, ["is_finished = 0 AND number < ?", before], limit, ofAll);
    const lengthOf = (id: string) => this.#partial.lengthOf({ tenantId: call.membership.tenantId, id });
    return Promise.all(found.map(async (row) => ({ number: row.number, upload: present(row, await lengthOf(row.id)) })));
  }

  /**
   * Appends bytes to an upload that `read` has found, and records the file after the last one. Interrupts an earlier request, whose
   * connection may be dead.
   *
   * @throws GatewayError NOT_FOUND, CONFLICT, FILE_TOO_LARGE, OBJECTS_UNAVAILABLE
   */
  append(call: Call, uploadId: string, offset: number, body: AsyncIterable<Uint8Array>): Promise<ResumableUpload> {
    const { tenantId } = call.membership;
    return this.#change(tenantId, uploadId, async (upload, interrupted) => {
      const row = await this.#find(call, uploadId);
      const length = await this.#partial.lengthOf(upload);
      const current = present(row, length).offset;
      if (offset !== current) throw new GatewayError("CONFLICT", `The upload is at offset ${current}, not ${offset}. Continue from there.`);
      const paused = () => new GatewayError("INVALID_MESSAGE", `The body must not pause for more than ${PAUSE_MS / 1000} s.`);
      const bytes = this.#renewing(tenantId, row, withIdleTimeout(body, PAUSE_MS, paused, interrupted));
      if (row.is_finished || length === row.size) await discard(bytes, row.size - offset, row.size);
      else await this.#store(upload, bytes, length, row.size);
      const received = await this.#partial.lengthOf(upload);
      if (row.is_finished || received < row.size) return present(row, received);
      await this.#finish(call, row, upload, [{ sql: "UPDATE uploads SET is_finished = 1 WHERE id = ?", params: [row.id] }]);
      return present({ ...row, is_finished: 1 }, received);
    });
  }

  /** Discards an upload of the caller or, with `file:manage`, of anybody. @throws GatewayError NOT_FOUND */
  async delete(call: Call, uploadId: string): Promise<void> {
    const { tenantId } = call.membership;
    const { id } = await this.#find(call, uploadId, call.membership.may("file:manage"));
    await this.#change(tenantId, id, async (upload) => {
      await this.#uploads.transact(tenantId, [{ sql: "DELETE FROM uploads WHERE id = ?", params: [id] }]);
      await this.#partial.remove(upload);
    });
  }

  /** Removes expired uploads, and bytes that belong to no unfinished upload. @param before see `UploadBytes.sweep` */
  async sweep(tenantId: string, before: number): Promise<void> {
    await this.#uploads.transact(tenantId, [{ sql: "DELETE FROM uploads WHERE expires_at <= ?", params: [this.#now()] }]);
    for (const id of await this.#partial.sweep(tenantId, before)) {
      const isUnfinished = async () => (await this.#query(tenantId, ["id = ? AND is_finished = 0", id], 1)).length > 0;
      // A request may take long, also at another gateway.
      if (this.#receiving.has(uploadKey(tenantId, id)) || (await isUnfinished())) continue;
      await this.#changes.run(uploadKey(tenantId, id), async () => {
        if (!(await isUnfinished())) await this.#partial.remove({ tenantId, id });
      });
    }
  }

  /** Passes bytes on, and renews the expiry of their upload, also in `row`, when the first ones arrive. */
  async *#renewing(tenantId: string, row: UploadRow, bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const expiresAt = this.#now() + LIMITS.resumableUploadTime;
    for await (const piece of bytes) {
      if (row.expires_at < expiresAt) {
        await this.#uploads.transact(tenantId, [{ sql: "UPDATE uploads SET expires_at = ? WHERE id = ?", params: [expiresAt, row.id] }]);
        row.expires_at = expiresAt;
      }
      yield piece;
    }
  }

  /** Stores bytes after those so far. @throws GatewayError FILE_TOO_LARGE if they exceed the size; none of them stays then */
  async #store(upload: UploadKey, bytes: AsyncIterable<Uint8Array>, length: number, size: number): Promise<void> {
    const summary = length === 0 ? new ContentSummary() : this.#summaryOf(upload, length);
    let room = size - length;
    async function* fitting(): AsyncGenerator<Uint8Array> {
      for await (const piece of bytes) {
        room -= piece.length;
        if (room < 0) return;
        summary?.add(piece);
        yield piece;
      }
    }
    // After a failure, it may cover bytes that are not stored.
    this.#summaries.delete(upload.id);
    await this.#partial.append(upload, fitting());
    if (room < 0) {
      await this.#partial.truncate(upload, length);
      throw uploadTooLong(size);
    }
    if (summary !== undefined) this.#summaries.set(upload.id, summary);
  }

  /** Returns the kept summary of an upload if it covers all of its bytes. */
  #summaryOf({ id }: UploadKey, length: number): ContentSummary | undefined {
    const summary = this.#summaries.get(id);
    return summary?.size === length ? summary : undefined;
  }

  /** Records the file of a complete upload. The bytes are removed only afterwards, so that a kill loses nothing. */
  async #finish({ actor }: Call, row: UploadRow, upload: UploadKey, also: Statement[]): Promise<void> {
    const { id, name, mime_type, size, purpose, created_by: createdBy } = row;
    const forImport = purpose === "import" && { privacy: "sessions" as const, expiresAt: this.#now() + LIMITS.unusedUploadTime };
    const privacy = purpose === "draft" ? "draft" : "none";
    const isKept = purpose === "keep" || purpose === "import";
    await this.#partial.withFile(upload, async (path) => {
      const facts = (this.#summaryOf(upload, size) ?? (await ContentSummary.ofFile(path))).facts(mime_type ?? undefined);
      const file: LocalFile = { id, name, createdBy, privacy, ...facts, ...forImport, path, isKept, quota: "reserved" };
      await this.#uploads.add(upload.tenantId, actor, [file], () => also);
    });
    this.#summaries.delete(id);
    await this.#partial.remove(upload);
  }

  /** Runs a change of an upload after interrupting the earlier ones. */
  async #change<T>(tenantId: string, uploadId: string, change: (upload: UploadKey, interrupted: AbortSignal) => Promise<T>): Promise<T> {
    const key = uploadKey(tenantId, uploadId);
    const latest = new AbortController();
    this.#interrupt(key);
    this.#receiving.set(key, latest);
    try {
      // A notification that arrived after the response would interrupt the next request.
      if (this.#gateways.isCluster) await this.#gateways.publish(TAKEN_OVER, key);
      return await this.#changes.run(key, () => change({ tenantId, id: uploadId }, latest.signal));
    } catch (error) {
      if (error instanceof GatewayError) throw error;
      // The connection was lost. Nobody receives the error.
      if ((error as NodeJS.ErrnoException).code === "ECONNRESET") throw new GatewayError("INVALID_MESSAGE", "The body was cut off.");
      throw toStorageError(error);
    } finally {
      if (this.#receiving.get(key) === latest) this.#receiving.delete(key);
    }
  }

  #interrupt(key: string): void {
    this.#receiving.get(key)?.abort(new GatewayError("CONFLICT", "A later request has taken over the upload."));
  }

  async #find(call: Call, uploadId: string, ofAll = false): Promise<UploadRow> {
    const [row] = await this.#own(call, ["id = ?", uploadId], 1, ofAll);
    if (row === undefined) throw new GatewayError("NOT_FOUND", "Upload not found. It may have expired; begin a new one.");
    return row;
  }

  #own({ membership: { tenantId, userId } }: Call, [condition, ...params]: Condition, limit: number, ofAll: boolean) {
    const sql = `(? OR created_by = ?) AND expires_at > ? AND ${condition}`;
    return this.#query(tenantId, [sql, Number(ofAll), userId, this.#now(), ...params], limit);
  }

  #query(tenantId: string, [condition, ...params]: Condition, limit: number) {
    const sql = `SELECT * FROM uploads WHERE ${condition} ORDER BY number DESC LIMIT ?`;
    return this.#storage.query<UploadRow & { number: number }>({ kind: "registry", tenantId }, sql, [...params, limit]);
  }
}

function uploadKey(tenantId: string, uploadId: string): string {
  return `${tenantId}/${uploadId}`;
}

/** Reads bytes that the gateway has already. @throws GatewayError FILE_TOO_LARGE if there are more than `max` */
async function discard(bytes: AsyncIterable<Uint8Array>, max: number, size: number): Promise<void> {
  let room = max;
  for await (const { length } of bytes) {
    room -= length;
    if (room < 0) throw uploadTooLong(size);
  }
}

/** @param length number of stored bytes */
function present(
  { id, name, size, fingerprint, created_by, created_at, expires_at, is_finished }: UploadRow,
  length: number,
): ResumableUpload {
  return {
    ...{ id, name, size, offset: is_finished ? size : Math.min(length, size - 1) },
    ...(fingerprint !== null && { fingerprint }),
    ...{ createdBy: created_by, createdAt: new Date(created_at).toISOString(), expiresAt: new Date(expires_at).toISOString() },
  };
}

/** Returns the error for bytes beyond the end of an upload. */
function uploadTooLong(size: number): GatewayError {
  return new GatewayError("FILE_TOO_LARGE", `The body goes beyond the ${size} bytes of Upload-Length. None of it was stored.`);
}
