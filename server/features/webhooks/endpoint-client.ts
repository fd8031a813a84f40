import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { untilAborted } from "../../../packages/async/timeout.ts";
import type { OpenRequest } from "../../../packages/network/fetch.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { HostNotPermittedError } from "../../core/security/restricted-fetch.ts";
import { retryTime } from "../../core/util/http-headers.ts";

/** Time in which an endpoint has to respond, in ms. */
export const RESPONSE_MS = 15_000;
/** Time for which the body of a response is read, in ms. */
const BODY_MS = 1000;
/** Maximum length of the stored first part of a body, in code units. */
const BODY_LENGTH = 1000;
/** Bytes after which reading ends: the longest encoding of `BODY_LENGTH`. */
const BODY_BYTES = 4 * BODY_LENGTH;

/** Result of a request to an endpoint. Times are in Unix milliseconds. */
export interface EndpointResponse {
  readonly at: number;
  readonly durationMs: number;
  /** Null if the endpoint has not answered. */
  readonly status: number | null;
  /** Description of the failure; null if the endpoint has accepted the request. */
  readonly error: string | null;
  /** First part of the body. */
  readonly response: string;
  /** Earliest time for another request, as the endpoint asks for it; null if it does not. */
  readonly retryAt: number | null;
}

export interface EndpointClientOptions extends Pick<ModuleContext, "now"> {
  /** Opens requests to permitted addresses only, and does not follow redirects. */
  readonly open: OpenRequest;
  /** `RESPONSE_MS` by default. */
  readonly answerMs?: number;
}

/** Sends requests to the endpoints of webhooks. */
export class EndpointClient {
  readonly #options: EndpointClientOptions;

  constructor(options: EndpointClientOptions) {
    this.#options = options;
  }

  /**
   * Sends a POST request. An endpoint that fails is a result, not an error.
   *
   * @param signal aborts the request
   * @throws the reason of the signal
   */
  async post(url: string, headers: Readonly<Record<string, string>>, body: string, signal: AbortSignal): Promise<EndpointResponse> {
    const { now, answerMs = RESPONSE_MS } = this.#options;
    const at = now();
    const started = performance.now();
    const limit = AbortSignal.timeout(answerMs);
    const result = (answer: Pick<EndpointResponse, "status" | "error"> & Partial<EndpointResponse>): EndpointResponse => {
      return { at, durationMs: Math.round(performance.now() - started), response: "", retryAt: null, ...answer };
    };
    try {
      const message = await this.#send(url, headers, body, AbortSignal.any([signal, limit]));
      const { statusCode: status = 0 } = message;
      const answer = result({ status, error: faultOf(status), retryAt: retryTime(message.headers["retry-after"], now()) });
      return { ...answer, response: await bodyPrefix(message) };
    } catch (error) {
      signal.throwIfAborted();
      return result({
        status: null,
        error: limit.aborted ? `The endpoint has not answered within ${answerMs / 1000} s.` : failureCause(error),
      });
    }
  }

  async #send(url: string, headers: Readonly<Record<string, string>>, body: string, signal: AbortSignal): Promise<IncomingMessage> {
    const sending = async () => {
      const request = await this.#options.open(new URL(url), { method: "POST", headers, signal });
      request.end(body);
      const [message] = (await once(request, "response")) as [IncomingMessage];
      // The response may end with an error while nobody reads it.
      request.on("error", () => undefined);
      return message;
    };
    // The look-up of an address cannot be aborted.
    return untilAborted(sending(), signal);
  }
}

/** Reads the first part of a body, and closes the connection: some endpoints never end their response. */
async function bodyPrefix(message: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  const timer = setTimeout(() => message.destroy(), BODY_MS);
  try {
    for await (const chunk of message as AsyncIterable<Buffer>) {
      chunks.push(chunk);
      size += chunk.length;
      if (size >= BODY_BYTES) break;
    }
  } catch {
    // The status was received, and decides.
  }
  clearTimeout(timer);
  message.destroy();
  // Without characters that JSON cannot contain, and without half of a surrogate pair.
  return Buffer.concat(chunks).toString("utf8").slice(0, BODY_LENGTH).toWellFormed();
}

function faultOf(status: number): string | null {
  if (status >= 200 && status < 300) return null;
  if (status >= 300 && status < 400) return `The endpoint redirects with status ${status}. Redirects are not followed.`;
  return `The endpoint answers with status ${status}.`;
}

const CAUSES: Readonly<Record<string, string>> = {
  ECONNREFUSED: "The endpoint refuses connections.",
  ECONNRESET: "The endpoint has closed the connection without an answer.",
  EHOSTUNREACH: "The endpoint is unreachable.",
  ENETUNREACH: "The endpoint is unreachable.",
  ETIMEDOUT: "The endpoint is unreachable.",
};

function failureCause(error: unknown): string {
  if (error instanceof HostNotPermittedError) return error.message;
  const { code = "", message = "" } = error as NodeJS.ErrnoException;
  if (code.startsWith("HPE_")) return "The answer of the endpoint is not valid HTTP.";
  return CAUSES[code] ?? safeMessage(`The connection to the endpoint failed: ${message || code}`);
}
