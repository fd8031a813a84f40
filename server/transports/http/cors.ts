import type { IncomingMessage, ServerResponse } from "node:http";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import { keepOrigin } from "./connection-origins.ts";
import type { OriginPolicy } from "./origin-policy.ts";

const METHODS = [...new Set(["HEAD", ...ROUTES.map(({ method }) => method)])].join(", ");
/** Response headers that pages may read in addition to the CORS-safelisted ones. */
const EXPOSED = [
  "Acp-Connection-Id",
  "Accept-Ranges",
  "Allow",
  "Content-Disposition",
  "Content-Range",
  "ETag",
  "Idempotency-Replayed",
  "Location",
  "RateLimit",
  "RateLimit-Policy",
  "Retry-After",
  "Tus-Extension",
  "Tus-Max-Size",
  "Tus-Resumable",
  "Tus-Version",
  "Upload-Expires",
  "Upload-Length",
  "Upload-Metadata",
  "Upload-Offset",
  "WWW-Authenticate",
  "X-Request-Id",
].join(", ");
/** Time for which browsers may cache a preflight response, in seconds. */
const MAX_AGE = "600";

/**
 * CORS headers for every path and status. They are set before a request is routed, because a response without them looks like a
 * network failure to a page.
 */
export class CorsPolicy {
  readonly #origins: Pick<OriginPolicy, "allows">;

  constructor(origins: Pick<OriginPolicy, "allows">) {
    this.#origins = origins;
  }

  /** Returns the CORS headers of a response to a page of an origin. */
  headersFor(origin: string | undefined): Record<string, string> {
    if (origin === undefined || !this.#origins.allows(origin)) return { vary: "Origin" };
    return { vary: "Origin", "access-control-allow-origin": origin, "access-control-expose-headers": EXPOSED };
  }

  /**
   * Sets the headers of a response. Responds to preflight requests.
   *
   * @returns whether it has responded
   */
  apply({ method, headers, socket }: IncomingMessage, response: ServerResponse): boolean {
    keepOrigin(socket, headers.origin);
    const allowed = this.headersFor(headers.origin);
    response.setHeaders(new Map(Object.entries(allowed)));
    if (method !== "OPTIONS") return false;
    const isForeign = headers.origin !== undefined && allowed["access-control-allow-origin"] === undefined;
    if (!isForeign) {
      response.setHeader("access-control-allow-methods", METHODS);
      response.setHeader("access-control-max-age", MAX_AGE);
      const asked = headers["access-control-request-headers"];
      if (asked !== undefined) response.setHeader("access-control-allow-headers", asked);
    }
    response.setHeader("vary", "Origin, Access-Control-Request-Headers");
    response.writeHead(204).end();
    return true;
  }
}
