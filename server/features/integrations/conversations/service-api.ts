import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { HostNotPermittedError, restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { RateError } from "./channel.ts";

/** Response of a service to a request. */
export interface ServiceResponse {
  readonly status: number;
  readonly headers: Headers;
  /** Undefined if the body is not JSON. */
  readonly body: unknown;
}

export interface ServiceApiOptions {
  readonly fetch: typeof fetch;
  /** Ends all requests that wait. */
  readonly signal: AbortSignal;
  /** Returns how long to wait before any further request, in ms, because the service has rejected one; null if it has not. */
  readonly waitOf: (response: ServiceResponse) => number | null;
}

/** Longest wait that a service can ask for, in ms. */
const MAX_WAIT_MS = 60 * 60_000;
const DOWNLOAD_TIMEOUT_MS = 30_000;

/** Sends JSON to the API of a service, and waits as long as the service asks for if there are too many requests. */
export class ServiceApi {
  readonly #options: ServiceApiOptions;
  #freeAt = 0;

  constructor(options: ServiceApiOptions) {
    this.#options = options;
  }

  /**
   * Sends a request, again after each rejection because of its rate. Other failures are not repeated: the service may have acted.
   *
   * @param timeoutMs longest time to wait for the rate
   * @throws RateError in place of waiting longer; Error if there is no response
   */
  async post(url: string, headers: Readonly<Record<string, string>>, body: unknown, timeoutMs = Infinity): Promise<ServiceResponse> {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      try {
        return await this.#postNow(url, headers, body);
      } catch (error) {
        if (!(error instanceof RateError) || performance.now() + error.waitMs > deadline) throw error;
        await delay(error.waitMs, undefined, { signal: this.#options.signal });
      }
    }
  }

  async #postNow(url: string, headers: Readonly<Record<string, string>>, body: unknown): Promise<ServiceResponse> {
    const { signal, waitOf } = this.#options;
    const restMs = this.#freeAt - performance.now();
    if (restMs > 0) throw new RateError(restMs);
    const content = typeof body === "string" ? body : JSON.stringify(body);
    const response = await this.#options.fetch(url, { method: "POST", headers, body: content, signal });
    const answer = { status: response.status, headers: response.headers, body: parsedJson(await response.text()) };
    const askedMs = waitOf(answer);
    if (askedMs === null) return answer;
    const waitMs = Math.min(askedMs, MAX_WAIT_MS);
    this.#freeAt = performance.now() + waitMs;
    throw new RateError(waitMs);
  }
}

/** Returns a `fetch` for attached files. @param networks private networks in which the service may be */
export function fileFetch(networks: readonly string[]): typeof fetch {
  return restrictedFetch(networks, undefined, { timeoutMs: DOWNLOAD_TIMEOUT_MS, maxBytes: LIMITS.fileBytes });
}

/** Returns the wait that a response with status 429 asks for, in ms; null for other responses. */
export function retryAfterOf({ status, headers }: Pick<ServiceResponse, "status" | "headers">): number | null {
  if (status !== 429) return null;
  const seconds = Number(headers.get("retry-after") ?? "1");
  return Number.isFinite(seconds) ? Math.max(seconds, 0.1) * 1000 : 1000;
}

/**
 * Returns the error for the check of a connection that got no response from its service.
 *
 * @param ownUrl the URL in the settings. Without one, an unknown host is a fault of the network, which may pass.
 */
export function unansweredCheck(service: string, ownUrl: string | undefined, error: unknown): GatewayError {
  if (error instanceof HostNotPermittedError && (error.isPrivate || ownUrl !== undefined)) {
    const message = `The address of ${service} is forbidden: ${error.message} The operator can permit the network with INTEGRATION_NETWORKS.`;
    return invalidField("/url", "must be a public address, or one in INTEGRATION_NETWORKS", message);
  }
  const isSlow = !(error instanceof Error) || error instanceof RateError || ["TimeoutError", "AbortError"].includes(error.name);
  const message = isSlow ? `${service} does not answer. Retry later.` : `${service} cannot be reached: ${safeMessage(error.message)}`;
  return new GatewayError("INTEGRATION_UNAVAILABLE", message);
}
