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

const PAIRING_ADVICE = "To use the gateway from another device, remove any tunnel to its main port, and run: diminuendo pair";

/** Returns the warning about an allowed origin that may be a tunnel to the user's own gateway; null for a page of this machine. */
export function tunnelWarning(origin: string): string | null {
  if (LOOPBACK_ORIGIN.test(origin) || URL.parse(origin)?.hostname.endsWith(".localhost")) return null;
  return `If ${origin} is a tunnel to this gateway, whoever reaches it can run programs as you, without signing in. ${PAIRING_ADVICE}`;
}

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
    const warnings = options.ownerOnly ? this.#origins.flatMap((origin) => tunnelWarning(origin) ?? []) : [];
    for (const reason of warnings) options.logger.warn({ reason }, "an allowed origin may be a tunnel");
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
    const mayBeTunnel = this.#options.ownerOnly && tunnelWarning(origin) !== null;
    const advice = mayBeTunnel ? PAIRING_ADVICE : `Add it to ${this.#variable}.`;
    return new GatewayError("FORBIDDEN", `The page's origin is not allowed. ${advice}`);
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
    const advice = this.#options.ownerOnly
      ? PAIRING_ADVICE
      : "Use localhost, or name it in PUBLIC_URL or ALLOWED_ORIGINS. Whoever reaches that host then needs no token.";
    return new GatewayError("FORBIDDEN", `The host is not allowed in dev mode. ${advice}`);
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
