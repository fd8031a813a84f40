import { fieldsOf, isRecord, objectsIn } from "../../../core/util/objects.ts";
import { RejectedError } from "../conversations/channel.ts";
import { retryAfterOf, ServiceApi, type ServiceResponse } from "../conversations/service-api.ts";

/** Kinds of errors after which the same request may succeed later, also with another key. */
const PASSING = new Set(["authentication error", "ratelimited", "network error", "internal error", "lock timeout", "forbidden", "unknown"]);
/** Wait after a rejection because of the rate that does not specify when to continue, in ms. */
const WAIT_MS = 60_000;

/** Linear has rejected a request for a reason that may pass. */
export class LinearError extends Error {
  override readonly name = "LinearError";
}

/** Result of a GraphQL request. The types of its fields are those of Linear's schema. */
// biome-ignore lint/suspicious/noExplicitAny: the query decides about the type
export type LinearData = any;

/** The GraphQL API of Linear. */
export class LinearApi {
  readonly #api: ServiceApi;
  readonly #url: string;
  readonly #key: string;

  /** @param now returns Unix milliseconds */
  constructor(url: string, key: string, options: { readonly fetch: typeof fetch; readonly signal: AbortSignal }, now: () => number) {
    this.#api = new ServiceApi({ ...options, waitOf: (response) => waitOf(response, now()) });
    this.#url = url;
    this.#key = key;
  }

  /** Sends a query. @throws RejectedError, LinearError; Error if Linear does not respond */
  async ask(query: string, variables: Readonly<Record<string, unknown>> = {}): Promise<LinearData> {
    const headers = { authorization: this.#key, "content-type": "application/json" };
    const { status, body } = await this.#api.post(this.#url, headers, { query, variables });
    const [error] = errorsIn(body);
    const data = isRecord(body) ? body["data"] : null;
    if (error === undefined && status === 200 && isRecord(data) && Object.keys(data).length > 0) return data;
    const { type, message } = error ?? { type: "unknown", message: `unexpected response with status ${status}` };
    if (status >= 500 || PASSING.has(type)) throw new LinearError(`Linear cannot handle a request now: ${message}`);
    throw new RejectedError(`Linear rejects a request: ${message}`);
  }

  /** Sends a mutation that selects `success`. Throws like `ask`, also if Linear does not confirm it. */
  async change(mutation: string, variables: Readonly<Record<string, unknown>>): Promise<void> {
    for (const [name, result] of Object.entries(await this.ask(mutation, variables))) {
      if (!isRecord(result) || result["success"] !== true) throw new LinearError(`Linear has not confirmed ${name.slice(0, 100)}.`);
    }
  }
}

function errorsIn(body: unknown): { readonly type: string; readonly code: string; readonly message: string }[] {
  return objectsIn(fieldsOf(body)["errors"]).map(({ message, extensions }) => {
    const { type, code, userPresentableMessage } = fieldsOf(extensions);
    return {
      type: String(type ?? "unknown").toLowerCase(),
      code: String(code ?? ""),
      message: String(userPresentableMessage ?? message).slice(0, 300),
    };
  });
}

/** Linear rejects requests that exceed a rate with a code in the body, and says in a header when there is room again. */
function waitOf(response: ServiceResponse, now: number): number | null {
  const isLimited = errorsIn(response.body).some(({ code, type }) => code === "RATELIMITED" || type === "ratelimited");
  if (!isLimited) return retryAfterOf(response);
  const reset = Number(response.headers.get("x-ratelimit-requests-reset") ?? response.headers.get("x-ratelimit-complexity-reset"));
  return response.headers.has("retry-after") ? retryAfterOf({ ...response, status: 429 }) : reset > now ? reset - now : WAIT_MS;
}
