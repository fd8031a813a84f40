import { randomUUID } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import {
  AbortMultipartUploadCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  type _Object as ListedObject,
  ListMultipartUploadsCommand,
  ListObjectsV2Command,
  ListPartsCommand,
  type MultipartUpload,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { Upload } from "@aws-sdk/lib-storage";
import { outgoingAgent } from "../../../../packages/network/agents.ts";
import { hasProxy } from "../../../../packages/network/variables.ts";
import type { BucketConfig } from "../../../core/config/objects.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { isHash } from "../../../core/storage/data-folder/content-hash.ts";
import type { ObjectStore, ReadOptions, StoredObject } from "../../../core/storage/file-store/object-store.ts";
import { withIdleTimeout } from "../../../core/util/streams.ts";
import { notDeleted } from "./not-deleted.ts";

/** Size of the parts of large objects, in bytes. S3 accepts 10,000 parts. */
const PART_BYTES = 16 * 1024 * 1024;
/** Number of parts of an object that are sent, and kept in memory, at the same time. */
const PARALLEL_PARTS = 2;
const PARALLEL_REMOVALS = 8;
const CONNECT_MS = 3000;
/** Suggested delay before a request is retried, in ms. */
const RETRY_MS = 2000;

export interface S3StoreOptions extends Pick<ModuleContext, "logger"> {
  readonly bucket: BucketConfig;
  /** Longest time for which the store may be silent, in ms. */
  readonly timeoutMs?: number;
  /** Folder of the objects, below that of each tenant. Default: `objects`. */
  readonly folder?: string;
}

/** Objects in a bucket. Their keys are the paths that they have below `tenants/` on the disk, so that any tool can copy between both. */
export class S3Store implements ObjectStore {
  readonly #options: S3StoreOptions;
  readonly #client: S3Client;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #logger: Logger;
  readonly #timeoutMs: number;

  constructor(options: S3StoreOptions, client?: S3Client) {
    const { bucket, logger, timeoutMs = 20_000 } = options;
    const { name, prefix, endpoint, addressing, region, credentials } = bucket;
    this.#options = options;
    this.#bucket = name;
    this.#prefix = prefix;
    this.#logger = logger;
    this.#timeoutMs = timeoutMs;
    // Each download holds a connection for as long as its client reads, so a limit would let slow clients block all others.
    const agent = { keepAlive: true, maxSockets: Number.POSITIVE_INFINITY };
    this.#client =
      client ??
      new S3Client({
        region,
        ...(endpoint === null ? {} : { endpoint }),
        forcePathStyle: addressing === "path",
        ...(credentials === null ? {} : { credentials }),
        // Many compatible stores reject the checksums that the SDK adds by default.
        requestChecksumCalculation: "WHEN_REQUIRED",
        responseChecksumValidation: "WHEN_REQUIRED",
        requestHandler: {
          connectionTimeout: CONNECT_MS,
          socketTimeout: timeoutMs,
          httpAgent: outgoingAgent("http", agent),
          httpsAgent: outgoingAgent("https", agent),
        },
        // Proxies often reject it, and `outgoingAgent` cannot redirect such a request.
        ...(hasProxy(process.env) && { expectContinueHeader: false }),
      });
  }

  /** Makes each request of this store, and of those of `in`, wait for a check, and fail with it. */
  requireBeforeUse(check: () => Promise<void>): void {
    this.#client.middlewareStack.add((next) => (request) => check().then(() => next(request)), { step: "initialize" });
  }

  /** Returns the objects of another folder. They share the connections of this store. */
  in(folder: string): S3Store {
    return new S3Store({ ...this.#options, folder }, this.#client);
  }

  async put(tenantId: string, hash: string, path: string): Promise<void> {
    const Body = createReadStream(path, { highWaterMark: 1024 * 1024 });
    const params = { ...this.#place(tenantId, hash), Body };
    try {
      await this.#ask(tenantId, new Upload({ client: this.#client, params, partSize: PART_BYTES, queueSize: PARALLEL_PARTS }).done());
    } finally {
      Body.destroy();
    }
  }

  async open(tenantId: string, hash: string, { range, signal }: ReadOptions = {}): Promise<AsyncIterable<Uint8Array> | null> {
    const get = new GetObjectCommand({ ...this.#place(tenantId, hash), ...(range && { Range: `bytes=${range.first}-${range.last}` }) });
    const found = await this.#ask(tenantId, this.#client.send(get).catch(nullIf("NoSuchKey")));
    if (found === null) return null;
    const body = found.Body as Readable & { socket?: { setTimeout(ms: number): void } };
    // A slow reader makes the connection silent, too. From here on, only the time that the reader waits is limited.
    body.socket?.setTimeout(0);
    // A reader receives the error from its iterator.
    body.on("error", () => undefined);
    if (signal?.aborted) body.destroy();
    signal?.addEventListener("abort", () => body.destroy(), { once: true });
    return this.#read(tenantId, body, signal);
  }

  async copyTo(tenantId: string, hash: string, path: string): Promise<boolean> {
    const content = await this.open(tenantId, hash);
    if (content !== null) await pipeline(content, createWriteStream(path, { flags: "wx" }));
    return content !== null;
  }

  async remove(tenantId: string, hash: string): Promise<void> {
    await this.#ask(tenantId, this.#delete(this.#place(tenantId, hash).Key));
  }

  async *list(tenantId: string): AsyncGenerator<StoredObject> {
    for await (const { Key = "", LastModified = new Date() } of this.#below(tenantId, this.#folder(tenantId))) {
      const hash = Key.slice(Key.lastIndexOf("/") + 1);
      if (isHash(hash)) yield { hash, storedAt: LastModified.getTime() };
    }
  }

  removeUnfinished(tenantId: string, before: number): Promise<void> {
    return this.#abortBelow(tenantId, this.#folder(tenantId), before);
  }

  /** Removes the keys and unfinished writes in all folders of a tenant. */
  async removeTenant(tenantId: string): Promise<void> {
    const prefix = `${this.#prefix}${tenantId}/`;
    await this.#abortBelow(tenantId, prefix, Number.POSITIVE_INFINITY);
    const objects = this.#below(tenantId, prefix);
    const remove = async () => {
      for await (const { Key } of objects) await this.#ask(tenantId, this.#delete(Key));
    };
    await Promise.all(Array.from({ length: PARALLEL_REMOVALS }, remove));
    // Some stores list empty folders.
    for await (const { Key } of this.#below(tenantId, prefix)) if (!Key?.endsWith("/")) throw notDeleted();
  }

  async check(): Promise<void> {
    await this.#ask("", this.probe());
  }

  /** Like `check`, but rejects with the error of the service, which only operators may see. */
  async probe(): Promise<void> {
    await this.#listFirst();
  }

  /** Whether no key has the prefix of the bucket. */
  async isEmpty(): Promise<boolean> {
    return (await this.#ask("", this.#listFirst())).length === 0;
  }

  /** Writes, reads and deletes an object. Rejects with the error of the service, which only operators may see. */
  async probeWrites(): Promise<void> {
    const content = randomUUID();
    // No tenant can have this name.
    const place = { Bucket: this.#bucket, Key: `${this.#prefix}.doctor/${content}` };
    const read = async (): Promise<string | undefined> =>
      (await this.#client.send(new GetObjectCommand(place)).catch(nullIf("NoSuchKey")))?.Body?.transformToString();
    await this.#client.send(new PutObjectCommand({ ...place, Body: content }));
    const stored = await read().finally(() => this.#delete(place.Key));
    if (stored !== content) throw new Error("An object that was written cannot be read back.");
    if ((await read()) !== undefined) throw new Error("An object that was deleted still exists.");
  }

  close(): void {
    this.#client.destroy();
  }

  async #listFirst(): Promise<ListedObject[]> {
    return (await this.#client.send(new ListObjectsV2Command({ Bucket: this.#bucket, Prefix: this.#prefix, MaxKeys: 1 }))).Contents ?? [];
  }

  /** Deletes an object if it exists. Google Cloud Storage reports a missing one as an error, unlike Amazon S3. */
  async #delete(Key: string | undefined): Promise<void> {
    await this.#client.send(new DeleteObjectCommand({ Bucket: this.#bucket, Key })).catch(nullIf("NoSuchKey"));
  }

  async *#below(tenantId: string, Prefix: string): AsyncGenerator<ListedObject> {
    let ContinuationToken: string | undefined;
    do {
      const page = await this.#ask(
        tenantId,
        this.#client.send(new ListObjectsV2Command({ Bucket: this.#bucket, Prefix, ContinuationToken })),
      );
      yield* page.Contents ?? [];
      ContinuationToken = page.NextContinuationToken;
    } while (ContinuationToken);
  }

  async #abortBelow(tenantId: string, Prefix: string, before: number): Promise<void> {
    const Bucket = this.#bucket;
    let after = {};
    for (;;) {
      const list = new ListMultipartUploadsCommand({ Bucket, Prefix, ...after });
      const page = await this.#ask(tenantId, this.#client.send(list).catch(nullIf("NoSuchUpload")));
      for (const upload of page?.Uploads ?? []) {
        if ((await this.#startOf(tenantId, upload)).getTime() >= before) continue;
        const { Key, UploadId } = upload;
        const abort = new AbortMultipartUploadCommand({ Bucket, Key, UploadId });
        await this.#ask(tenantId, this.#client.send(abort).catch(nullIf("NoSuchUpload")));
      }
      if (!page?.IsTruncated) return;
      after = { KeyMarker: page.NextKeyMarker, UploadIdMarker: page.NextUploadIdMarker };
    }
  }

  /** Returns when an upload began, or the present if that is unknown. SeaweedFS reports only the times of parts. */
  async #startOf(tenantId: string, { Key, UploadId, Initiated }: MultipartUpload): Promise<Date> {
    if (Initiated !== undefined) return Initiated;
    const list = new ListPartsCommand({ Bucket: this.#bucket, Key, UploadId, MaxParts: 1 });
    const found = await this.#ask(tenantId, this.#client.send(list).catch(nullIf("NoSuchUpload")).catch(nullIf("AccessDenied")));
    return found?.Parts?.[0]?.LastModified ?? new Date();
  }

  async *#read(tenantId: string, body: Readable, signal: AbortSignal | undefined): AsyncGenerator<Uint8Array> {
    try {
      yield* withIdleTimeout<Uint8Array>(body, this.#timeoutMs, () => new Error("The store has stopped sending."));
    } catch (error) {
      signal?.throwIfAborted();
      throw this.#unavailable(tenantId, error);
    } finally {
      body.destroy();
    }
  }

  #ask<T>(tenantId: string, request: Promise<T>): Promise<T> {
    return request.catch((error: unknown) => {
      throw this.#unavailable(tenantId, error);
    });
  }

  #unavailable(tenantId: string, cause: unknown): GatewayError {
    this.#logger.warn({ tenantId, error: cause }, "object store request failed");
    return new GatewayError("OBJECTS_UNAVAILABLE", "The store of files is unavailable. Retry later.", { retryAfterMs: RETRY_MS });
  }

  #folder(tenantId: string): string {
    return `${this.#prefix}${tenantId}/${this.#options.folder ?? "objects"}/`;
  }

  #place(tenantId: string, hash: string): { Bucket: string; Key: string } {
    return { Bucket: this.#bucket, Key: `${this.#folder(tenantId)}${hash.slice(0, 2)}/${hash}` };
  }
}

/** Returns a handler that turns one error of S3 into null. */
function nullIf(name: string): (error: Error) => null {
  return (error) => {
    if (error.name !== name) throw error;
    return null;
  };
}
