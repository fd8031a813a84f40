import { randomUUID } from "node:crypto";
import type { Octokit } from "@octokit/core";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { safeMessage, truncate } from "../../../core/security/error-message.ts";
import { restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { BOUNDS, HostRejection, limited, unreachable } from "../code-host.ts";
import { conditionalFetch } from "../conditional-fetch.ts";

/** Address of GitHub's API, unless a tenant has its own installation. */
export const GITHUB_API = "https://api.github.com";
/** If GitHub asks to wait longer than this, the request fails with the time to wait, in s. */
const MAX_WAIT_S = 5;
/** GitHub asks for a second between writes. The plugin would wait three between comments. */
const LIKE_OTHER_WRITES = { triggersNotification: () => false };
/** Routes that respond with what they have created, and routes that may respond without a body. */
const CREATES = /^POST .*\/(issues|pulls|comments|replies|reviews)$/;
const HAS_NO_RESULT = /^DELETE |^POST .*\/(attempts|rerun|rerun-failed-jobs)$/;
/** Link in the header `X-GitHub-SSO`. Its form is checked instead of redacting it, which could break it. */
const SSO_LINK = /(?<=\burl=)https?:\/\/[\w.:-]+\/(?:orgs|enterprises)\/[\w-]+\/sso(?:\?authorization_request=[\w%=-]+)?/;

/** Token of a tenant, and the address of the API that it is for. */
export interface GithubAccess {
  /** A function is called when a request is sent, which may be long after it was made. */
  readonly token: string | (() => Promise<string>);
  readonly apiUrl: string;
}

/** A request to GitHub. */
export type GithubRequest<Answer> = (octokit: Octokit) => Promise<{ readonly data: Answer }>;

/** Sends a request with a token. */
export type AskGithub = <Answer>(request: GithubRequest<Answer>) => Promise<Answer>;

/** Parameters that name a repository in a request. */
export interface RepositoryPath {
  readonly owner: string;
  readonly repo: string;
}

/** GitHub has answered with 401, 403 or 404, so the request has changed nothing. */
export class GithubRejection extends HostRejection {
  readonly status: number;
  /** GitHub's text, made safe. */
  readonly reason: string;
  /** GitHub's time in Unix milliseconds; NaN if it is unknown. */
  readonly time: number;
  /** Permissions with which the request would succeed. */
  readonly acceptedPermissions: string | undefined;

  constructor(status: 401 | 403 | 404, text: string, headers: Readonly<Record<string, string | undefined>>) {
    const reason = safeMessage(text);
    const link = SSO_LINK.exec(headers["x-github-sso"] ?? "")?.[0];
    const needed = /not accessible by/i.test(reason) ? permissionNames(headers["x-accepted-github-permissions"]) : "";
    const report = `GitHub reports: ${reason}`;
    const messages = {
      401: `GitHub rejects the token. Connect GitHub again with a valid one. ${report}`,
      403: `GitHub does not permit this${needed && ` without the permission ${needed}`}: ${reason}`,
      404: "GitHub has no such resource, or its token has no access to it.",
    };
    const message = link === undefined ? messages[status] : `Open ${link} to authorize the token for single sign-on. ${report}`;
    const withoutAdvice = status === 401 && link === undefined ? report : undefined;
    super(status === 404 ? "NOT_FOUND" : "INTEGRATION_REFUSED", truncate(message, LIMITS.errorMessageLength), withoutAdvice);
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
    if (wait > 0) throw limited("GitHub", wait);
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
    const octokit = new Throttled({
      ...(typeof token === "string" && { auth: token }),
      baseUrl: apiUrl,
      userAgent: "diminuendo",
      request: { fetch: typeof token === "string" ? send : withBearer(send, token) },
      // Requests of one token wait for each other, not for those of other tenants.
      throttle: { id: randomUUID(), onRateLimit: mayWait, onSecondaryRateLimit: mayWait, ...LIKE_OTHER_WRITES },
      log: { debug: silent, info: silent, warn: silent, error: silent },
    });
    // Octokit takes every status below 400 for a success, with any body.
    octokit.hook.after("request", ({ status, data }, { method, url }) => {
      if (!isExpected(`${method} ${url}`, status, data)) throw unconfirmed(status);
    });
    return octokit;
  }

  /** Converts a failure of a request. The texts of GitHub are made safe, because they may quote the request. */
  #reported(error: unknown): unknown {
    if (error instanceof GatewayError || !(error instanceof Error) || !("status" in error)) return error;
    const { response } = error as { response?: { status: number; headers: Record<string, string | undefined>; data: unknown } };
    if (response === undefined) return unreachable("GitHub", error.cause instanceof Error ? error.cause : error);
    const { status, headers } = response;
    const message = reasonOf(response.data) || error.message;
    const wait = secondsToWait(status, message, headers);
    if (wait !== null) {
      this.#blockedUntil = Date.now() + wait * 1000;
      return limited("GitHub", wait * 1000);
    }
    if (status === 401 || status === 403 || status === 404) return new GithubRejection(status, message, headers);
    if (status === 410) return new GatewayError("NOT_FOUND", `GitHub no longer has this resource: ${safeMessage(message)}`);
    if (status >= 500) return new GatewayError("INTEGRATION_UNAVAILABLE", `GitHub failed with the status ${status}. Retry later.`);
    return status >= 400 ? invalidRequest(message) : unconfirmed(status);
  }
}

/** Whether a response shows that GitHub has carried out a request. A proxy or a page for signing in can respond in its place. */
function isExpected(route: string, status: number, data: unknown): boolean {
  if (route.endsWith("/logs")) return status === 200 || status === 302;
  if (HAS_NO_RESULT.test(route)) return [201, 202, 204].includes(status);
  if (status > (route.endsWith("/merge-async") ? 202 : 201)) return false;
  if (CREATES.test(route)) return isRecord(data) && typeof data["html_url"] === "string";
  return typeof data === "object" && data !== null && !(data instanceof ArrayBuffer);
}

/** Returns the texts and the link in the body of an error. */
function reasonOf(body: unknown): string {
  if (Array.isArray(body)) return body.map(reasonOf).join("; ");
  if (!isRecord(body)) return typeof body === "string" ? body : "";
  const { message, field, code, errors, details, documentation_url: link } = body;
  return [message ?? (field && `${field} is ${code}`), errors, details, link].map(reasonOf).filter(Boolean).join(" - ");
}

/** Names permissions for people. @param accepted as in `X-Accepted-GitHub-Permissions`: `issues=write; pull_requests=write,contents=read` */
export function permissionNames(accepted = ""): string {
  const choices = accepted
    .split(";")
    .map((all) =>
      [...all.matchAll(/([a-z_]{1,40})=(read|write|admin)/g)]
        .map(([, permission = "", level]) => `“${permission.replaceAll("_", " ")}: ${level}”`)
        .join(" and "),
    );
  return choices.filter((choice) => choice !== "").join(" or ");
}

/** Returns the error for a request that GitHub rejects for its content. @param field that the rejection is about */
export function invalidRequest(reason: string, field = ""): GatewayError {
  return invalidField(field, safeMessage(reason), safeMessage(`GitHub rejects the request: ${reason}`));
}

/** Returns the error for a response that is neither a success nor a rejection. The request may have had its effect. */
export function unconfirmed(status: number): GatewayError {
  const advice = status >= 300 ? "If the repository has moved to another server, register its new URL." : "Check the result at GitHub.";
  return new GatewayError("INTEGRATION_UNAVAILABLE", `GitHub gave an unusable answer with the status ${status}. ${advice}`);
}

function withBearer(send: typeof fetch, token: () => Promise<string>): typeof fetch {
  return async (input, init) => {
    const headers = new Headers(init?.headers);
    headers.set("authorization", `Bearer ${await token()}`);
    return send(input, { ...init, headers });
  };
}

/** Returns how long GitHub asks to wait, in s; null if it does not limit the request. */
function secondsToWait(status: number, message: string, headers: Readonly<Record<string, string | undefined>>): number | null {
  if (status === 422 && /submitted too quickly/i.test(message)) return 60;
  if (status !== 403 && status !== 429) return null;
  const after = Number(headers["retry-after"]);
  if (after > 0) return after;
  if (headers["x-ratelimit-remaining"] === "0") return Math.max(1, Math.ceil(Number(headers["x-ratelimit-reset"]) - Date.now() / 1000));
  // GitHub asks to wait a minute if a secondary limit does not specify how long.
  return status === 429 || /secondary rate|abuse detection/i.test(message) ? 60 : null;
}
