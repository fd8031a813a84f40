import { type Fields, isRecord } from "../../../core/util/objects.ts";
import { FormatError, type IncomingFile, RejectedError } from "../conversations/channel.ts";
import { fileFetch, retryAfterOf, ServiceApi, type ServiceApiOptions } from "../conversations/service-api.ts";

/** Errors after which the same call may succeed later, also with another token. Slack never accepts a call after any other one. */
const PASSING = new Set([
  ...["internal_error", "fatal_error", "service_unavailable", "request_timeout", "ratelimited", "rate_limited", "team_added_to_org"],
  ...["invalid_auth", "not_authed", "account_inactive", "token_revoked", "token_expired", "missing_scope", "org_login_required"],
]);

/** Errors about the blocks or the length of a message. */
const FORMAT = /blocks|^msg_too_long$|^invalid_arguments$/;

/** Checks of the results that the gateway uses, by method. */
const IS_COMPLETE: Readonly<Record<string, (result: Fields) => boolean>> = {
  "apps.connections.open": ({ url }) => typeof url === "string",
  "auth.test": ({ user_id: userId, team_id: teamId }) => typeof userId === "string" && typeof teamId === "string",
  "chat.postMessage": ({ ts }) => typeof ts === "string",
  "conversations.info": ({ channel }) => isRecord(channel),
  "conversations.replies": ({ messages }) => Array.isArray(messages),
  "users.info": ({ user }) => isRecord(user),
};

/** Hosts that get the token of the bot. Files that people only link to are elsewhere. */
const SLACK_HOST = /(^|\.)slack\.com$/;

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

/** The Web API of Slack. It limits the rate of each method by itself, and that of new messages for each channel. */
export class SlackApi {
  readonly #options: ServiceApiOptions;
  readonly #byLimit = new Map<string, ServiceApi>();
  readonly #url: string;
  readonly #token: string;

  /** @param url URL of the API, for example `https://slack.com/api` */
  constructor(url: string, token: string, options: { readonly fetch: typeof fetch; readonly signal: AbortSignal }) {
    this.#options = { ...options, waitOf: retryAfterOf };
    this.#url = url.replace(/\/$/, "");
    this.#token = token;
  }

  /**
   * Calls a method, as soon as its rate permits it.
   *
   * @param timeoutMs longest time to wait for the rate
   * @throws RejectedError, SlackError; RateError in place of waiting longer; Error if Slack does not respond
   */
  async call(method: string, parameters: Fields = {}, timeoutMs = Infinity): Promise<Fields> {
    const limit = method === "chat.postMessage" ? `${method} ${String(parameters["channel"])}` : method;
    const api = this.#byLimit.get(limit) ?? new ServiceApi(this.#options);
    this.#byLimit.set(limit, api);
    // Not all methods take JSON.
    const form = new URLSearchParams();
    for (const [name, value] of Object.entries(parameters)) form.set(name, typeof value === "string" ? value : JSON.stringify(value));
    const headers = { authorization: `Bearer ${this.#token}`, "content-type": "application/x-www-form-urlencoded;charset=utf-8" };
    const { status, body } = await api.post(`${this.#url}/${method}`, headers, form.toString(), timeoutMs);
    if (!isRecord(body) || status !== 200) throw new SlackError(method, `status ${status}`);
    if (body["ok"] === true && (IS_COMPLETE[method]?.(body) ?? true)) return body;
    if (body["ok"] !== false || typeof body["error"] !== "string") throw new SlackError(method, "unexpected response");
    const code = body["error"].slice(0, 100);
    if (PASSING.has(code)) throw new SlackError(method, code);
    throw new (FORMAT.test(code) ? FormatError : RejectedError)(`Slack rejects ${method}: ${code}.`);
  }
}

/** Downloads files that people attach to messages. */
export class SlackFiles {
  readonly #fetch: typeof fetch;
  readonly #origin: string;
  readonly #token: string;

  /** @param url URL of the API @param networks private networks in which Slack may be */
  constructor(url: string, token: string, networks: readonly string[]) {
    this.#fetch = fileFetch(networks);
    this.#origin = new URL(url).origin;
    this.#token = token;
  }

  /** Downloads a file. @throws RejectedError if Slack does not give it; Error if it does not respond, or if the file is too large */
  async read({ url, mimeType }: IncomingFile): Promise<Buffer> {
    const { origin, hostname, protocol } = URL.canParse(url) ? new URL(url) : { origin: "", hostname: "", protocol: "" };
    if (origin !== this.#origin && !(protocol === "https:" && SLACK_HOST.test(hostname)))
      throw new RejectedError("The file is not in Slack.");
    const response = await this.#fetch(url, { headers: { authorization: `Bearer ${this.#token}` } });
    // Without the permission to read files, Slack answers with its sign-in page.
    const isPage = response.headers.get("content-type")?.startsWith("text/html") === true && mimeType !== "text/html";
    if (response.status !== 200 || isPage) throw new RejectedError(`Downloading the file from Slack failed: status ${response.status}.`);
    return Buffer.from(await response.arrayBuffer());
  }
}
