import { randomUUID } from "node:crypto";
import type { Octokit } from "@octokit/core";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { HostNotPermittedError, restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { conditionalFetch } from "./conditional-fetch.ts";

/** Address of GitHub's API, unless a tenant has its own installation. */
export const GITHUB_API = "https://api.github.com";
/** Time for an answer of GitHub in ms, and its maximum size in bytes. */
const BOUNDS = { timeoutMs: 15_000, maxBytes: 8 * 1024 * 1024 };
/** If GitHub asks to wait longer than this, the request fails with the time to wait, in s. */
const MAX_WAIT_S = 5;
/** GitHub asks for a second between writes. The plugin would wait three between comments. */
const LIKE_OTHER_WRITES = { triggersNotification: () => false };

/** Token of a tenant, and the address of the API that it is for. */
export interface GithubAccess {
  /** A function is called when a request is sent, which may be long after it was made. */
  readonly token: string | (() => Promise<string>);
  readonly apiUrl: string;
}

/** A request to GitHub. */
export type GithubRequest<Answer> = (octokit: Octokit) => Promise<{ readonly data: Answer }>;

/** GitHub has answered with 401, 403 or 404, so the request has changed nothing. */
export class GithubRejection extends GatewayError {
  readonly status: number;
  /** GitHub's text, made safe. */
  readonly reason: string;
  /** GitHub's time in Unix milliseconds; NaN if it is unknown. */
  readonly time: number;
  /** Permissions with which the request would succeed. */
  readonly acceptedPermissions: string | undefined;

  constructor(status: 401 | 403 | 404, text: string, headers: Readonly<Record<string, string | undefined>>) {
    const reason = safeMessage(text);
    const messages = {
      401: "GitHub rejects the token. Connect GitHub again with a valid one.",
      403: `GitHub does not permit this: ${reason}`,
      404: "GitHub has no such resource, or its token has no access to it.",
    };
    super(status === 404 ? "NOT_FOUND" : "INTEGRATION_REFUSED", messages[status]);
    this.status = status;
    this.reason = reason;
    this.time = Date.parse(headers["date"] ?? "");
    this.acceptedPermissions = headers["x-accepted-github-permissions"];
  }
}

/** Asks GitHub with the token of a tenant. Obeys GitHub's rate limits. */
export class GithubClient {
  readonly #access: GithubAccess;
  readonly #networks: readonly string[];
  #octokit: Promise<Octokit> | undefined;
  /** Time until which GitHub answers no requests, in Unix milliseconds. */
  #blockedUntil = 0;

  /** @param networks private networks in which GitHub may be */
  constructor(access: GithubAccess, networks: readonly string[]) {
    this.#access = access;
    this.#networks = networks;
  }

  /**
   * Sends a request.
   *
   * @throws GatewayError INTEGRATION_REFUSED, INTEGRATION_UNAVAILABLE, NOT_FOUND, INVALID_MESSAGE
   */
  async ask<Answer>(request: GithubRequest<Answer>): Promise<Answer> {
    const wait = this.#blockedUntil - Date.now();
    if (wait > 0) throw limited(wait);
    try {
      this.#octokit ??= this.#create();
      return (await request(await this.#octokit)).data;
    } catch (error) {
      throw this.#reported(error);
    }
  }

  async #create(): Promise<Octokit> {
    // Loaded when first needed, because most gateways never call GitHub.
    const [{ Octokit }, { throttling }] = await Promise.all([import("@octokit/core"), import("@octokit/plugin-throttling")]);
    const Throttled = Octokit.plugin(throttling);
    const mayWait = (retryAfter: number, _options: unknown, _octokit: unknown, retries: number) =>
      retries === 0 && retryAfter <= MAX_WAIT_S;
    const silent = () => undefined;
    const { token, apiUrl } = this.#access;
    const send = conditionalFetch(restrictedFetch(this.#networks, undefined, BOUNDS));
    return new Throttled({
      ...(typeof token === "string" && { auth: token }),
      baseUrl: apiUrl,
      userAgent: "diminuendo",
      request: { fetch: typeof token === "string" ? send : withBearer(send, token) },
      // Requests of one token wait for each other, not for those of other tenants.
      throttle: { id: randomUUID(), onRateLimit: mayWait, onSecondaryRateLimit: mayWait, ...LIKE_OTHER_WRITES },
      log: { debug: silent, info: silent, warn: silent, error: silent },
    });
  }

  /** Converts a failure of a request. The texts of GitHub are made safe, because they may quote the request. */
  #reported(error: unknown): unknown {
    if (!(error instanceof Error) || !("status" in error)) return error;
    const { status, message } = error as Error & { readonly status: number };
    const headers = (error as { response?: { headers: Record<string, string | undefined> } }).response?.headers;
    if (headers === undefined) return new GatewayError("INTEGRATION_UNAVAILABLE", unreachable(error));
    const wait = secondsToWait(status, message, headers);
    if (wait !== null) {
      this.#blockedUntil = Date.now() + wait * 1000;
      return limited(wait * 1000);
    }
    if (status === 401 || status === 403 || status === 404) return new GithubRejection(status, message, headers);
    if (status === 410) return new GatewayError("NOT_FOUND", `GitHub no longer has this resource: ${safeMessage(message)}`);
    if (status >= 500) return new GatewayError("INTEGRATION_UNAVAILABLE", `GitHub failed with the status ${status}. Retry later.`);
    if (status >= 400) return invalidField("", safeMessage(message), `GitHub rejects the request: ${safeMessage(message)}`);
    return new GatewayError("INTEGRATION_UNAVAILABLE", `GitHub gave an unusable answer with the status ${status}.`);
  }
}

function withBearer(send: typeof fetch, token: () => Promise<string>): typeof fetch {
  return async (input, init) => {
    const headers = new Headers(init?.headers);
    headers.set("authorization", `Bearer ${await token()}`);
    return send(input, { ...init, headers });
  };
}

function unreachable({ cause, message }: Error): string {
  if (!(cause instanceof HostNotPermittedError)) return `GitHub cannot be reached: ${safeMessage(message)}`;
  return `${cause.message} The operator can permit the network with INTEGRATION_NETWORKS.`;
}

/** Returns how long GitHub asks to wait, in s; null if it does not limit the request. */
function secondsToWait(status: number, message: string, headers: Readonly<Record<string, string | undefined>>): number | null {
  if (status === 422 && /submitted too quickly/i.test(message)) return 60;
  if (status !== 403 && status !== 429) return null;
  const after = Number(headers["retry-after"]);
  if (after > 0) return after;
  if (headers["x-ratelimit-remaining"] === "0") return Math.max(1, Math.ceil(Number(headers["x-ratelimit-reset"]) - Date.now() / 1000));
  // GitHub asks to wait a minute if a secondary limit does not say how long.
  return status === 429 || /secondary rate|abuse detection/i.test(message) ? 60 : null;
}

/** Returns the error for a request that has to wait for a rate limit. */
export function limited(retryAfterMs: number): GatewayError {
  const message = `GitHub limits the requests of this token. Retry in ${Math.ceil(retryAfterMs / 1000)} s.`;
  return new GatewayError("INTEGRATION_UNAVAILABLE", message, { retryAfterMs });
}
