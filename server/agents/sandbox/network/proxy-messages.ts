import { type IncomingMessage, STATUS_CODES } from "node:http";
import { type Endpoint, formatEndpoint } from "../../../../packages/network/endpoint.ts";
import { OperatorProxyError } from "../../../../packages/network/operator-proxy.ts";
import { HostRejectedError } from "./rejected-host.ts";

/** Headers that concern one connection. `Transfer-Encoding` is kept, because Node.js frames the body again by it. */
const HOP_BY_HOP_HEADERS = [
  "connection",
  "keep-alive",
  "proxy-connection",
  "proxy-authorization",
  "proxy-authenticate",
  "te",
  "trailer",
  "upgrade",
];
/** Headers that say where a body ends. Without them, the next server would read the body as another request. */
const FRAMING_HEADERS = ["content-length", "transfer-encoding"];

/** A response of the proxy itself. */
export interface ProxyFailure {
  readonly status: number;
  /** Reason phrase. Most tools show only this part of the response to `CONNECT`. */
  readonly phrase?: string;
  readonly message: string;
}

/** Returns the headers of a message that the proxy passes on. */
export function endToEndHeaders({ headersDistinct, headers }: IncomingMessage): Record<string, string[]> {
  const listed = (headers.connection ?? "").split(",").map((name) => name.trim().toLowerCase());
  const isKept = (name: string) => FRAMING_HEADERS.includes(name) || !(HOP_BY_HOP_HEADERS.includes(name) || listed.includes(name));
  return Object.fromEntries(Object.entries(headersDistinct).flatMap(([name, values = []]) => (isKept(name) ? [[name, values]] : [])));
}

/** Describes why a destination was not reached, without the addresses that the messages of system errors contain. */
export function proxyFailure(error: unknown, endpoint: Endpoint): ProxyFailure {
  if (error instanceof HostRejectedError) return { status: 403, phrase: "Host not permitted by SANDBOX_HOSTS", message: error.message };
  if (error instanceof OperatorProxyError) return { status: 502, message: error.message };
  const { code = "unknown error" } = error as NodeJS.ErrnoException;
  const isLate = code === "ABORT_ERR" || code === "ETIMEDOUT";
  return { status: isLate ? 504 : 502, message: `${formatEndpoint(endpoint)} cannot be reached (${isLate ? "ETIMEDOUT" : code}).` };
}

/** Returns a complete response, after which the connection closes. */
export function failureResponse({ status, phrase = STATUS_CODES[status], message }: ProxyFailure): string {
  const body = `${message}\n`;
  const headers = `Content-Type: text/plain; charset=utf-8\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close`;
  return `HTTP/1.1 ${status} ${phrase}\r\n${headers}\r\n\r\n${body}`;
}

/** Returns the status line and the headers of a response. */
export function responseHead({ statusCode, statusMessage }: IncomingMessage, headers: Readonly<Record<string, readonly string[]>>): Buffer {
  const lines = Object.entries(headers).flatMap(([name, values]) => values.map((value) => `${name}: ${value}\r\n`));
  return Buffer.from(`HTTP/1.1 ${statusCode} ${statusMessage}\r\n${lines.join("")}\r\n`, "latin1");
}
