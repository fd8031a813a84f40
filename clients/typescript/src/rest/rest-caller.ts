import type { RequestProgress } from "../generated/types.ts";

/** Options of a request. */
export interface RequestOptions {
  /** Aborts the request. The work of a slow one, such as a commit, continues. */
  readonly signal?: AbortSignal;
  /** Called about every two seconds while a slow request, such as a commit, has not ended. */
  readonly onProgress?: (progress: RequestProgress) => void;
}

/** Options of a wait for long-running work. */
export interface WaitOptions<Work> {
  /** Ends the wait, but not the work. `AbortSignal.timeout` sets a time limit. */
  readonly signal?: AbortSignal;
  /** If true, the wait continues while the work needs a person. */
  readonly untilFinal?: boolean;
  /** Called with the result of each read that does not end the wait. A promise delays the next read. */
  readonly onUpdate?: (work: Work) => unknown;
  /** Called when a read has failed, and the wait continues. */
  readonly onRetry?: (error: Error, retryInMs: number) => void;
}

/** The states that end a wait. */
export interface WorkEnds {
  /** Property that has the state. */
  readonly property: string;
  readonly final: readonly string[];
  readonly needsPerson: readonly string[];
}

/** Files of an upload. */
export type RestFiles = Blob | readonly Blob[] | FormData;

/** A response of the gateway. */
export interface Answer<Body> {
  readonly body: Body;
  readonly status: number;
  /** Version of the resource, for `ifMatch`; null if it has none. */
  readonly etag: string | null;
  /** ID of the request in the gateway's log. */
  readonly requestId: string | null;
  /** Whether this is the stored response to an earlier request with the same `Idempotency-Key`. */
  readonly isReplayed: boolean;
}

/** A paginated list. Await it to get the first page, or iterate over it to get all items. The first request is sent only then. */
export interface RestPages<Page, Item> extends PromiseLike<Answer<Page>>, AsyncIterable<Item> {}

/** An endpoint. */
export interface Route {
  readonly method: string;
  readonly path: string;
  /** Format of the response body. */
  readonly body: "json" | "bytes" | "none";
  /** Whether the request body is a form with files. */
  readonly takesFiles?: boolean;
  /** Media type of a request body that consists of bytes. */
  readonly takesBytes?: string;
  /** Whether it responds with its progress until its work has ended. */
  readonly isSlow?: boolean;
  /** Query parameters. */
  readonly query?: readonly string[];
  /** Header names by parameter. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Statuses of the responses that have this body; only 200 by default. */
  readonly statuses?: readonly number[];
}

/** Sends requests. */
export interface RestCaller {
  request<Body>(route: Route, input: object, options?: RequestOptions): Promise<Answer<Body>>;
  wait<Work>(route: Route, input: object, ends: WorkEnds, options?: WaitOptions<Work>): Promise<Answer<Work>>;
  pages<Page, Item>(route: Route, input: object, options?: RequestOptions): RestPages<Page, Item>;
}
