import type { SearchFacets, SearchHit } from "../../../../generated/gateway/types.ts";
import type { Document, DocumentFilter } from "./document.ts";

/** The input of a step of indexing. */
export interface StepRequest {
  readonly tenantId: string;
  /** Current documents of the sources that the last step has asked for. */
  readonly loaded: readonly (readonly [source: string, documents: readonly Document[]])[];
  /** Sessions whose committed events were applied after the last step has asked for it. */
  readonly applied: readonly string[];
  /** Kinds of sources that cannot be loaded at present, for example `files`. */
  readonly unavailable: readonly string[];
  /** The last entry of the journal to read. Later ones wait for the next batch, so that the steps of a busy tenant end. */
  readonly upTo: number;
  /** Whether a search waits. Otherwise the sessions of other gateways are left to them. */
  readonly isAwaited: boolean;
}

/** The outcome of a step of indexing. */
export interface StepResult {
  /** The last entry of the journal that was read. */
  readonly sequence: number;
  /** Whether another step has work to do. */
  readonly hasMore: boolean;
  /** Whether no source is pending. Copies in progress and unavailable sources stay pending without being work. */
  readonly isSettled: boolean;
  /** Whether a pending source is unavailable or left to another gateway, or the disk is too full to add documents. */
  readonly isBlocked: boolean;
  /** Sources that the next step needs the documents of. */
  readonly wanted: string[];
  /** Sessions whose databases lack committed events. */
  readonly behind: string[];
}

/** A text for the embedding model. */
export interface EmbeddedText {
  readonly id: number;
  readonly text: string;
}

/** Calls to the thread that writes indexes. */
export interface IndexCalls {
  /** The result is null while another gateway writes the index. */
  step: { request: StepRequest; result: StepResult | null };
  /** Removes a damaged index. */
  discard: { request: { tenantId: string }; result: null };
  /** Stores vectors, and returns the next texts that have none. A vector is null if the model has rejected its text. */
  embed: {
    request: { tenantId: string; model: string; vectors: readonly (readonly [id: number, vector: readonly number[] | null])[] };
    result: EmbeddedText[];
  };
}

/** A query of a caller. */
export interface QueryRequest {
  readonly tenantId: string;
  readonly text: string;
  readonly filter: DocumentFilter;
  readonly limit: number;
}

/** The vector of a query. */
export interface Meaning {
  readonly model: string;
  readonly vector: readonly number[];
  /** Cosine below which a text of a large index counts as unrelated. */
  readonly minSimilarity: number;
}

/** The results on some pages of a search. */
export interface ReturnedResults {
  readonly keys: readonly string[];
  /** Time of the newest match of the search, in Unix milliseconds. */
  readonly newest: number;
}

/** A search for a page of results. */
export interface FindRequest extends QueryRequest {
  readonly offset: number;
  /** Results of the earlier pages. They are omitted, and so is everything that was created after the first page. */
  readonly earlier?: ReturnedResults;
  /** Meaning of the query; null to search only by words. */
  readonly meaning: Meaning | null;
  readonly relax?: boolean;
}

/** A page of results. */
export interface ResultPage {
  readonly items: SearchHit[];
  readonly total: number;
  readonly truncated: boolean;
  readonly facets: SearchFacets;
  readonly relaxedQuery?: string;
  /** The results of this page, if another follows. */
  readonly next?: ReturnedResults;
}

/** Calls to the thread that reads indexes. A result is null if the tenant has no index. */
export interface QueryCalls {
  ping: { request: Record<string, never>; result: null };
  find: { request: FindRequest; result: ResultPage | null };
  suggest: { request: QueryRequest; result: string[] | null };
}
