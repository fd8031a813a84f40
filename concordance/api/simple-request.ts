import type { IncomingHttpHeaders } from "node:http";
import type { RequestHead } from "./http-request.ts";

/** A complete HTTP request. */
export interface SimpleRequest extends RequestHead {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

const HEAD_END = Buffer.from("\r\n\r\n");
/** Length of a head from which Node's parser rejects it. */
const MAX_HEAD_BYTES = 16 * 1024;
const REQUEST_LINE = /^(GET|PUT|POST|DELETE) (\/[!-~]*) HTTP\/1\.1$/;
/** Name and value of a header, without spaces around the value. */
const HEADER = /^([\w!#$%&'*+.^`|~-]+):[ \t]*((?:[!-~](?:[ -~]*[!-~])?)?)[ \t]*$/;
const LENGTH = /^\d{1,6}$/;
/** Headers that change how a message or its connection is handled. */
const SPECIAL = new Set(["connection", "expect", "transfer-encoding", "upgrade"]);

/**
 * Reads the most frequent form of requests in a fraction of the time that Node's HTTP server takes. One instance per connection: clients
 * often repeat the headers of their last request.
 */
export class SimpleRequestReader {
  #lines = "";
  #headers: IncomingHttpHeaders | null = null;

  /** Returns null unless the bytes are exactly one request that needs nothing else of HTTP. It may still be valid. */
  read(bytes: Buffer): SimpleRequest | null {
    const end = bytes.indexOf(HEAD_END);
    if (end === -1 || end > MAX_HEAD_BYTES) return null;
    const head = bytes.toString("latin1", 0, end);
    const lineEnd = head.indexOf("\r\n");
    const [, method, url] = REQUEST_LINE.exec(head.slice(0, lineEnd)) ?? [];
    if (method === undefined || url === undefined) return null;
    const lines = head.slice(lineEnd + 2);
    if (lines !== this.#lines) {
      this.#headers = readHeaders(lines);
      this.#lines = lines;
    }
    const headers = this.#headers;
    if (headers === null) return null;
    const body = bytes.subarray(end + HEAD_END.length);
    return body.length === Number(headers["content-length"] ?? 0) ? { method, url, headers, body } : null;
  }
}

function readHeaders(lines: string): IncomingHttpHeaders | null {
  const headers: IncomingHttpHeaders = {};
  for (const line of lines.split("\r\n")) {
    const [, given, value] = HEADER.exec(line) ?? [];
    if (given === undefined || value === undefined) return null;
    const name = given.toLowerCase();
    const isUsual = !SPECIAL.has(name) || (name === "connection" && value.toLowerCase() === "keep-alive");
    // Some headers may be repeated, others not.
    if (!isUsual || name in headers) return null;
    headers[name] = value;
  }
  const { host, "content-length": length = "0" } = headers;
  return host !== undefined && LENGTH.test(length) ? headers : null;
}
