import type { Duplex } from "node:stream";
import { ConcordanceError } from "../errors/concordance-error.ts";
import { endWithError } from "./http-errors.ts";

/** Status and message for errors of Node's HTTP parser, by code. */
const HTTP_PARSER_ERRORS: Readonly<Record<string, readonly [status: number, message: string]>> = {
  ERR_HTTP_REQUEST_TIMEOUT: [408, "The request did not arrive in time."],
  HPE_HEADER_OVERFLOW: [431, "The headers of the request are too large."],
};

/** Answers a request that is not valid HTTP or did not arrive in time, and closes its connection. */
export function rejectInvalidHttp({ code = "" }: NodeJS.ErrnoException, socket: Duplex): void {
  const [status, message] = HTTP_PARSER_ERRORS[code] ?? [400, "The request is not valid HTTP."];
  if (code === "ECONNRESET" || !socket.writable) socket.destroy();
  else endWithError(new ConcordanceError("INVALID_REQUEST", message), socket, status);
}
