import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isKnownHost } from "./known-host.ts";
import type { ReverseProxies } from "./reverse-proxies.ts";

export interface OriginPolicyOptions {
  readonly devMode: boolean;
  /** Whether pages on other ports of `localhost` count as other sites in dev mode. */
  readonly ownerOnly?: boolean;
  /** Origins of pages that may connect, besides the gateway's own. */
  readonly allowedOrigins: readonly string[];
  readonly proxies: Pick<ReverseProxies, "publicUrl" | "isOwnPage">;
  readonly logger: Pick<Logger, "warn">;
}

const LOOPBACK_ORIGIN = /^[a-z][a-z\d+.-]*:\/\/(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/;
/** Maximum number of different rejections that are logged. A page can cause any number of them. */
const MAX_LOGGED = 100;

/** Decides which web pages may use the gateway. */
export class OriginPolicy {
  readonly #options: OriginPolicyOptions;
  /** Origins that are allowed by name. */
  readonly #origins: readonly string[];
  /** Host names that are accepted in dev mode, besides `localhost`. */
  readonly #hosts: readonly string[];
  readonly #logged = new Set<string>();

  constructor(options: OriginPolicyOptions) {
    const { devMode, allowedOrigins, proxies } = options;
    this.#options = options;
    this.#origins = devMode && proxies.publicUrl !== null ? [...allowedOrigins, new URL(proxies.publicUrl).origin] : allowedOrigins;
    this.#hosts = this.#origins.map((origin) => new URL(origin).hostname);
  }

  /** Whether pages of another origin may read responses. */
  allows(origin: string): boolean {
    const { devMode, ownerOnly } = this.#options;
    return this.#origins.includes(origin) || (devMode && !ownerOnly && LOOPBACK_ORIGIN.test(origin));
  }

  /** Returns the error for a request of a page that is neither the gateway's own nor allowed; null for all others. */
  originError(request: IncomingMessage): GatewayError | null {
    const { origin } = request.headers;
    if (origin === undefined || this.allows(origin) || this.#options.proxies.isOwnPage(request)) return null;
    return new GatewayError("FORBIDDEN", `The page's origin is not allowed. Add it to ${this.#variable}.`);
  }

  /**
   * Returns the error for a request that another site has caused in dev mode; null for all others. Without tokens, CORS is not enough: it
   * hides a response from a page, but the request has its effect.
   */
  devModeError(request: IncomingMessage): GatewayError | null {
    if (!this.#options.devMode) return null;
    const error = this.#hostError(request.headers) ?? this.#pageError(request);
    if (error !== null) this.#logOnce(request.headers, error);
    return error;
  }

  get #variable(): string {
    return this.#options.ownerOnly ? "ALLOWED_ORIGINS (for the command diminuendo, DIMINUENDO_ALLOWED_ORIGINS)" : "ALLOWED_ORIGINS";
  }

  #hostError({ host }: IncomingHttpHeaders): GatewayError | null {
    // Browsers always send the header.
    if (host === undefined || isKnownHost(host, this.#hosts)) return null;
    return new GatewayError(
      "FORBIDDEN",
      `The host is not allowed in dev mode. Use localhost, or name it in PUBLIC_URL or ${this.#variable}.`,
    );
  }

  #pageError(request: IncomingMessage): GatewayError | null {
    const { origin, referer = "", "sec-fetch-site": site, "sec-fetch-dest": destination } = request.headers;
    // Forms of pages that send no referrer have the origin `null`.
    if (origin === "null" && site === "same-origin") return null;
    if (origin !== undefined) return this.originError(request);
    // Images, scripts, frames and links send no origin. A link may lead to the gateway, because its page cannot read what it opens.
    if (!this.#isOtherSite(request.headers) || destination === "document") return null;
    if (this.allows(URL.parse(referer)?.origin ?? "null")) return null;
    return new GatewayError("FORBIDDEN", `Pages of other sites are not allowed in dev mode. Add the page's origin to ${this.#variable}.`);
  }

  /** Whether the browser reports a page that may be on another host. The site of `localhost` or an IP address has only other ports. */
  #isOtherSite({ host = "", "sec-fetch-site": site }: IncomingHttpHeaders): boolean {
    return site === "cross-site" || (site === "same-site" && (this.#options.ownerOnly === true || !isKnownHost(host)));
  }

  /** Logs a rejection once, because browsers hide the response from the developer of the page. */
  #logOnce({ origin, host }: IncomingHttpHeaders, { message }: GatewayError): void {
    const key = `${origin} ${host}`;
    if (this.#logged.size >= MAX_LOGGED || this.#logged.has(key)) return;
    this.#logged.add(key);
    this.#options.logger.warn({ origin, host, reason: message }, "rejected a request of another site");
  }
}
