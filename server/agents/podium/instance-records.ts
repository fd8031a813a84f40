import { hash } from "node:crypto";
import { join } from "node:path";
import { Backoff } from "../../../packages/async/backoff.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { ON_DISK, type SmallFiles } from "../../core/util/small-files.ts";
import type { PodiumClient } from "./podium-client.ts";

/** An instance that the gateway has started. */
interface InstanceRecord {
  readonly instanceId: string;
  readonly sessionId: string;
  /** Whether the session no longer needs the instance. */
  readonly isReleased: boolean;
}

export interface InstanceRecordsOptions {
  /** Folder with a file for each instance. */
  readonly folder: string;
  readonly hasSession: (sessionId: string) => Promise<boolean> | boolean;
  readonly client: Pick<PodiumClient, "deleteInstance">;
  /** First delay before a failed deletion is repeated, in ms. */
  readonly retryMs?: number;
}

/** Delays before a failed deletion is repeated. */
const BACKOFF = { firstMs: 5_000, maxMs: 600_000 };

/**
 * Remembers the instances that the gateway has started, and deletes those that no session needs: now, when Podium is available again, or
 * after the next start of the gateway.
 */
export class InstanceRecords {
  #options: InstanceRecordsOptions;
  #files = ON_DISK;
  #isShared = false;
  readonly #records = new Map<string, InstanceRecord>();
  #loading: Promise<void> | undefined;
  #deleting: Promise<void> = Promise.resolve();
  #timer: NodeJS.Timeout | undefined;
  readonly #backoff: Backoff;
  #isClosed = false;

  constructor(options: InstanceRecordsOptions) {
    this.#options = options;
    this.#backoff = new Backoff({ ...BACKOFF, firstMs: options.retryMs ?? BACKOFF.firstMs });
  }

  /** Shares the records with the other gateways of a cluster. Call it first. */
  share(files: SmallFiles, options?: Pick<InstanceRecordsOptions, "folder" | "hasSession">): void {
    this.#options = { ...this.#options, ...options };
    this.#files = files;
    this.#isShared = true;
  }

  /** Deletes the instances that an earlier process has left. Call it again when another gateway is gone. */
  async open(): Promise<void> {
    await (this.#isShared ? this.#read(new Set()) : this.#load());
    for (const record of [...this.#records.values()]) {
      // Not written: other gateways may find the same record at the same time.
      if (!(await this.#options.hasSession(record.sessionId)) && this.#records.has(record.instanceId))
        this.#records.set(record.instanceId, { ...record, isReleased: true });
    }
    this.#deleteReleased();
  }

  /**
   * Deletes the instances of a session before it gets a new one: they may still work for a gateway that has lost the session. No-op if the
   * folder is not shared.
   *
   * @throws AgentError if Podium does not confirm it
   */
  async deleteFormer(sessionId: string): Promise<void> {
    if (!this.#isShared) return;
    await this.#load();
    for (const { instanceId } of this.#of(sessionId)) {
      await this.#options.client.deleteInstance(instanceId);
      await this.#forget(instanceId);
    }
  }

  /** Records a new instance. Releases the earlier ones of its session. */
  async add(sessionId: string, instanceId: string): Promise<void> {
    await this.#load();
    await this.#write({ instanceId, sessionId, isReleased: false });
    for (const { instanceId: other } of this.#of(sessionId)) if (other !== instanceId) await this.release(other);
  }

  /** Deletes an instance, if necessary later. Resolves when that is certain. */
  async release(instanceId: string): Promise<void> {
    await this.#load();
    const record = this.#records.get(instanceId);
    if (record === undefined || record.isReleased) return;
    await this.#write({ ...record, isReleased: true });
    this.#deleteReleased();
  }

  /** Releases the instances of a session. */
  async releaseSession(sessionId: string): Promise<void> {
    await this.#load();
    for (const { instanceId } of this.#of(sessionId)) await this.release(instanceId);
  }

  /** Waits for requests that are being sent. The next process sends the others. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    await this.#deleting;
  }

  #of(sessionId: string): InstanceRecord[] {
    return [...this.#records.values()].filter((record) => record.sessionId === sessionId);
  }

  #load(): Promise<void> {
    if (this.#isShared) return this.#read(new Set([...this.#records.keys()].map((instanceId) => this.#fileOf(instanceId))));
    this.#loading ??= this.#read(new Set());
    return this.#loading;
  }

  /** Reads the files except for known ones, and drops the records that another gateway has removed. */
  async #read(known: ReadonlySet<string>): Promise<void> {
    const { folder } = this.#options;
    const before = [...this.#records.keys()];
    const names = await this.#files.list(folder);
    const files = new Set(names.filter((name) => name.endsWith(".json")).map((name) => join(folder, name)));
    for (const instanceId of before) if (!files.has(this.#fileOf(instanceId))) this.#records.delete(instanceId);
    for (const file of files) {
      if (known.has(file)) continue;
      const record = parsedRecord((await this.#files.read(file)) ?? "") as InstanceRecord | null;
      // A release is final, also if this file was read before it.
      if (record !== null && !this.#records.get(record.instanceId)?.isReleased) this.#records.set(record.instanceId, record);
    }
  }

  async #forget(instanceId: string): Promise<void> {
    await this.#files.remove(this.#fileOf(instanceId));
    this.#records.delete(instanceId);
  }

  async #write(record: InstanceRecord): Promise<void> {
    await this.#files.write(this.#fileOf(record.instanceId), JSON.stringify(record));
    this.#records.set(record.instanceId, record);
  }

  #deleteReleased(): void {
    this.#deleting = this.#deleting.then(async () => {
      let isComplete = true;
      for (const { instanceId, isReleased } of [...this.#records.values()]) {
        if (!isReleased || this.#isClosed) continue;
        try {
          await this.#options.client.deleteInstance(instanceId);
          await this.#forget(instanceId);
        } catch {
          // `/ready` shows that Podium is not available.
          isComplete = false;
        }
      }
      if (isComplete) this.#backoff.reset();
      else this.#retryLater();
    });
  }

  #retryLater(): void {
    if (this.#isClosed) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#deleteReleased(), this.#backoff.next()).unref();
  }

  /** Podium chooses the IDs, so they are not safe file names. */
  #fileOf(instanceId: string): string {
    return join(this.#options.folder, `${hash("sha256", instanceId).slice(0, 32)}.json`);
  }
}
