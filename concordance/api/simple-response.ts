import { JSON_TYPE } from "./http-errors.ts";
import { KEEP_ALIVE_MS } from "./server-options.ts";

/** An `import` would also load the HTTP client of `fetch`. */
const { STATUS_CODES } = process.getBuiltinModule("node:http");

/** Headers of a connection that stays open. */
const KEEP_ALIVE_HEADERS = `Connection: keep-alive\r\nKeep-Alive: timeout=${KEEP_ALIVE_MS / 1000}\r\n`;
const SECOND_MS = 1000;

let currentSecond = 0;
let currentDate = "";

/** Returns the header `Date` with its value, which changes once a second. */
function dateLine(): string {
  const now = Date.now();
  if (now - currentSecond >= SECOND_MS || now < currentSecond) {
    currentSecond = now - (now % SECOND_MS);
    currentDate = `Date: ${new Date(now).toUTCString()}\r\n`;
  }
  return currentDate;
}

/**
 * Encodes a response like Node's HTTP server.
 *
 * @param headers valid names and values, without those that describe a JSON body
 * @param json the body, or undefined if there is none
 */
export function encodeResponse(status: number, headers: Readonly<Record<string, string>> | undefined, json: string | undefined): string {
  let lines = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n`;
  for (const name in headers) lines += `${name}: ${headers[name]}\r\n`;
  if (json === undefined) return `${lines}${dateLine()}${KEEP_ALIVE_HEADERS}\r\n`;
  return `${lines}content-type: ${JSON_TYPE}\r\ncontent-length: ${Buffer.byteLength(json)}\r\n${dateLine()}${KEEP_ALIVE_HEADERS}\r\n${json}`;
}
