import type { IncomingHttpHeaders } from "node:http";
import type { ByteStream } from "../../../generated/runtime/operation-types.ts";
import { includesEtag } from "../../core/request/etag.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";

const READ_METHODS: ReadonlySet<string> = new Set(["GET", "HEAD"]);
/** Statuses of complete and partial contents. */
const CONTENT_STATUSES: ReadonlySet<number> = new Set([200, 206]);

/** A complete response. */
export interface Answer {
  status: number;
  headers: Readonly<Record<string, string>>;
  body: string;
}

/** Response to a request: a complete one, or a stream of bytes. */
export type HttpReply = (Answer & { stream?: undefined }) | { status: number; headers: Record<string, string>; stream: ByteStream };

/**
 * Evaluates the preconditions of a read in the order of RFC 9110 section 13.2.2: `If-Match`, then `If-None-Match`. Returns 304 if the
 * client has the current version. Pure.
 *
 * @throws GatewayError VERSION_CONFLICT
 */
export function conditionalRead(method: string, headers: IncomingHttpHeaders, reply: HttpReply): HttpReply {
  const { etag, "content-type": _type, "content-length": _length, "content-range": _range, ...kept } = reply.headers;
  if (!READ_METHODS.has(method) || !CONTENT_STATUSES.has(reply.status) || etag === undefined) return reply;
  if (!includesEtag(headers["if-match"] ?? "*", etag)) {
    throw new GatewayError("VERSION_CONFLICT", "The resource changed in the meantime. Read it without If-Match.");
  }
  const known = headers["if-none-match"];
  return known !== undefined && includesEtag(known, etag) ? { status: 304, headers: { ...kept, etag }, body: "" } : reply;
}
