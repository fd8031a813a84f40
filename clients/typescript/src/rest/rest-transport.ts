import { parseLossless } from "../generated/large-integers.ts";
import type { RequestProgress, TurnRequest, TurnResult } from "../generated/types.ts";
import { ConnectionLostError, RequestTimeoutError, UnexpectedAnswerError } from "../shared/errors.ts";
import { BAD_GATEWAY } from "../shared/foreign-response.ts";
import { randomId } from "../shared/random-id.ts";
import { type Backoff, backoff, FirstContact, resolveBackoff } from "../shared/reconnect.ts";
import { MAX_TIMER_MS, pause, timeLimit, untilAborted } from "../shared/time-limit.ts";
import type { TokenSource } from "../shared/token.ts";
import { unsentOf } from "../shared/unsent.ts";
import { fetchEndpoint, type HttpRequest, httpRequest, httpUrl, sizeOf } from "./http-request.ts";
import { type AttemptAnswer, readAnswer, readError } from "./http-response.ts";
import type { Answer, RequestOptions, RestCaller, RestPages, Route, WaitOptions, WorkEnds } from "./rest-caller.ts";
import { RestError } from "./rest-errors.ts";
import { askedDelay, firstAnswer, isBeingHandled, mayRetry, type RetryPolicy } from "./retries.ts";
import { endsWait, waitForWork } from "./wait-for-work.ts";
import { MIN_WAIT_MS, PREFER, preferredWaitMs, waitPreference } from "./waiting.ts";
import { WaitingCall } from "./waiting-call.ts";

export interface RestOptions {
  /** URL of the gateway, for example `https://gateway.example`. */
  readonly url: string;
  /** Bearer token, if the gateway requires one. A function is called for every request. */
  readonly token?: TokenSource;
  /**
   * Time limit for one attempt including the token function, and for the start of a stream, in ms. 30,000 by default. Uploads have more
   * time, depending on their size.
   */
  readonly requestTimeoutMs?: number;
  /**
   * Time in which response headers must arrive before a repeatable request is sent again on another connection, in ms. 5,000 by
   * default; `Infinity` disables it. The first attempt continues, and the first response wins.
   */
  readonly probeAfterMs?: number;
  /** Maximum number of retries of a request that may be repeated. 3 by default. */
  readonly maxRetries?: number;
  /**
   * Time for which `turns.run` and `wait` outlast a gateway that is unreachable, in ms. By default four times `requestTimeoutMs`, or 0 if
   * `maxRetries` is 0.
   */
  readonly patienceMs?: number;
  /**
   * Delays between attempts. From 250 to 30,000 ms by default. If a response requests a longer delay, or one beyond
   * `requestTimeoutMs`, the request fails without a retry.
   */
  readonly retry?: Partial<Backoff>;
  /** `fetch` implementation. The global one by default. */
  readonly fetch?: typeof globalThis.fetch;
  /** Parses the JSON that is received. By default, an integer that a number would change becomes a `BigInt` object. */
  readonly parseJson?: (text: string) => unknown;
  /** Called before a request is repeated or a stream is opened again. Without it, the client warns of lasting failures. */
  readonly onRetry?: (retry: Retry) => void;
  /** Called about every two seconds while a slow request, such as a commit, has not ended. That of a call takes its place. */
  readonly onProgress?: RequestOptions["onProgress"];
}

/** A failed attempt after which another one follows. */
export interface Retry {
  /** Method and path of the endpoint, for example `GET /api/v1/sessions/{sessionId}`. */
  readonly endpoint: string;
  readonly error: Error;
  /** Delay before the next attempt, in ms. */
  readonly retryInMs: number;
}

/** The token function did not return before a request was given up. */
export class NoTokenError extends Error {
  constructor() {
    super("The token function did not return.");
  }
}

/** Parameter with the `Idempotency-Key`, which makes a request safe to retry. */
const KEY = "idempotencyKey";

/** Input of `turns.run`. */
interface CallInput {
  readonly [KEY]: string;
  readonly [PREFER]?: string;
  readonly body?: TurnRequest;
}

/** Minimum upload speed assumed when waiting for a response, in characters per ms. */
const SLOWEST_UPLINK = 128;
const DEFAULT_RETRIES = 3;
/** Time after which a first request without a response causes a warning, in ms. */
const WARN_AFTER_MS = 5000;

/** Called when events are expected because of a request sent at `sentAt`; `sessionId` is null if any stream may be dead. */
export type Expectation = (sessionId: string | null, sentAt: number) => void;

/** Sends requests, and retries them where that is safe. */
export class RestTransport implements RestCaller {
  readonly firstContact: FirstContact;
  readonly delays: Backoff;
  readonly probeAfterMs: number;
  readonly timeoutMs: number;
  readonly onRetry: RestOptions["onRetry"];
  readonly parseJson: (text: string) => unknown;
  /** Callbacks of the open streams. */
  readonly streams = new Set<Expectation>();
  readonly #onProgress: RestOptions["onProgress"];
  readonly #base: string;
  readonly #token: TokenSource | undefined;
  readonly #maxRetries: number;
  readonly #patienceMs: number;
  readonly #fetch: typeof globalThis.fetch;
  /** Whether a request has succeeded. */
  #hasContact = false;

  /** @throws TypeError if `url`, `requestTimeoutMs` or `patienceMs` is invalid */
  constructor(options: RestOptions) {
    this.#base = httpUrl(options.url);
    this.#token = options.token || undefined;
    this.onRetry = options.onRetry;
    this.firstContact = new FirstContact(this.#base);
    this.firstContact.isQuiet = this.onRetry !== undefined;
    this.parseJson = options.parseJson ?? parseLossless;
    this.#onProgress = options.onProgress;
    this.timeoutMs = timeLimit("requestTimeoutMs", options.requestTimeoutMs ?? 30_000);
    this.probeAfterMs = options.probeAfterMs ?? 5000;
    this.#maxRetries = options.maxRetries ?? DEFAULT_RETRIES;
    this.#patienceMs = options.patienceMs ?? (this.#maxRetries > 0 ? 4 * this.timeoutMs : 0);
    if (!(this.#patienceMs >= 0)) throw new TypeError("patienceMs must be 0 or a positive number.");
    this.delays = resolveBackoff(options.retry);
    const given = options.fetch ?? globalThis.fetch;
    // Browsers require `fetch` to be called without another `this`.
    this.#fetch = (...parameters) => given(...parameters);
  }

  /** @throws RestError, UnexpectedAnswerError, ConnectionLostError, RequestTimeoutError, or the signal's reason */
  async request<Body>(route: Route, input: object, options: RequestOptions = {}): Promise<Answer<Body>> {
    const hasKey = route.headers?.[KEY] !== undefined;
    const keyed = hasKey ? { ...input, [KEY]: (input as { readonly [KEY]?: string })[KEY] ?? randomId() } : input;
    const retryPolicy = route.method === "GET" ? "read" : hasKey ? "keyed" : "never";
    if (route.headers?.[PREFER] !== undefined && !route.isSlow) return this.#called(route, keyed as CallInput, options);
    const waits = route.headers?.[PREFER] !== undefined && (input as { readonly [PREFER]?: string })[PREFER] === undefined;
    return waits ? this.#waited(route, keyed, options) : this.#retried(route, keyed, options, retryPolicy);
  }

  /** Repeats the request of `turns.run` until its turn has ended, unless the caller has set `Prefer`. */
  async #called<Body>(route: Route, input: CallInput, options: RequestOptions): Promise<Answer<Body>> {
    const call = new WaitingCall(input[KEY], input.body?.sessionId, this.#patienceMs, this.#hasContact);
    const waits = input[PREFER] === undefined;
    let first: Answer<Body> | undefined;
    for (;;) {
      const nextAt = performance.now() + MIN_WAIT_MS;
      // The first response comes at once, so that the session is known if the gateway becomes unreachable.
      const prefer = input[PREFER] ?? (first === undefined ? "wait=0" : waitPreference(this.timeoutMs, false));
      let retryInMs: number;
      try {
        const answer = await this.#retried<Body>(route, { ...input, [PREFER]: prefer }, options, "keyed", (error) => call.failed(error));
        first ??= answer;
        if (!waits || answer.status !== 202) return { ...answer, isReplayed: first.isReplayed };
        call.accepted((answer.body as TurnResult).sessionId);
        retryInMs = answer === first ? 0 : nextAt - performance.now();
      } catch (error) {
        if (!waits || !call.outlasts(error)) throw call.named(error);
        this.firstContact.warn((error as Error).message);
        retryInMs = Math.max(nextAt - performance.now(), askedDelay(error));
        this.onRetry?.({ endpoint: `${route.method} ${route.path}`, error: error as Error, retryInMs });
      }
      if (retryInMs > 0) await pause(retryInMs, options.signal);
    }
  }

  /** Repeats a slow request with `Prefer: wait` until its work has ended. */
  async #waited<Body>(route: Route, keyed: object, options: RequestOptions): Promise<Answer<Body>> {
    const onProgress = options.onProgress ?? this.#onProgress;
    const waiting = { ...keyed, [PREFER]: waitPreference(this.timeoutMs, onProgress !== undefined) };
    let isReplayed: boolean | undefined;
    let retriesUntil: number | undefined;
    const patience = () => (this.#maxRetries > 0 ? performance.now() + preferredWaitMs(waiting[PREFER]) + this.timeoutMs : 0);
    // The work may have begun before any response, unless nothing was sent.
    const onFailure = (error: unknown) => {
      if (unsentOf(error) === null) retriesUntil ??= patience();
    };
    for (;;) {
      let nextAt = performance.now() + MIN_WAIT_MS;
      try {
        const { isProgress, ...answer } = await this.#retried<Body>(route, waiting, options, "keyed", onFailure);
        isReplayed ??= answer.isReplayed;
        if (!isProgress) return { ...answer, isReplayed };
        retriesUntil = patience();
        onProgress?.(answer.body as RequestProgress);
      } catch (error) {
        // A rate limit does not stop work that has begun, and after a restart the next gateway does it.
        const isLimited = isReplayed !== undefined && error instanceof RestError && error.code === "RATE_LIMITED";
        if (!isLimited && !(performance.now() + askedDelay(error) < (retriesUntil ?? 0) && mayRetry(error, "keyed", false))) throw error;
        this.firstContact.warn((error as Error).message);
        nextAt += askedDelay(error);
      }
      await pause(Math.max(nextAt - performance.now(), 0), options.signal);
    }
  }

  async #retried<Body>(
    route: Route,
    input: object,
    options: RequestOptions,
    retryPolicy: RetryPolicy,
    onFailure?: (error: unknown) => void,
  ): Promise<AttemptAnswer<Body>> {
    const request = httpRequest(this.#base, route, input);
    /** The loss of an earlier attempt that may have taken effect. A later one that was not sent must not hide it. */
    let uncertain: ConnectionLostError | null = null;
    const deadline = performance.now() + this.timeoutMs;
    for (let attempt = 0; ; attempt++) {
      try {
        const sentAt = performance.now();
        const answer = (await this.#attempt(request, route, options, retryPolicy)) as Answer<Body>;
        this.#hasContact = true;
        const { sessionId } = input as { readonly sessionId?: string };
        // A change to a session causes events.
        if (route.method === "POST" && sessionId !== undefined) for (const expect of this.streams) expect(sessionId, sentAt);
        return answer;
      } catch (error) {
        onFailure?.(error);
        const asked = askedDelay(error);
        // The first attempt has arrived, and its response is worth more retries.
        const isPending = attempt > 0 && asked > 0 && isBeingHandled(error as Error) && performance.now() + asked < deadline;
        const isSpent = !(attempt < this.#maxRetries) || asked > Math.min(this.delays.maxDelayMs, this.timeoutMs);
        const isOver = (isSpent && !isPending) || options.signal?.aborted === true;
        const isUnsent = unsentOf(error) !== null;
        if (isOver || !mayRetry(error, retryPolicy, attempt > 0)) throw (isUnsent && uncertain) || error;
        if (error instanceof ConnectionLostError && !isUnsent && retryPolicy !== "read") uncertain = error;
        // The default retries end within two seconds, with an error.
        if (attempt >= DEFAULT_RETRIES && !isPending) this.firstContact.warn((error as Error).message);
        const retryInMs = isPending ? asked : Math.max(asked, backoff(attempt, this.delays, Math.random()));
        this.onRetry?.({ endpoint: `${route.method} ${route.path}`, error: error as Error, retryInMs });
        await pause(retryInMs, options.signal);
      }
    }
  }

  wait<Work>(route: Route, input: object, ends: WorkEnds, options: WaitOptions<Work> = {}): Promise<Answer<Work>> {
    const onRetry = (error: Error, retryInMs: number) => {
      this.onRetry?.({ endpoint: `${route.method} ${route.path}`, error, retryInMs });
      options.onRetry?.(error, retryInMs);
    };
    const read = () => this.request<Work>(route, input, options);
    // An address that has never responded may be wrong.
    const patienceMs = () => (this.#hasContact ? this.#patienceMs : 0);
    return waitForWork(read, (work) => endsWait(work, ends, options.untilFinal), { ...options, onRetry }, patienceMs);
  }

  pages<Page, Item>(route: Route, input: object, options?: RequestOptions): RestPages<Page, Item> {
    return new PageLoop<Page, Item>((cursor) => this.request<Page>(route, cursor === null ? input : { ...input, cursor }, options));
  }

  /**
   * Opens a stream without retries; its reader reconnects.
   *
   * @throws RestError, UnexpectedAnswerError, ConnectionLostError; after an abort NoTokenError or the signal's reason
   */
  async open(route: Route, input: object, accept: string, signal: AbortSignal): Promise<Response> {
    const request = httpRequest(this.#base, route, input);
    const response = await this.#send({ ...request, headers: { ...request.headers, accept } }, signal);
    if (!response.ok || !response.headers.get("content-type")?.startsWith(accept)) throw await readError(response);
    return response;
  }

  async #attempt(request: HttpRequest, route: Route, { signal }: RequestOptions, retryPolicy: RetryPolicy): Promise<Answer<unknown>> {
    // The time limit does not apply to reading a streamed body.
    const late = new AbortController();
    const timeoutMs =
      this.timeoutMs +
      preferredWaitMs(request.headers[PREFER]) +
      (route.takesFiles || route.takesBytes ? sizeOf(request) / SLOWEST_UPLINK : 0);
    const timer = setTimeout(() => late.abort(), Math.min(timeoutMs, MAX_TIMER_MS));
    try {
      const response = await this.#respond(
        request,
        signal === undefined ? late.signal : AbortSignal.any([signal, late.signal]),
        retryPolicy,
      );
      return await readAnswer(response, route, this.parseJson);
    } catch (error) {
      signal?.throwIfAborted();
      if (!late.signal.aborted) throw error;
      if (error instanceof NoTokenError) {
        throw RequestTimeoutError.after(`${request.method} ${route.path} timed out after ${Math.round(timeoutMs)} ms.`, error);
      }
      const effect = request.method === "GET" ? "" : " Whether it took effect is unknown.";
      const message = `${request.method} ${route.path} was not answered within ${Math.round(timeoutMs)} ms.${effect}`;
      throw new RequestTimeoutError(message, { cause: error });
    } finally {
      clearTimeout(timer);
    }
  }

  async #respond(request: HttpRequest, signal: AbortSignal, retryPolicy: RetryPolicy): Promise<Response> {
    if (retryPolicy === "never") return this.#send(request, signal);
    const sentAt = performance.now();
    const probeAfterMs = this.probeAfterMs + expectedMs(request);
    const { response, isLate } = await firstAnswer((either) => this.#send(request, either), { signal, probeAfterMs });
    // The first connection may be dead, and those of the streams as well.
    if (isLate) for (const expect of this.streams) expect(null, sentAt);
    return response;
  }

  async #send({ url, ...request }: HttpRequest, signal: AbortSignal): Promise<Response> {
    const headers = new Headers(request.headers);
    const token = await this.#tokenWithin(signal);
    if (token !== undefined) authorize(headers, token);
    // In a page or a web worker, this header would need a preflight request.
    if (globalThis.location === undefined) headers.set("user-agent", "diminuendo-typescript/0.5.0");
    const warnAfterMs = Math.min(WARN_AFTER_MS + expectedMs(request), MAX_TIMER_MS);
    const warning = setTimeout(() => this.firstContact.warn("Nothing was received."), warnAfterMs);
    try {
      const init = { ...request, headers, signal };
      const sent = fetchEndpoint(this.#fetch, { base: this.#base, url, init, hasCredentials: token !== undefined });
      // Not every `fetch` heeds the signal.
      const response = await untilAborted(sent, signal);
      this.firstContact.isQuiet ||= response.status < BAD_GATEWAY;
      return response;
    } catch (error) {
      if (signal.aborted || error instanceof UnexpectedAnswerError) throw error;
      const unsent = unsentOf(error);
      const message =
        unsent === null
          ? "The gateway cannot be reached, or the connection was lost. Whether the request took effect is unknown."
          : `The gateway cannot be reached. ${unsent.explanation}`;
      throw new ConnectionLostError(message, { cause: error });
    } finally {
      clearTimeout(warning);
    }
  }

  async #tokenWithin(signal: AbortSignal): Promise<string | undefined> {
    if (typeof this.#token !== "function") return this.#token;
    try {
      return await untilAborted(this.#token(), signal);
    } catch (error) {
      throw signal.aborted ? new NoTokenError() : error;
    }
  }
}

/** Returns the time that the upload and the preferred wait of a request may take. */
function expectedMs(request: Omit<HttpRequest, "url">): number {
  return preferredWaitMs(request.headers[PREFER]) + sizeOf(request) / SLOWEST_UPLINK;
}

/** @throws TypeError if a header cannot contain the token. The platform's own error would reveal the token. */
function authorize(headers: Headers, token: string): void {
  try {
    headers.set("authorization", `Bearer ${token}`);
  } catch {
    throw new TypeError("The token contains characters that are not allowed in an HTTP header.");
  }
}

/** Fields common to all pages. */
interface AnyPage<Item> {
  readonly items: readonly Item[];
  readonly nextCursor: string | null;
}

/** A paginated list: the first page when awaited, all items when iterated over. */
class PageLoop<Page, Item> implements RestPages<Page, Item> {
  readonly #load: (cursor: string | null) => Promise<Answer<Page>>;
  #first: Promise<Answer<Page>> | null = null;

  /** @param load loads the page at a cursor; null for the first one */
  constructor(load: (cursor: string | null) => Promise<Answer<Page>>) {
    this.#load = load;
  }

  // biome-ignore lint/suspicious/noThenProperty: the class is awaitable by design
  then<Kept = Answer<Page>, Failed = never>(
    onKept?: ((page: Answer<Page>) => Kept | PromiseLike<Kept>) | null,
    onFailed?: ((error: unknown) => Failed | PromiseLike<Failed>) | null,
  ): Promise<Kept | Failed> {
    this.#first ??= this.#load(null);
    return this.#first.then(onKept, onFailed);
  }

  async *[Symbol.asyncIterator](): AsyncIterator<Item> {
    let { body } = await this;
    for (;;) {
      const { items, nextCursor } = body as AnyPage<Item>;
      yield* items;
      if (nextCursor === null) return;
      ({ body } = await this.#load(nextCursor));
    }
  }
}
