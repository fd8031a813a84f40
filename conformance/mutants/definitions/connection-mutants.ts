import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { isObject } from "../../trace/match.ts";
import type { Mutant } from "../mutant.ts";
import { changed, confusingIdentities, onClientFrame, onServerFrame, onSocket } from "../tamper.ts";

const NAME_LENGTH = SCALARS.SessionName.maxLength;

/** Returns the nesting depth of a value. */
function depthOf(value: unknown): number {
  return typeof value === "object" && value !== null ? 1 + Math.max(0, ...Object.values(value).map(depthOf)) : 0;
}

/** Servers that violate the requirements for versions, greetings, frames, refs and rate limits. */
export const CONNECTION_MUTANTS: readonly Mutant[] = [
  {
    name: "version-not-echoed",
    rule: "WS-VERSION-1",
    about: "Does not select the offered subprotocol.",
    service: "gateway",
    begin: () => ({ upgrade: ({ "sec-websocket-protocol": _offered, ...headers }) => headers }),
  },
  {
    name: "any-version",
    rule: "WS-VERSION-3",
    about: "Accepts an unknown version.",
    service: "gateway",
    begin: () => ({
      upgrade: (headers) =>
        headers["sec-websocket-protocol"] === undefined ? headers : { ...headers, "sec-websocket-protocol": "diminuendo.v1" },
    }),
  },
  onClientFrame(
    { name: "unknown-field-refused", rule: "WS-VERSION-4", about: "Rejects a `ping` with an unknown field." },
    (frame, wire) => {
      const { type, ref, ts: _ts, ...unknown } = frame;
      if (type !== "ping" || Object.keys(unknown).length === 0) return frame;
      const error = { type: "error", code: "INVALID_MESSAGE", message: "Unknown field.", messageType: "ping" };
      wire.answer(ref === undefined ? error : { ...error, ref });
      return null;
    },
  ),
  onSocket({ name: "connected-first", rule: "WS-HELLO-1", about: "Sends `connected` before `welcome`." }, () => {
    let welcome: Parameters<typeof changed>[0] | null = null;
    return {
      toClient(frame) {
        if (frame["type"] === "welcome") {
          welcome = frame;
          return null;
        }
        if (frame["type"] !== "connected" || welcome === null) return frame;
        return [frame, welcome];
      },
    };
  }),
  onServerFrame({ name: "other-heartbeat", rule: "WS-HELLO-2", about: "`connected` has the wrong heartbeat interval." }, (frame) =>
    frame["type"] === "connected" ? changed(frame, { heartbeatIntervalMs: 15_000 }) : frame,
  ),
  {
    name: "any-origin",
    rule: "WS-ORIGIN-1",
    about: "Accepts connections from every origin.",
    service: "gateway",
    begin: () => ({ upgrade: ({ origin: _origin, ...headers }) => headers }),
  },
  onServerFrame({ name: "served-unauthenticated", rule: "WS-AUTH-4", about: "Processes a message before authentication." }, (frame) =>
    frame["type"] === "error" && frame["code"] === "UNAUTHENTICATED"
      ? changed({ type: "pong", ts: 1_750_000_000_000 }, { ref: frame["ref"] })
      : frame,
  ),
  confusingIdentities({ name: "expiry-ignored", rule: "WS-AUTH-5", about: "Accepts an expired token." }, { expired: "owner" }),
  confusingIdentities(
    { name: "signature-ignored", rule: "WS-AUTH-5", about: "Accepts a token signed with another key." },
    { forged: "owner" },
  ),
  confusingIdentities({ name: "any-tenant", rule: "WS-AUTH-7", about: "Accepts a path as tenant id." }, { "bad-tenant": "owner" }),
  onServerFrame({ name: "no-permissions", rule: "WS-AUTH-3", about: "`authenticated` lists no permissions." }, (frame) =>
    frame["type"] === "authenticated" && isObject(frame["identity"])
      ? changed(frame, { identity: { ...frame["identity"], permissions: [] } })
      : frame,
  ),
  onSocket({ name: "closes-on-garbage", rule: "WS-FRAME-1", about: "Closes the connection after a frame that is not JSON." }, () => ({
    raw(data, isBinary, wire) {
      const text = String(data);
      if (isBinary || text.startsWith("{")) return true;
      wire.close(CLOSE_CODES.PROTOCOL_ERROR);
      return false;
    },
  })),
  onSocket({ name: "binary-passed-over", rule: "WS-FRAME-2", about: "Ignores binary frames." }, () => ({
    raw: (_data, isBinary) => !isBinary,
  })),
  onServerFrame(
    { name: "unknown-type-other-code", rule: "WS-FRAME-3", about: "An unknown message type fails with the wrong code." },
    (frame) =>
      frame["code"] === "INVALID_MESSAGE" && /type/i.test(JSON.stringify(frame["details"] ?? frame["message"] ?? ""))
        ? changed(frame, { code: "INVALID_JSON" })
        : frame,
  ),
  onSocket({ name: "frame-limit-one-less", rule: "WS-FRAME-4", about: "Rejects a frame of the maximum size." }, () => ({
    raw(data, _isBinary, wire) {
      if (data.byteLength < LIMITS.frameBytes) return true;
      wire.answer({ type: "error", code: "MESSAGE_TOO_LARGE", message: "Too large." });
      wire.close(CLOSE_CODES.TOO_LARGE);
      return false;
    },
  })),
  onClientFrame({ name: "depth-limit-one-less", rule: "WS-FRAME-5", about: "Rejects JSON of the maximum depth." }, (frame, wire) => {
    if (depthOf(frame) !== LIMITS.jsonDepth) return frame;
    wire.answer(changed({ type: "error", code: "INVALID_JSON", message: "Too deep." }, { ref: frame["ref"] }));
    return null;
  }),
  onClientFrame({ name: "no-limit-on-values", rule: "WS-VALUES-1", about: "Accepts JSON with any number of values." }, (frame) =>
    Array.isArray(frame["pad"]) && frame["pad"].length > 1 ? changed(frame, { pad: [] }) : frame,
  ),
  onServerFrame({ name: "undocumented-field-type", rule: "WS-FRAME-7", about: "The time in `turn_started` is a string." }, (frame) =>
    frame["type"] === "turn_started" ? changed(frame, { ts: String(frame["ts"]) }) : frame,
  ),
  onServerFrame({ name: "stack-in-error", rule: "WS-ERROR-1", about: "An error contains a stack trace." }, (frame) =>
    frame["type"] === "error" ? changed(frame, { message: "Error: no\n    at handle (/srv/app/server/main.ts:12:3)" }) : frame,
  ),
  onServerFrame({ name: "no-details", rule: "WS-ERROR-2", about: "The error for an invalid message does not name the field." }, (frame) =>
    frame["code"] === "INVALID_MESSAGE" ? changed(frame, { details: undefined }) : frame,
  ),
  onServerFrame({ name: "reply-without-ref", rule: "WS-REF-1", about: "A reply has no `ref`." }, (frame) =>
    frame["type"] === "error" ? frame : changed(frame, { ref: undefined }),
  ),
  onServerFrame({ name: "error-without-ref", rule: "WS-REF-2", about: "An error has no `ref`." }, (frame) =>
    frame["type"] === "error" ? changed(frame, { ref: undefined }) : frame,
  ),
  onServerFrame({ name: "answers-twice", rule: "WS-REPLY-1", about: "Answers a message twice." }, (frame) =>
    frame["ref"] === undefined ? frame : [frame, frame],
  ),
  onServerFrame({ name: "pong-without-ts", rule: "WS-PING-1", about: "`pong` does not repeat the time of the `ping`." }, (frame) =>
    frame["type"] === "pong" ? changed(frame, { clientTs: undefined }) : frame,
  ),
  onServerFrame({ name: "no-heartbeat", rule: "WS-BEAT-1", about: "Sends no heartbeats." }, (frame) =>
    frame["type"] === "heartbeat" ? null : frame,
  ),
  onSocket({ name: "rate-limit-one-more", rule: "WS-RATE-1", about: "Accepts one message above the rate limit." }, () => {
    let messages = 0;
    return {
      toServer(frame, wire) {
        messages += 1;
        if (messages !== LIMITS.messagesPerWindow + 1 || frame["type"] !== "ping") return frame;
        wire.answer(changed({ type: "pong", ts: 1_750_000_000_000, clientTs: frame["ts"] ?? 0 }, { ref: frame["ref"] }));
        return null;
      },
    };
  }),
  onSocket({ name: "flooding-other-close", rule: "WS-RATE-3", about: "Closes a flooding connection with the wrong code." }, () => ({
    closing: (code) => (code === CLOSE_CODES.FLOODING ? CLOSE_CODES.PROTOCOL_ERROR : code),
  })),
  {
    name: "never-too-slow",
    rule: "WS-SLOW-1",
    about: "Buffers without limit for a client that does not read.",
    service: "gateway",
    isProxyAlone: true,
    begin: () => ({}),
  },
  onSocket({ name: "shutdown-other-close", rule: "WS-STOP-1", about: "A shutdown closes connections with the wrong code." }, () => ({
    closing: (code) => (code === CLOSE_CODES.SHUTDOWN ? 1000 : code),
  })),
  onClientFrame({ name: "name-limit-one-more", rule: "WS-FIELD-1", about: "Accepts a name that is one character too long." }, (frame) => {
    const { name } = frame;
    return typeof name === "string" && [...name].length === NAME_LENGTH + 1 ? changed(frame, { name: [...name].slice(1).join("") }) : frame;
  }),
  onClientFrame(
    { name: "counts-code-units", rule: "WS-FIELD-2", about: "Measures lengths in UTF-16 units instead of code points." },
    (frame, wire) => {
      const { name, type, ref } = frame;
      if (typeof name !== "string" || name.length <= NAME_LENGTH || [...name].length > NAME_LENGTH) return frame;
      const details = [{ path: "/name", message: `must NOT have more than ${NAME_LENGTH} characters` }];
      wire.answer(changed({ type: "error", code: "INVALID_MESSAGE", message: "Invalid.", messageType: type ?? "", details }, { ref }));
      return null;
    },
  ),
];
