import { Backoff } from "../../../packages/async/backoff.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import type { EmbeddingModel } from "./embedding/embedding-model.ts";
import type { IndexCalls, StepRequest, StepResult } from "./index/calls.ts";
import type { Document } from "./index/document.ts";
import type { Indexes, IndexState } from "./index/indexes.ts";
import type { Sources } from "./sources.ts";

export interface TenantIndexerOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly indexes: Indexes;
  readonly sources: Pick<Sources, "load">;
  /** Null if none is configured. */
  readonly model: EmbeddingModel | null;
}

/** Delay between a change and its indexing, in ms. It collects the changes of a busy tenant; a search does not wait for it. */
const DELAY_MS = 2000;
/** Delay before something that has failed is tried again, in ms. */
const RETRY_MS = 30_000;
/** Maximum time that a search waits for the index, in ms. */
const TIMEOUT_MS = 1000;
/** Time after which a step loads no further source, in ms, so that messages are indexed between slow documents. */
const LOADING_MS = 500;
/** Delays before an index that another gateway writes is tried again. */
const BUSY = { firstMs: 20, maxMs: 1000 };

/** Decides when the index of a tenant is updated, and supplies what the index thread cannot read by itself. */
export class TenantIndexer {
  readonly #tenantId: string;
  readonly #options: TenantIndexerOptions;
  readonly #indexing = new CoalescedTask(() => this.#logged("updating the search index failed", () => this.#index()));
  readonly #embedding = new CoalescedTask(() => this.#logged("embedding texts failed", () => this.#embed()));
  readonly #stopped = new AbortController();
  /** Kinds of sources that have failed, and `model`, with the time of the next attempt. */
  readonly #failed = new Map<string, number>();
  #timer: { handle: NodeJS.Timeout; dueAt: number } | null = null;
  /** Result of the last step that left no work. */
  #reached: StepResult | null = null;
  #isDamaged = false;
  /** The last entry of the journal that is due. */
  #newest = 0;
  /** Whether a search waits for the next run. */
  #isAwaited = false;

  constructor(tenantId: string, options: TenantIndexerOptions) {
    this.#tenantId = tenantId;
    this.#options = options;
  }

  /** Updates the index soon, if the tenant has one or is large. */
  schedule(delayMs = DELAY_MS): void {
    const dueAt = performance.now() + delayMs;
    if (this.#isStopped || (this.#timer !== null && this.#timer.dueAt <= dueAt)) return;
    clearTimeout(this.#timer?.handle);
    const run = () => {
      this.#timer = null;
      void this.update();
    };
    this.#timer = { handle: setTimeout(run, delayMs).unref(), dueAt };
  }

  /** Restarts the delay of an update that is scheduled. */
  postpone(): void {
    if (this.#timer === null) return;
    clearTimeout(this.#timer.handle);
    this.#timer = null;
    this.schedule();
  }

  /** Updates the index now, if the tenant has one or is large. Logs failures. */
  update(): Promise<void> {
    return this.#logged("updating the search index failed", async () => {
      const { exists, isLarge } = await this.#state();
      if (exists || isLarge) await this.#indexing.run();
    });
  }

  /** Updates the index for a search. Waits only briefly. Returns whether it has everything that was committed before the call. */
  async catchUp(): Promise<boolean> {
    await this.#options.storage.applyWal({ tenantId: this.#tenantId });
    const { newest, isCurrent } = await this.#state();
    // The model may be new, or the gateway that was embedding may have ended.
    if (isCurrent && this.#reached === null && this.#options.model !== null) this.schedule(0);
    if (!this.#isDamaged && (isCurrent || this.#isSettledAt(newest))) return true;
    this.#isAwaited = true;
    // A run that has lasted long is a rebuild, which no search should wait for.
    const timeoutMs = TIMEOUT_MS - this.#indexing.elapsedMs;
    await waitAtMost(this.#indexing.run(), timeoutMs);
    return this.#reached !== null && !this.#reached.isBlocked && this.#reached.sequence >= newest;
  }

  /** Replaces a damaged index with the next update. */
  discard(error?: unknown): void {
    this.#options.logger.warn({ tenantId: this.#tenantId, error }, "rebuilding the search index");
    this.#isDamaged = true;
    this.#reached = null;
  }

  /** Ends all work. Afterwards no file of the tenant is open. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    clearTimeout(this.#timer?.handle);
    await Promise.all([this.#indexing.settled(), this.#embedding.settled()]);
  }

  get #isStopped(): boolean {
    return this.#stopped.signal.aborted;
  }

  #isSettledAt(sequence: number): boolean {
    return this.#reached?.isSettled === true && this.#reached.sequence === sequence;
  }

  async #state(): Promise<IndexState> {
    const state = await this.#options.indexes.state(this.#tenantId);
    this.#newest = Math.max(this.#newest, state.newest);
    // The index was removed, or another gateway is rebuilding it.
    if (!state.exists || (state.isCurrent === false && this.#isSettledAt(state.newest))) this.#reached = null;
    return state;
  }

  async #index(): Promise<void> {
    const isAwaited = this.#isAwaited;
    this.#isAwaited = false;
    try {
      await this.#runSteps(isAwaited);
    } catch (error) {
      if (!(error instanceof StorageError) || error.failure !== "corrupt") throw error;
      this.discard(error);
      await this.#runSteps(isAwaited);
    }
    if (this.#reached?.isBlocked === true) this.schedule(RETRY_MS);
    if (this.#options.model !== null) void this.#embedding.run();
  }

  /** Runs steps until no work is left. */
  async #runSteps(isAwaited: boolean): Promise<void> {
    const { indexes } = this.#options;
    const tenantId = this.#tenantId;
    let input: Pick<StepRequest, "loaded" | "applied"> = { loaded: [], applied: [] };
    const backoff = new Backoff(BUSY);
    if (this.#reached !== null && !this.#isStopped) await indexes.applyTurns?.(tenantId, this.#reached.sequence);
    while (!this.#isStopped) {
      if (this.#isDamaged) {
        await indexes.writer.call("discard", { tenantId });
        [this.#isDamaged, this.#reached] = [false, null];
      }
      const unavailable = [...this.#failed.keys()].filter((kind) => this.#hasFailed(kind));
      const result = await indexes.writer.call("step", { tenantId, ...input, unavailable, upTo: this.#newest, isAwaited });
      if (this.#isDamaged || this.#isStopped) continue;
      if (result === null) {
        await backoff.wait();
        continue;
      }
      if (result.hasMore) {
        input = { loaded: await this.#load(result.wanted), applied: await this.#apply(result.behind) };
        continue;
      }
      const isNewlySettled = result.isSettled && !this.#isSettledAt(result.sequence);
      this.#reached = result;
      if (isNewlySettled) await indexes.markSettled?.(tenantId, result.sequence);
      return;
    }
  }

  async #load(wanted: readonly string[]): Promise<StepRequest["loaded"]> {
    const loaded: [string, Document[]][] = [];
    const deadline = performance.now() + LOADING_MS;
    for (const source of wanted) {
      if (loaded.length > 0 && performance.now() > deadline) break;
      const [kind = ""] = source.split("/");
      if (this.#isStopped || this.#hasFailed(kind)) continue;
      try {
        loaded.push([source, await this.#options.sources.load(this.#tenantId, source)]);
      } catch (error) {
        this.#failed.set(kind, performance.now() + RETRY_MS);
        this.#options.logger.warn({ tenantId: this.#tenantId, error }, "loading resources for the search index failed");
      }
    }
    return loaded;
  }

  async #apply(sessionIds: readonly string[]): Promise<readonly string[]> {
    const { storage, logger } = this.#options;
    for (const sessionId of sessionIds) {
      if (this.#isStopped) break;
      await storage.applyWal({ sessionId }).catch((error: unknown) => {
        // The session is intact, and must not be left out of the index.
        if (error instanceof StorageError && ["away", "full"].includes(error.failure)) throw error;
        logger.warn({ tenantId: this.#tenantId, sessionId, error }, "applying the write-ahead log failed");
      });
    }
    return sessionIds;
  }

  /** Gives vectors to the documents that have none. Runs beside the indexing, so that a slow model does not delay the words. */
  async #embed(): Promise<void> {
    const { indexes, model, logger } = this.#options;
    if (model === null || this.#isStopped) return;
    if (this.#hasFailed("model")) return this.schedule(RETRY_MS);
    let vectors: IndexCalls["embed"]["request"]["vectors"] = [];
    while (!this.#isStopped) {
      const texts = await indexes.writer.call("embed", { tenantId: this.#tenantId, model: model.name, vectors });
      if (texts.length === 0) return;
      const inputs = texts.map(({ text }) => text);
      const embedded = await model.embedTexts(inputs, this.#stopped.signal).catch((error: unknown) => {
        this.#failed.set("model", performance.now() + RETRY_MS);
        throw error;
      });
      const count = embedded.filter((vector) => vector === null).length;
      if (count > 0) logger.info({ tenantId: this.#tenantId, count }, "embedding model rejected texts");
      vectors = texts.map(({ id }, at) => [id, embedded[at] ?? null]);
    }
  }

  #hasFailed(name: string): boolean {
    return (this.#failed.get(name) ?? 0) > performance.now();
  }

  /** Runs work in the background. After a failure, it is tried again later. */
  async #logged(message: string, work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (this.#isStopped) return;
      this.#options.logger.warn({ tenantId: this.#tenantId, error }, message);
      this.schedule(RETRY_MS);
    }
  }
}
