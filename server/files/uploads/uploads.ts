import { randomUUID } from "node:crypto";
import { open, rm } from "node:fs/promises";
import type { FileUsage, UploadedFile } from "../../../generated/gateway/types.ts";
import { isConditionFailure, toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { BucketConfig } from "../../core/config/objects.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { TenantGate } from "../../core/platform/tenant-gate.ts";
import { cleanFileName } from "../../core/request/file-name.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { withTemporaryPath } from "../../core/storage/data-folder/temporary-path.ts";
import type { ByteRange } from "../../core/storage/file-store/object-store.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { ALONE, type Gateways } from "../../core/util/gateways.ts";
import { type ContentFacts, ContentSummary } from "./content-summary.ts";
import { type FileReader, PRIVACY, type Privacy } from "./file-privacy.ts";
import * as rows from "./file-rows.ts";
import { Objects } from "./objects/objects.ts";
import { Quota } from "./quota.ts";

/** Properties of a new file that do not follow from its content. Times are Unix milliseconds. */
export interface NewFile {
  readonly name: string;
  readonly createdBy: string;
  /** Declared media type. The content takes precedence. */
  readonly mimeType?: string;
  /** A new UUID by default. */
  readonly id?: string;
  /** Now by default. */
  readonly createdAt?: number;
  /** Time from which the file no longer exists. By default it stays until it is deleted. */
  readonly expiresAt?: number;
  /** Content because of which only its creator sees the file. Default: none. */
  readonly privacy?: Privacy;
}

/** A new file whose content is in a local file. */
export interface LocalFile extends Omit<NewFile, "mimeType">, ContentFacts {
  readonly path: string;
  /** Whether the file counts as used, so that a private session does not hide it. */
  readonly isKept: boolean;
  /** Whether the file counts against the quota, or does so already as an unfinished upload. */
  readonly quota: "counted" | "reserved" | "exempt";
}

export interface UploadsOptions extends Pick<ModuleContext, "storage" | "logger" | "now"> {
  /** Bucket for the content. By default it is in the data folder. */
  bucket?: BucketConfig | null;
  gate?: TenantGate;
  gateways?: Gateways;
  /** Returns the quota of a tenant in bytes. */
  quotaOf: (tenantId: string) => Promise<number>;
}

/**
 * Uploaded files of all tenants. Their names are in the registry of the tenant, their content is in the object store by its hash. Content is
 * shared only within a tenant: otherwise an upload would reveal which files others have.
 */
export class Uploads {
  readonly objects: Objects;
  readonly quota: Quota;
  readonly #storage: Storage;
  readonly #now: () => number;

  constructor({ storage, bucket = null, gate = new TenantGate(), gateways = ALONE, quotaOf, logger, now }: UploadsOptions) {
    this.#storage = storage;
    this.#now = now;
    this.quota = new Quota(storage, now, quotaOf);
    const isUsed = async (tenantId: string, hash: string) => (await this.rows(tenantId, ["hash = ?", hash], 1)).length > 0;
    this.objects = new Objects({ layout: storage.layout, bucket, files: storage.files, gate, gateways, isUsed, logger, now });
  }

  /**
   * Stores local files, all or none. The caller removes the local files afterwards.
   *
   * @param also returns further statements of the same transaction
   * @throws GatewayError QUOTA_EXCEEDED, OBJECTS_UNAVAILABLE
   */
  async add(tenantId: string, actor: Actor, local: readonly LocalFile[], also: (files: UploadedFile[]) => Statement[]) {
    const counted = local.filter(({ quota }) => quota === "counted");
    const bytes = counted.reduce((sum, { size }) => sum + size, 0);
    const commit = counted.length > 0 ? await this.quota.admit(tenantId, bytes) : (all: Statement[]) => this.transact(tenantId, all);
    return this.objects.add(tenantId, local, async () => {
      const added = local.map((file) => newRow(file, this.#now()));
      const files = added.map(rows.toUploadedFile);
      await commit([...added.flatMap((row) => rows.insertion(actor, row)), ...also(files)]);
      return files;
    });
  }

  /**
   * Stores content of any size that the gateway has produced or imported. A file that expires does not count against the quota. If a file
   * has the given ID already, stores nothing and returns that file, so that a job can be repeated.
   *
   * @param content a stream, or a local file, which is removed once it is stored
   * @throws GatewayError QUOTA_EXCEEDED, OBJECTS_UNAVAILABLE
   */
  async store(
    tenantId: string,
    actor: Actor,
    content: AsyncIterable<Uint8Array> | { readonly path: string },
    file: NewFile,
    also: (file: UploadedFile) => Statement[] = () => [],
  ): Promise<UploadedFile> {
    const [existing] = file.id === undefined ? [] : await this.rows(tenantId, hasId(file.id), 1);
    const add = async (path: string, summary: ContentSummary) => {
      const quota = file.expiresAt === undefined ? "counted" : "exempt";
      const local = { ...file, ...summary.facts(file.mimeType), name: cleanFileName(file.name), path, isKept: true, quota } as const;
      const [added] = await this.add(tenantId, actor, [local], (files) => files.flatMap((one) => also(one)));
      return added as UploadedFile;
    };
    if (Symbol.asyncIterator in content) {
      if (existing !== undefined) return rows.toUploadedFile(existing);
      return withTemporaryPath(this.#storage.layout, async (path) => add(path, await writeFile(path, content)));
    }
    const stored = existing ? rows.toUploadedFile(existing) : await add(content.path, await ContentSummary.ofFile(content.path));
    await rm(content.path, { force: true });
    return stored;
  }

  /** Returns a file; null if it does not exist or was deleted. @param reader hides the private files that they may not read */
  async find(tenantId: string, fileId: string, reader?: FileReader): Promise<UploadedFile | null> {
    const row = await this.row(tenantId, fileId, reader && rows.isVisibleTo(reader));
    return row?.deleted_at === null ? rows.toUploadedFile(row) : null;
  }

  /** Returns the row of a file that exists or can be restored. @param which further condition */
  async row(tenantId: string, fileId: string, which: rows.Condition = ["TRUE"]): Promise<rows.FileRow | null> {
    const [row = null] = await this.rows(tenantId, rows.allOf(hasId(fileId), rows.isPresent(this.#now()), which), 1);
    return row;
  }

  /** Returns a file for a prompt; null if it does not exist, was deleted or is hidden from the user. From then on it is kept until it is deleted. */
  async use(tenantId: string, fileId: string, use: rows.FileUse): Promise<UploadedFile | null> {
    const row = await this.row(tenantId, fileId, rows.isVisibleTo({ userId: use.userId, upTo: "none" }));
    if (row?.deleted_at !== null) return null;
    await this.transact(tenantId, rows.recordUse(row, use, this.#now()));
    return rows.toUploadedFile(row);
  }

  /**
   * Returns files, newest first.
   *
   * @param before `number` of the last file of the previous page
   * @param which files that are neither deleted nor private by default
   */
  async list(
    tenantId: string,
    before: number,
    limit: number,
    which = rows.allOf(["deleted_at IS NULL"], rows.isVisibleTo(null)),
  ): Promise<{ number: number; file: UploadedFile }[]> {
    const found = await this.rows(tenantId, rows.allOf(["number < ?", before], rows.isPresent(this.#now()), which), limit);
    return found.map((row) => ({ number: row.number, file: rows.toUploadedFile(row) }));
  }

  usage(tenantId: string): Promise<Required<FileUsage>> {
    return this.quota.usage(tenantId);
  }

  /** Deletes a file. It can be restored for some days. Returns false if it was deleted in the meantime. */
  async delete(tenantId: string, actor: Actor, row: rows.FileRow): Promise<boolean> {
    const [changes] = await this.#storage.transact({ kind: "registry", tenantId }, rows.deletion(actor, row, this.#now()));
    return changes === 1;
  }

  /** Removes a file permanently, and its content unless another file has it. Returns false if it was removed in the meantime. */
  async purge(tenantId: string, actor: Actor, row: rows.FileRow): Promise<boolean> {
    await this.objects.note(tenantId, row.hash);
    const changes = await this.#storage.transact({ kind: "registry", tenantId }, rows.purge(actor, row, this.#now()));
    await this.objects.release(tenantId, row.hash);
    return changes.includes(1);
  }

  /**
   * Restores a file if it is deleted. Returns its new row.
   *
   * @param also returns further statements of the same transaction
   * @throws GatewayError FILE_NOT_FOUND if it was removed in the meantime
   */
  async restore(tenantId: string, actor: Actor, row: rows.FileRow, also: (row: rows.FileRow) => Statement[]): Promise<rows.FileRow> {
    if (row.deleted_at === null) return row;
    const now = Math.max(this.#now(), row.created_at + 1);
    const restored = { ...row, deleted_at: null, used_at: row.used_at || now };
    await this.transact(tenantId, [...rows.restoration(actor, row, now), ...also(restored)]).catch((error: unknown) => {
      throw isConditionFailure(error) ? fileNotFound() : error;
    });
    return restored;
  }

  /** Reads the content of a file, or a part of it. Opens it only when it is read. @throws GatewayError OBJECTS_UNAVAILABLE */
  async *read(tenantId: string, { hash }: Pick<UploadedFile, "hash">, range?: ByteRange): AsyncGenerator<Uint8Array> {
    yield* await this.objects.open(tenantId, hash, { range });
  }

  /** Calls a function with the path of a local file that has the content of a file. The function must not change it. */
  withLocalFile<T>(tenantId: string, { hash }: Pick<UploadedFile, "hash">, use: (path: string) => Promise<T>): Promise<T> {
    return this.objects.withLocalFile(tenantId, hash, use);
  }

  /** Removes the content of all files of a tenant, and returns the number of objects. Needs no registry, and can be repeated. */
  async removeTenant(tenantId: string): Promise<number> {
    await rm(this.#storage.layout.uploads(tenantId), { recursive: true, force: true });
    return this.objects.removeAll(tenantId);
  }

  /** Removes what an earlier process was receiving. Call it before the first upload. */
  async removeIncoming(): Promise<void> {
    await rm(this.#storage.layout.incoming, { recursive: true, force: true });
  }

  /** Returns rows in any state, newest first. */
  rows(tenantId: string, [condition, ...params]: rows.Condition, limit: number): Promise<rows.FileRow[]> {
    // @reads sessions, deleted_private_sessions: files are filtered in the query that pages through them.
    const sql = `SELECT * FROM files WHERE ${condition} ORDER BY number DESC LIMIT ?`;
    return this.#storage.query<rows.FileRow>({ kind: "registry", tenantId }, sql, [...params, limit]);
  }

  /** Runs statements in the registry of a tenant. */
  async transact(tenantId: string, statements: readonly Statement[]): Promise<void> {
    await this.#storage.transact({ kind: "registry", tenantId }, statements);
  }
}

export function fileNotFound(): GatewayError {
  return new GatewayError("FILE_NOT_FOUND", "File not found.");
}

function hasId(fileId: string): rows.Condition {
  return ["id = ?", fileId.toLowerCase()];
}

function newRow(file: LocalFile, now: number): rows.NewFileRow {
  const { id = randomUUID(), name, mimeType, size, hash, createdBy, createdAt = now, expiresAt = null } = file;
  return {
    id: id.toLowerCase(),
    name,
    mime_type: mimeType,
    size,
    hash,
    created_by: createdBy,
    created_at: createdAt,
    used_at: file.isKept ? createdAt : file.privacy === "draft" ? null : rows.NOT_USED,
    deleted_at: null,
    expires_at: expiresAt,
    is_private: PRIVACY[file.privacy ?? "none"],
    is_counted: file.quota === "exempt" ? 0 : 1,
  };
}

/** Writes a stream to a new file. Errors of the stream pass unchanged. */
async function writeFile(path: string, content: AsyncIterable<Uint8Array>): Promise<ContentSummary> {
  const summary = new ContentSummary();
  const file = await open(path, "wx");
  try {
    for await (const piece of content) await summary.write(file, piece).catch((error: unknown) => Promise.reject(toStorageError(error)));
  } finally {
    await file.close();
  }
  return summary;
}
