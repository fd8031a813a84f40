import { expect, test, vi } from "vitest";
import { testLog } from "../observability/testing/test-log.ts";
import { Call, prefersToJson } from "./call.ts";
import { Member } from "./membership.ts";
import { keyWithout, stub } from "./testing/access-checks.ts";

const CONTEXT = { membership: keyWithout(new Member("ada", "acme", "", "owner")), session: null, correlationId: "c1", logger: testLog };

test("a call for a member is automatic and has no address, also when it refers to a session", () => {
  const call = Call.forMember<string, null>(CONTEXT).forSession("session");
  expect([call.isAutomatic, call.session, call.actor]).toEqual([true, "session", { actor: "key:key", address: null, correlationId: "c1" }]);
  const request = new Call({ ...CONTEXT, connection: null, http: null, address: "127.0.0.1" });
  expect([request.isAutomatic, request.actor.address]).toEqual([false, "127.0.0.1"]);
});

test("callbacks run once after the reply, in their order", () => {
  const call = Call.forMember(CONTEXT);
  const run = vi.fn();
  for (const name of ["first", "second"]) call.afterReply(() => run(name));
  expect(run).not.toHaveBeenCalled();
  call.replied();
  call.replied();
  expect(run.mock.calls).toEqual([["first"], ["second"]]);
});

test("a repeated request gets the ID and the body of the first one", async () => {
  const idempotent = stub({ resourceId: async () => "first", once: async () => '"first"' });
  const call = new Call({ ...CONTEXT, connection: null, http: null, address: null, idempotent });
  expect([await call.resourceId(), await call.startOnce(async () => ({ status: 200, body: "second" }))]).toEqual(["first", "first"]);
});

test.each([
  ["text/event-stream", true],
  ["Text/Event-Stream; charset=utf-8", true],
  ["text/event-stream, application/json", true],
  ["application/json;q=0.5, text/event-stream", true],
  ["*/*, text/event-stream", true],
  // Generated clients name every type that they may receive.
  ["application/json, text/event-stream, application/problem+json", false],
  ["text/event-stream;q=0.9, application/json", false],
  ["text/event-stream;q=0", false],
  ["application/json", false],
  ["*/*", false],
  ["", false],
])("%j asks for a stream: %s", (accept, isWanted) => {
  expect(prefersToJson(accept, "text/event-stream")).toBe(isWanted);
});
