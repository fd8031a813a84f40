import { LIMITS } from "../../../generated/gateway/limits.ts";
import { isObject } from "../../trace/match.ts";
import { jsonOrText } from "../../wire/body.ts";
import type { Mutant, PassedRequest } from "../mutant.ts";
import { changed, onHttp, onRequest, onSocket, withoutHeader } from "../tamper.ts";

/** Changes the `If-Match` of a request, if it has one. */
function withIfMatch(request: PassedRequest, change: (listed: string) => string): PassedRequest {
  const listed = request.headers["if-match"];
  return listed === undefined ? request : { ...request, headers: { ...request.headers, "if-match": change(listed) } };
}

/** Servers that violate the requirements for browsers, caches and proxies. */
export const NETWORK_MUTANTS: readonly Mutant[] = [
  {
    name: "token-alone-taken",
    rule: "WS-UPGRADE-1",
    about: "Selects no subprotocol for a browser that offers only its token, so that the browser closes the connection.",
    service: "gateway",
    begin: () => ({
      upgrade({ origin, ...headers }) {
        const isAlone = /^bearer\.[^,]+$/.test(headers["sec-websocket-protocol"] ?? "");
        return origin === undefined || isAlone ? headers : { ...headers, origin };
      },
    }),
  },
  onSocket({ name: "strangers-send-more", rule: "WS-UPGRADE-2", about: "Accepts larger frames before authentication." }, () => {
    let isStranger = false;
    return {
      toClient(frame) {
        if (frame["type"] === "connected") isStranger = true;
        if (frame["type"] === "authenticated") isStranger = false;
        return frame;
      },
      raw(data, _isBinary, wire) {
        if (!isStranger || data.byteLength <= LIMITS.unauthenticatedFrameBytes) return true;
        const frame = jsonOrText(data);
        const error = { type: "error", code: "UNAUTHENTICATED", message: "Authenticate first." };
        wire.answer(changed(error, { ref: isObject(frame) ? frame["ref"] : undefined }));
        return false;
      },
    };
  }),
  onRequest({ name: "if-none-match-ignored", rule: "REST-CACHE-1", about: "Sends unchanged content again." }, (request) =>
    request.method === "GET" ? withoutHeader(request, "if-none-match") : request,
  ),
  onRequest(
    { name: "known-version-overwritten", rule: "REST-CACHE-2", about: "Ignores tags in the `If-None-Match` of a write." },
    (request) => (request.method === "GET" || request.headers["if-none-match"] === "*" ? request : withoutHeader(request, "if-none-match")),
  ),
  onRequest({ name: "if-match-first-tag", rule: "REST-CACHE-3", about: "Reads only the first tag of `If-Match`." }, (request) =>
    withIfMatch(request, (listed) => listed.replace(/,.*/, "")),
  ),
  onRequest({ name: "if-match-strong", rule: "REST-CACHE-3", about: "Rejects tags that a proxy has made weak." }, (request) =>
    withIfMatch(request, (listed) => listed.replace(/W\/"[^"]*"/g, '"weak"')),
  ),
  onHttp({ name: "streams-buffered", rule: "REST-PROXY-1", about: "Lets proxies buffer event streams." }, () => ({
    streamHeaders: ({ "x-accel-buffering": _gone, ...headers }) => headers,
  })),
  onRequest({ name: "empty-last-event-id-is-zero", rule: "REST-PROXY-1", about: "An empty `Last-Event-ID` replays the log." }, (request) =>
    request.headers["last-event-id"] === "" ? { ...request, headers: { ...request.headers, "last-event-id": "0" } } : request,
  ),
];
