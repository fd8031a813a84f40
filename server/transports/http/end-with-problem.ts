import type { Duplex } from "node:stream";
import type { ProblemDetails } from "../../../generated/gateway/types.ts";
import { problemHeaders } from "./problem.ts";

/** Time that a client has to read the error before its connection is destroyed, in ms. */
const LINGER_MS = 2000;

/**
 * Writes a problem to a raw socket and closes the connection. For requests that have no response object: those that could not be
 * parsed, and upgrades.
 *
 * @param problem may have its own members, as RFC 9457 section 3.2 allows
 * @param extra more headers
 */
export function endWithProblem<Problem extends ProblemDetails>(
  socket: Duplex,
  problem: Problem,
  extra: Readonly<Record<string, string>> = {},
): void {
  if (!socket.writable) return;
  const body = JSON.stringify(problem);
  const headers = { ...problemHeaders(problem), ...extra, "content-length": String(Buffer.byteLength(body)), connection: "close" };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.end(`HTTP/1.1 ${problem.status} ${problem.title}\r\n${lines.join("")}\r\n${body}`);
  // Discard further data: destroying a socket with unread data resets the connection, and the client would lose the response.
  socket.resume();
  const timer = setTimeout(() => socket.destroy(), LINGER_MS);
  socket.once("close", () => clearTimeout(timer));
}
