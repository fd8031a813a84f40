import { CircuitState, ConsecutiveBreaker, circuitBreaker, handleWhen } from "cockatiel";
import { HostNotPermittedError } from "../../../core/security/restricted-fetch.ts";
import type { ModelEndpoint } from "../model-request.ts";
import { fetchWithin } from "../providers/fetch-within.ts";

/** Number of failures in a row after which an endpoint counts as unavailable. */
const FAILURES = 5;
/** Time for which no requests are sent to an unavailable endpoint, in ms. */
const PAUSE_MS = 10_000;
const SERVER_ERROR = 500;

/** The endpoint has not sent anything for some time. */
export class SilenceError extends Error {
  override readonly name = "SilenceError";
  readonly silenceMs: number;

  constructor(silenceMs: number) {
    super(`The endpoint was silent for ${silenceMs} ms.`);
    this.silenceMs = silenceMs;
  }
}

/** The endpoint redirects to another address, which must not receive the key. */
export class RedirectError extends Error {
  override readonly name = "RedirectError";
}

/** The endpoint rejects the content of a request, with a status that usually reports its own failure. The message is the endpoint's. */
export class RejectionError extends Error {
  override readonly name = "RejectionError";
}

/** Decides whether a response means that the endpoint is unavailable. Must not consume its body. May throw a `RejectionError`. */
type OutageTest = (response: Response) => boolean | Promise<boolean>;

interface Outcome {
  readonly response: Response;
  readonly isOutage: boolean;
}

/**
 * Sends requests to the endpoints of models. After several failures in a row, requests to an endpoint fail at once for some
 * time.
 */
export class EndpointFetch {
  readonly #breakers = new Map<string, ReturnType<typeof circuitBreaker>>();
  readonly #onChange: () => void;

  /** @param onChange called when `unavailable` has changed */
  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** Base URLs of the endpoints whose last requests have failed. */
  get unavailable(): string[] {
    return [...this.#breakers].flatMap(([url, { state }]) => (state === CircuitState.Closed ? [] : [url]));
  }

  /** Returns a function like `fetch` for an endpoint. @param networks see `ModelEndpoint.networks` */
  of(url: string, timeoutMs: number, isOutage: OutageTest = isServerError, networks?: ModelEndpoint["networks"]): typeof fetch {
    // Failures of a tenant's agent must not pause those of the operator.
    const breaker = this.#breakerOf(networks === undefined ? url : `tenant ${url}`);
    return async (input, init) => (await breaker.execute(() => send(fetchWithin(networks), input, init, timeoutMs, isOutage))).response;
  }

  #breakerOf(url: string): ReturnType<typeof circuitBreaker> {
    let breaker = this.#breakers.get(url);
    if (breaker === undefined) {
      const isFailure = handleWhen((error) => !isExpected(error)).orWhenResult((outcome) => (outcome as Outcome).isOutage);
      breaker = circuitBreaker(isFailure, { halfOpenAfter: PAUSE_MS, breaker: new ConsecutiveBreaker(FAILURES) });
      breaker.onStateChange(this.#onChange);
      this.#breakers.set(url, breaker);
    }
    return breaker;
  }
}

/** Whether an error says nothing about the endpoint's availability. */
function isExpected(error: unknown): boolean {
  if (error instanceof HostNotPermittedError) return true;
  return error instanceof RedirectError || error instanceof RejectionError || (error instanceof Error && error.name === "AbortError");
}

/** Whether a response has a status of 500 or above. */
export function isServerError({ status }: Response): boolean {
  return status >= SERVER_ERROR;
}

async function send(
  request: typeof fetch,
  input: Parameters<typeof fetch>[0],
  init: RequestInit | undefined,
  timeoutMs: number,
  isOutage: OutageTest,
): Promise<Outcome> {
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(new SilenceError(timeoutMs)), timeoutMs);
  try {
    const signal = AbortSignal.any([late.signal, ...(init?.signal ? [init.signal] : [])]);
    const response = await request(input, { ...init, redirect: "manual", signal });
    if (response.status < 300 || response.status >= 400) return { response, isOutage: await isOutage(response) };
    await response.body?.cancel();
    throw new RedirectError("The endpoint redirects to another address.");
  } finally {
    clearTimeout(timer);
  }
}
