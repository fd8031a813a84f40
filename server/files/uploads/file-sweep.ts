import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { type Condition, deletion, type FileRow, isPresent, purge } from "./file-rows.ts";
import type { ResumableUploads } from "./resumable-uploads.ts";
import type { Uploads, UploadsOptions } from "./uploads.ts";

/** Age from which content without a file is removed, in ms. A killed gateway may have left it. */
const ORPHANED_MS = 24 * 60 * 60 * 1000;
/** Condition for files that are deleted unless a prompt uses them, such as drafts. */
const UNUSED = "used_at IS NULL";
/** Number of files that one transaction changes. */
const BATCH = 500;

export interface FileSweepOptions extends Pick<UploadsOptions, "logger" | "now">, Pick<ModuleContext, "storage" | "gate"> {
  readonly uploads: Uploads;
  readonly resumable: ResumableUploads;
}

/** Removes files, uploads and content whose time is over. */
export class FileSweep {
  readonly #options: FileSweepOptions;
  readonly #closed = new AbortController();
  /** Sweeps by tenant. */
  readonly #running = new SerialQueue();

  constructor(options: FileSweepOptions) {
    this.#options = options;
  }

  /** Sweeps tenants one after the other. Logs failures. */
  async sweepAll(tenantIds: readonly string[]): Promise<void> {
    const { logger, uploads } = this.#options;
    const warn = (tenantId?: string) => (error: unknown) => {
      if (!this.#closed.signal.aborted) logger.warn({ tenantId, error }, "removing deleted files failed");
    };
    for (const tenantId of tenantIds) await this.sweep(tenantId).catch(warn(tenantId));
    await uploads.objects.sweepPurged().catch(warn());
  }

  /** Deletes drafts that no prompt has used for long. Removes expired uploads and files, and content without a file. */
  sweep(tenantId: string): Promise<void> {
    const { storage, uploads, resumable } = this.#options;
    return this.#running.run(tenantId, async () => {
      const now = this.#options.now();
      const unused: Condition = [`${UNUSED} AND deleted_at IS NULL AND created_at < ?`, now - LIMITS.unusedUploadTime];
      for await (const batch of this.#batches(tenantId, unused)) {
        const statements = batch.flatMap((row) => deletion(BY_GATEWAY, row, now, UNUSED));
        await uploads.transact(tenantId, statements);
      }
      const [present, ...params] = isPresent(now);
      const over: Condition = [`NOT (${present})`, ...params];
      for await (const batch of this.#batches(tenantId, over)) {
        const statements = batch.flatMap((row) => purge(BY_GATEWAY, row, now, over));
        for (const { hash } of batch) await uploads.objects.note(tenantId, hash);
        await uploads.transact(tenantId, statements);
        for (const { hash } of batch) if (this.#mayRun(tenantId)) await uploads.objects.release(tenantId, hash);
      }
      if (!this.#mayRun(tenantId)) return;
      await resumable.sweep(tenantId, now - ORPHANED_MS);
      const used = await storage.query<{ hash: string }>({ kind: "registry", tenantId }, "SELECT hash FROM objects", []);
      await uploads.objects.sweep(tenantId, new Set(used.map(({ hash }) => hash)), now - ORPHANED_MS, this.#closed.signal);
    });
  }

  /** Resolves when the running sweep of a tenant has ended. */
  settled(tenantId: string): Promise<void> {
    return this.#running.run(tenantId, async () => undefined);
  }

  /** Ends running sweeps at their next step. */
  close(): void {
    this.#closed.abort();
  }

  /** Yields rows until none meets the condition. The caller has to change them so that they no longer do. */
  async *#batches(tenantId: string, condition: Condition): AsyncGenerator<FileRow[]> {
    while (this.#mayRun(tenantId)) {
      const batch = await this.#options.uploads.rows(tenantId, condition, BATCH);
      if (batch.length === 0) return;
      yield batch;
    }
  }

  #mayRun(tenantId: string): boolean {
    return !this.#closed.signal.aborted && this.#options.gate.isActive(tenantId);
  }
}
