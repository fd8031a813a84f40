import { randomUUID } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";

const REQUEST_ID = /^[\w.:-]{1,128}$/;

/**
 * Headers of a streamed response. They stop proxies from buffering it: `no-transform` those that compress, `X-Accel-Buffering`
 * nginx.
 */
export const STREAM_HEADERS = { "cache-control": "no-cache, no-transform", "x-accel-buffering": "no" } as const;

/** Returns the request's `X-Request-Id` if it is valid, otherwise a new id. */
export function requestIdOf(request: { headers: IncomingHttpHeaders }): string {
  const given = request.headers["x-request-id"];
  return typeof given === "string" && REQUEST_ID.test(given) ? given : randomUUID();
}
