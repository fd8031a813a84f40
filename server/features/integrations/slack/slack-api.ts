import { isRecord } from "../../../core/util/is-record.ts";
import { RejectedError } from "../conversations/channel.ts";
import { retryAfterOf, ServiceApi } from "../conversations/service-api.ts";

/** Errors after which the same call may succeed later, also with another token. Slack never accepts a call after any other one. */
const PASSING = new Set([
  ...["internal_error", "fatal_error", "service_unavailable", "request_timeout", "ratelimited", "rate_limited", "team_added_to_org"],
  ...["invalid_auth", "not_authed", "account_inactive", "token_revoked", "token_expired", "missing_scope", "org_login_required"],
]);

/** Slack has rejected a call for a reason that may pass. */
export class SlackError extends Error {
  override readonly name = "SlackError";
  /** Code of Slack, for example `invalid_auth`. */
  readonly code: string;

  constructor(method: string, code: string) {
    super(`Slack cannot handle ${method} now: ${code}.`);
    this.code = code;
  }
}

/** The Web API of Slack. */
export class SlackApi {
  readonly #api: ServiceApi;
  readonly #url: string;
  readonly #token: string;

  /** @param url URL of the API, for example `https://slack.com/api` */
  constructor(url: string, token: string, options: { readonly fetch: typeof fetch; readonly signal: AbortSignal }) {
    this.#api = new ServiceApi({ ...options, waitOf: retryAfterOf });
    this.#url = url.replace(/\/$/, "");
    this.#token = token;
  }

  /**
   * Calls a method.
   *
   * @throws RejectedError, SlackError; Error if Slack does not answer
   */
  async call(method: string, parameters: Readonly<Record<string, unknown>> = {}): Promise<Readonly<Record<string, unknown>>> {
    // Not all methods take JSON.
    const form = new URLSearchParams();
    for (const [name, value] of Object.entries(parameters)) form.set(name, typeof value === "string" ? value : JSON.stringify(value));
    const headers = { authorization: `Bearer ${this.#token}`, "content-type": "application/x-www-form-urlencoded;charset=utf-8" };
    const { status, body } = await this.#api.post(`${this.#url}/${method}`, headers, form.toString());
    if (!isRecord(body) || status !== 200) throw new SlackError(method, `status ${status}`);
    if (body["ok"] === true) return body;
    const code = String(body["error"]).slice(0, 100);
    throw PASSING.has(code) ? new SlackError(method, code) : new RejectedError(`Slack rejects ${method}: ${code}.`);
  }
}
