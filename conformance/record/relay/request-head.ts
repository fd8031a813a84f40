import type { IncomingMessage } from "node:http";
import { BEARER_PREFIX, type RequestHead } from "./observed.ts";

/** Request headers that affect the response. */
const RECORDED_HEADERS = /^(accept|content-type|idempotency-key|if-match|if-none-match|last-event-id|range|x-request-id|acp-.*|x-csrf-.*)$/;
const DEFAULT_HEADER_VALUES: Readonly<Record<string, RegExp>> = {
  accept: /^\*\/\*$|^application\/json/,
  "content-type": /^application\/json/,
};
const BEARER_TOKEN = /^Bearer (.+)$/i;

/** Returns the parts of a request head that matter for a trace. */
export function requestHeadOf(request: IncomingMessage): RequestHead {
  const headers = Object.fromEntries(
    Object.entries(request.headers).flatMap(([name, value]) => {
      const text = [value].flat().join(", ");
      return RECORDED_HEADERS.test(name) && !DEFAULT_HEADER_VALUES[name]?.test(text) ? [[name, text]] : [];
    }),
  );
  return { path: request.url ?? "/", headers, token: requestToken(request) };
}

/** Returns the subprotocols offered by a client. */
export function offeredSubprotocols(request: IncomingMessage): string[] {
  return (request.headers["sec-websocket-protocol"] ?? "")
    .split(",")
    .map((one) => one.trim())
    .filter((one) => one !== "");
}

function requestToken(request: IncomingMessage): string | null {
  const header = BEARER_TOKEN.exec(request.headers.authorization ?? "")?.[1];
  const offered = offeredSubprotocols(request).find((one) => one.startsWith(BEARER_PREFIX));
  return header ?? offered?.slice(BEARER_PREFIX.length) ?? null;
}
