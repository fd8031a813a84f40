import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { EmbeddingConfig } from "../../core/config/embedding.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Person } from "../../core/request/membership.ts";
import type { LazyThread } from "../../core/storage/lazy-thread.ts";
import { hiddenSubjects } from "./current-hits.ts";
import { EmbeddingModel } from "./embedding/embedding-model.ts";
import type { FindRequest, QueryCalls, QueryRequest, ResultPage } from "./index/calls.ts";
import type { Indexes } from "./index/indexes.ts";
import { Sources, type SourcesOptions } from "./sources.ts";
import { TenantIndexer, type TenantIndexerOptions } from "./tenant-indexer.ts";

export interface SearchServiceOptions extends Omit<SourcesOptions, "storage">, Pick<ModuleContext, "storage" | "gate"> {
  readonly embedding: EmbeddingConfig | null;
  readonly indexes: Indexes;
}

/** The response of an index. */
export interface Answer<Result> {
  /** Null if the index is not built yet. */
  readonly result: Result | null;
  readonly complete: boolean;
}

/** Maximum time that a search waits for the embedding model, in ms. */
const EMBEDDING_MS = 2000;
/** Time for which searches do without the model after it has failed, in ms. */
const EMBEDDING_PAUSE_MS = 10_000;

/** Keeps the search index of each tenant, and queries it. */
export class SearchService {
  readonly #options: SearchServiceOptions;
  readonly #indexing: TenantIndexerOptions;
  readonly #queries: LazyThread<QueryCalls>;
  readonly #indexers = new Map<string, TenantIndexer>();
  readonly #forget: readonly (() => void)[];
  #embedAgainAt = 0;
  #isClosed = false;

  constructor(options: SearchServiceOptions) {
    const { storage, gate, embedding, indexes, logger } = options;
    this.#options = options;
    this.#queries = indexes.reader;
    this.#indexing = {
      storage,
      indexes,
      sources: new Sources(options),
      model: embedding === null ? null : new EmbeddingModel(embedding),
      logger,
    };
    this.#forget = [
      storage.onEntries((tenantId, isOwn) => {
        if (isOwn && gate.isActive(tenantId)) this.#indexerOf(tenantId).schedule();
      }),
      // An import uses all cores, so the index follows when it pauses.
      storage.onNotification("journal.entry_added", ({ entryType }, { tenantId }) => {
        if (entryType === "session.imported") this.#indexers.get(tenantId)?.postpone();
      }),
    ];
    indexes.onAbandoned?.(async (tenantId) => {
      if (this.#isServed(tenantId)) await this.#indexerOf(tenantId).update();
    });
  }

  /** @param byMeaning whether to ask the embedding model, if there is one */
  async find(request: Omit<FindRequest, "meaning"> & Person, byMeaning: boolean): Promise<Answer<ResultPage>> {
    const meaning = byMeaning ? this.#meaningOf(request) : null;
    return this.#ask(request, async (filter) => this.#queries.call("find", { ...request, filter, meaning: await meaning }));
  }

  suggest(request: QueryRequest & Person): Promise<Answer<string[]>> {
    return this.#ask(request, (filter) => this.#queries.call("suggest", { ...request, filter }));
  }

  /** Continues indexing that a restart or a suspension has interrupted. Logs failures. */
  async resume(tenantId: string): Promise<void> {
    const { indexes, logger } = this.#options;
    try {
      const wasInterrupted = this.#isServed(tenantId) && (await indexes.wasInterrupted?.(tenantId));
      if (wasInterrupted && this.#isServed(tenantId)) this.#indexerOf(tenantId).schedule();
    } catch (error) {
      logger.warn({ tenantId, error }, "reading the state of the search index failed");
    }
  }

  async stop(tenantId: string): Promise<void> {
    await Promise.all([this.#indexers.get(tenantId)?.stop(), this.#queries.settled()]);
    this.#indexers.delete(tenantId);
  }

  /** Ends the indexing and the threads. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const forget of this.#forget) forget();
    this.#indexing.model?.close();
    await Promise.all([...this.#indexers.values()].map((indexer) => indexer.stop()));
    await Promise.all([this.#options.indexes.writer.close(), this.#queries.close()]);
  }

  async #ask<Result>(
    request: QueryRequest & Person,
    query: (filter: QueryRequest["filter"]) => Promise<Result | null>,
    mayRebuild = true,
  ): Promise<Answer<Result>> {
    const { gate, storage } = this.#options;
    const { tenantId, filter } = request;
    gate.check(tenantId);
    const indexer = this.#indexerOf(tenantId);
    // Both threads start at the same time.
    const [complete] = await Promise.all([indexer.catchUp(), this.#queries.isRunning ? null : this.#queries.call("ping", {})]);
    gate.check(tenantId);
    // An index that is behind may not know yet that a session has become private.
    const hidden = complete ? [] : await hiddenSubjects(storage, request);
    try {
      const result = await query({ ...filter, hidden });
      if (result !== null || !complete || !mayRebuild) return { result, complete: complete && result !== null };
      // The file was emptied.
      indexer.discard();
    } catch (error) {
      if (!(error instanceof StorageError) || error.failure !== "corrupt") throw error;
      if (!mayRebuild) return { result: null, complete: false };
      indexer.discard(error);
    }
    return this.#ask(request, query, false);
  }

  /** Returns the vector of a query; null if there is no model, or it fails. */
  async #meaningOf({ tenantId, text }: QueryRequest): Promise<FindRequest["meaning"]> {
    const { model, logger } = this.#indexing;
    if (model === null || performance.now() < this.#embedAgainAt) return null;
    try {
      return await model.embedQuery(text, AbortSignal.timeout(EMBEDDING_MS));
    } catch (error) {
      this.#embedAgainAt = performance.now() + EMBEDDING_PAUSE_MS;
      logger.warn({ tenantId, error }, "embedding a query failed");
      return null;
    }
  }

  #isServed(tenantId: string): boolean {
    return !this.#isClosed && this.#options.gate.isActive(tenantId);
  }

  #indexerOf(tenantId: string): TenantIndexer {
    const indexer = this.#indexers.get(tenantId) ?? new TenantIndexer(tenantId, this.#indexing);
    this.#indexers.set(tenantId, indexer);
    return indexer;
  }
}
