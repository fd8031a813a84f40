import { setImmediate } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Member } from "../../core/request/membership.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import { SMALL_JSON } from "../../core/util/sliced-json.ts";
import { Lifecycle } from "./lifecycle.ts";
import { MessagePipeline } from "./message-pipeline.ts";

const sessionId = "11111111-1111-4111-8111-111111111111";
const DELETE = { type: "delete_session", sessionId, ref: "r1" };
const ADA = new Member("ada", "acme", "", "owner");
const LIMITED = { admit: () => ({ kind: "limited", retryAfterMs: 7 }) };

function open(options: object = {}) {
  const session = { record: { id: sessionId }, workspace: {}, runningRequests: 0, deletion: null as Promise<void> | null };
  const handle = vi.fn(async (_message: unknown, _call: Call): Promise<object> => ({ sessionId, ts: 1 }));
  const group = new Proxy({}, { get: () => handle });
  const [add, recordMessage, close, lifecycle] = [vi.fn(), vi.fn(), vi.fn(), new Lifecycle()];
  const pipeline = new MessagePipeline(
    stub({
      handlers: new Proxy({}, { get: () => group }),
      sessions: { findFor: async () => session },
      tracing: { start: () => ({ end: () => undefined }) },
      denials: { add },
      logger: testLog(),
      lifecycle,
      metrics: { recordMessage },
      ...options,
    }),
  );
  const sent: unknown[] = [];
  const send = (json: string) => void sent.push(JSON.parse(json));
  const connection = {
    clientId: "c1",
    address: "127.0.0.1",
    membership: ADA,
    admit: () => ({ kind: "admitted" }),
    send,
    reply: send,
    close,
  };
  const receive = (message: object, state: object = {}, isBinary = false) =>
    pipeline.receive(stub({ ...connection, ...state }), Buffer.from(JSON.stringify(message)), isBinary, 0);
  return { session, handle, add, recordMessage, close, lifecycle, sent, receive };
}

test("a message that is rejected reaches no handler, and only a lack of permission counts as a denial", async () => {
  const { handle, add, recordMessage, close, lifecycle, sent, receive } = open();
  const viewer = new Member("vic", "acme", "", "viewer");
  expect(await receive(DELETE, { membership: viewer })).toBe("FORBIDDEN");
  expect(sent).toMatchObject([{ code: "FORBIDDEN", messageType: "delete_session", ref: "r1", sessionId }]);
  expect(recordMessage.mock.calls).toMatchObject([[{ type: "delete_session", outcome: "FORBIDDEN" }]]);
  expect(await receive(DELETE, { membership: null })).toBe("UNAUTHENTICATED");
  expect(await receive(DELETE, { wasClosed: true })).toBe("INVALID_STATE");
  expect([await receive(DELETE, LIMITED), await receive({ type: "unknown" }, LIMITED)]).toEqual(["RATE_LIMITED", "RATE_LIMITED"]);
  expect(await receive({ ...DELETE, padding: "x".repeat(SMALL_JSON) }, {}, true)).toBe("INVALID_MESSAGE");
  lifecycle.end();
  expect(await receive(DELETE)).toBe("SHUTTING_DOWN");
  expect([handle.mock.calls, close.mock.calls]).toEqual([[], []]);
  expect(add.mock.calls).toEqual([[{ membership: viewer, address: "127.0.0.1", correlationId: "c1", action: "delete_session" }]]);
});

test("a member who has lost the permission gets no stored reply", async () => {
  const handleOnce = vi.fn(async () => '{"type":"session_deleted"}');
  const { sent, receive } = open({ handleOnce });
  const repeated = { ...DELETE, idempotencyKey: "k" };
  expect(await receive(repeated, { membership: new Member("ada", "acme", "", "viewer") })).toBe("FORBIDDEN");
  expect(handleOnce).not.toHaveBeenCalled();
  expect(await receive(repeated)).toBe("ok");
  expect(sent.at(-1)).toEqual({ type: "session_deleted", ref: "r1" });
});

test.for(["list_files", "read_file", "file_history"])("%s waits for the clone of its session", async (type) => {
  const [asked, cloned] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const whenCloned = () => {
    asked.resolve();
    return cloned.promise;
  };
  const { session, handle, receive } = open({ forker: { whenCloned } });
  Object.assign(session.record, { source: { state: "cloning" } });
  const outcome = receive({ type, sessionId, path: "src" });
  await Promise.race([asked.promise, outcome]);
  await setImmediate();
  expect(handle).not.toHaveBeenCalled();
  cloned.resolve();
  await outcome;
  expect(handle).toHaveBeenCalledOnce();
});

test("a session counts a request while it runs, and callbacks follow the reply or the failure", async () => {
  const { session, handle, sent, receive } = open();
  const seen: number[][] = [];
  const note = () => void seen.push([session.runningRequests, sent.length]);
  handle.mockImplementation(async (_message, call) => {
    note();
    call.afterReply(note);
    if (session.deletion !== null) throw new Error("The files are gone.");
    return { sessionId };
  });
  expect(await receive(DELETE)).toBe("ok");
  expect(seen.flat()).toEqual([1, 0, 0, 1]);
  session.deletion = Promise.resolve();
  expect(await receive(DELETE)).toBe("SESSION_NOT_FOUND");
  expect([seen.length, session.runningRequests]).toEqual([4, 0]);
});

test("a router gets neither pings nor messages beyond the limit, and learns of another owner", async () => {
  const route = vi.fn((_connection: unknown, _frame: unknown, _decoded: unknown, here: () => Promise<string>) =>
    here().catch(() => Promise.reject(new GatewayError("OUTCOME_UNKNOWN", "The owner is gone."))),
  );
  const { handle, sent, receive } = open({ router: { route } });
  expect([await receive({ type: "ping" }), await receive(DELETE, LIMITED), route.mock.calls]).toEqual(["ok", "RATE_LIMITED", []]);
  handle.mockRejectedValue(new OwnedElsewhereError("key", { id: "other", address: "" }));
  expect(await receive(DELETE)).toBe("OUTCOME_UNKNOWN");
  expect(sent.slice(2)).toMatchObject([{ code: "OUTCOME_UNKNOWN", ref: "r1" }]);
});
