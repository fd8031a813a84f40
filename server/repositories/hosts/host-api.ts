import type { z } from "zod";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { restrictedFetch } from "../../core/security/restricted-fetch.ts";
import { retryTime } from "../../core/util/http-headers.ts";
import { parsedJson } from "../../core/util/json.ts";
import { isRecord } from "../../core/util/objects.ts";
import { BOUNDS, HostRejection, limited, MAX_PAGES, unreachable } from "./code-host.ts";
import { conditionalFetch } from "./conditional-fetch.ts";
import { downloadEnd } from "./job-log.ts";

/** Gitea merges during the request, and stops halfway if its client disconnects. That can leave a merged pull request open. */
const CHANGE_BOUNDS = { ...BOUNDS, timeoutMs: 300_000 };
/** Time to wait if a host limits requests without saying how long, and the maximum that it can ask for, in s. */
const DEFAULT_WAIT_S = 60;
const MAX_WAIT_S = 3600;

type Parser<Answer> = Pick<z.ZodType<Answer>, "safeParse">;
/** Like `z.unknown()`, which would load zod at the start of the gateway. */
const ANY_ANSWER: Parser<unknown> = { safeParse: (data) => ({ success: true, data }) };

export interface HostApiOptions {
  /** Name of the service in messages. */
  readonly service: string;
  /** Value of the header `Authorization`. */
  readonly authorization: string;
  /** Returns a new value for `authorization`, or null. Called once for a request that gets the status 401. */
  readonly renew?: (() => Promise<string | null>) | undefined;
  /** Private networks in which the host may be. */
  readonly networks: readonly string[];
}

/** Calls the JSON API of GitLab or Gitea with one token. Remembers ETags and rate limits. Throws like a `CodeHost`. */
export class HostApi {
  readonly #options: HostApiOptions;
  readonly #read: typeof fetch;
  readonly #write: typeof fetch;
  #authorization: string;
  /** Concurrent requests share a renewal, because a refresh token works only once. */
  #renewal: Promise<string | null> | undefined;
  /** Time until which the host answers no requests, in Unix milliseconds. */
  #blockedUntil = 0;

  constructor(options: HostApiOptions) {
    this.#options = options;
    this.#authorization = options.authorization;
    this.#read = conditionalFetch(restrictedFetch(options.networks, undefined, BOUNDS));
    this.#write = conditionalFetch(restrictedFetch(options.networks, undefined, CHANGE_BOUNDS));
  }

  async request<Answer>(schema: z.ZodType<Answer>, method: string, url: string, body?: object): Promise<Answer> {
    return (await this.#send(schema, method, url, body)).answer;
  }

  /** Sends a change whose result the caller reads back. */
  async change(method: string, url: string, body?: object): Promise<void> {
    await this.#send(ANY_ANSWER, method, url, body);
  }

  /** Reads all pages of a list. @param url has a query, to which `page` is added */
  async list<Item>(schema: z.ZodType<Item[]>, url: string): Promise<Item[]> {
    const items: Item[] = [];
    for (let page = 1; page <= MAX_PAGES; page++) {
      const { answer, headers } = await this.#send(schema, "GET", `${url}&page=${page}`);
      items.push(...answer);
      // The link itself is not followed: it names the host's public address, which may be another one. Some lists of Gitea have only a count.
      const hasMore = /rel="next"/.test(headers.get("link") ?? "") || items.length < Number(headers.get("x-total-count"));
      if (answer.length === 0 || !hasMore) break;
    }
    return items;
  }

  /** Reads the end of a log, without the token. */
  async log(url: string): Promise<string> {
    const response = await this.#authorized((authorization) => downloadEnd(this.#options.networks, url, authorization));
    return this.#withoutToken(await response.text());
  }

  /** Returns the error for a request that the host finds invalid. */
  invalid(text: string): GatewayError {
    const reason = safeMessage(this.#withoutToken(text));
    return invalidField("", reason, `${this.#options.service} rejects the request: ${reason}`);
  }

  async #send<Answer>(schema: Parser<Answer>, method: string, url: string, body?: object) {
    const { service } = this.#options;
    const headers = { accept: "application/json", ...(body && { "content-type": "application/json" }) };
    const send = method === "GET" ? this.#read : this.#write;
    const response = await this.#authorized((authorization) =>
      send(url, { method, headers: { ...headers, authorization }, body: body ? JSON.stringify(body) : null }),
    );
    const parsed = schema.safeParse(parsedJson(await response.text()));
    // A proxy can respond with its sign-in page and the status 200.
    if (!parsed.success || response.headers.get("content-type")?.startsWith("text/html"))
      throw unavailable(`The answer is not that of ${service}. Check the kind and the URL of the repository.`);
    return { answer: parsed.data, headers: response.headers };
  }

  /** Sends a request, and repeats it once if the token can be renewed. Returns only a successful response. */
  async #authorized(send: (authorization: string) => Promise<Response>, mayRenew = true): Promise<Response> {
    if (this.#blockedUntil > Date.now()) throw this.#limited();
    const sent = this.#authorization;
    const response = await send(sent).catch((error: unknown) => {
      throw unreachable(this.#options.service, error);
    });
    if (response.ok) return response;
    if (response.status === 401 && mayRenew) {
      if (this.#authorization === sent) await this.#renew();
      if (this.#authorization !== sent) return this.#authorized(send, false);
    }
    throw this.#failure(response, parsedJson(await response.text()));
  }

  async #renew(): Promise<void> {
    this.#renewal ??= this.#options.renew?.().finally(() => {
      this.#renewal = undefined;
    });
    this.#authorization = (await this.#renewal) ?? this.#authorization;
  }

  #failure({ status, headers }: Response, content: unknown): GatewayError {
    const { service } = this.#options;
    const given = isRecord(content) ? flattenMessage(content["message"] ?? content["error_description"] ?? content["error"]) : "";
    // Gitea quotes a token that it does not know.
    const reason = safeMessage(this.#withoutToken(given));
    if (status === 429 || (status === 503 && headers.has("retry-after"))) {
      const now = Date.now();
      // The second header is that of GitLab.
      const until = retryTime(headers.get("retry-after") ?? undefined, now) ?? Number(headers.get("ratelimit-reset")) * 1000;
      this.#blockedUntil = now + Math.min(until > now ? Math.ceil((until - now) / 1000) : DEFAULT_WAIT_S, MAX_WAIT_S) * 1000;
      return this.#limited();
    }
    if (status === 401) {
      const report = `${service} reports: ${reason}`;
      return new HostRejection(
        "INTEGRATION_REFUSED",
        `${service} rejects the token. Update the repository's credential. ${report}`,
        report,
      );
    }
    if (status === 403 || status === 423) return new GatewayError("INTEGRATION_REFUSED", `${service} does not permit this: ${reason}`);
    if (status === 404) return new GatewayError("NOT_FOUND", `${service} has no such resource, or its token has no access to it.`);
    if (status >= 500) return unavailable(`${service} failed with the status ${status}. Retry later.`);
    if (status >= 400) return this.invalid(given);
    return unavailable(`${service} redirects the request. If the repository has moved, register its new URL.`);
  }

  #withoutToken(text: string): string {
    return text.replaceAll(this.#authorization.replace(/^\w+ /, ""), "[redacted]");
  }

  #limited(): GatewayError {
    return limited(this.#options.service, Math.max(1, this.#blockedUntil - Date.now()));
  }
}

function unavailable(message: string): GatewayError {
  return new GatewayError("INTEGRATION_UNAVAILABLE", message);
}

/** Flattens a message. GitLab sends a text, a list of texts, or such lists by field. */
function flattenMessage(message: unknown): string {
  if (Array.isArray(message)) return message.map(flattenMessage).join("; ");
  if (isRecord(message)) return flattenMessage(Object.entries(message).map(([field, each]) => `${field} ${flattenMessage(each)}`));
  return typeof message === "string" ? message : "";
}
