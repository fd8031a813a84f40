import { expect, test, vi } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Member } from "../../core/request/membership.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { changeRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { handleOnce } from "./message-keys.ts";

const ADA = "acme~ada";
const CREATE = { type: "create_session", agentType: "echo", idempotencyKey: "create" };

test("a repeated answer gets the first reply, and another answer is rejected each time", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const [client, next] = [await gateway.connect(ADA), await gateway.connect(ADA)];
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  const fields = { type: "object", properties: { color: { type: "string" } } };
  const answered = (await agents.next()).output.ask({ question: "Which color?", fields });
  const { requestId } = await client.next("question_requested");
  const red = { type: "answer_question", sessionId, requestId, answers: { color: "red" }, idempotencyKey: "red" };
  await client.request(red, "ack");
  expect(await next.request(red, "ack")).toMatchObject({ messageType: "answer_question", sessionId });
  const blue = { ...red, answers: { color: "blue" }, idempotencyKey: "blue" };
  expect([await next.refusal(blue), await next.refusal(blue)]).toEqual(["QUESTION_NOT_FOUND", "QUESTION_NOT_FOUND"]);
  expect(await next.refusal({ ...blue, idempotencyKey: "red" })).toBe("CONFLICT");
  expect(await answered).toMatchObject({ answers: { color: "red" } });
});

test("a session is created and deleted once, also if the repetition arrives during the first message", async () => {
  const gateway = await useGateway({ withTokens: true });
  const [one, other] = [await gateway.connect(ADA), await gateway.connect(ADA)];
  const [{ session }, again] = await Promise.all([one.request(CREATE, "session_created"), other.request(CREATE, "session_created")]);
  expect(again.session).toEqual(session);
  const remove = { type: "delete_session", sessionId: session.id, idempotencyKey: "delete" };
  await Promise.all([one.request(remove, "session_deleted"), other.request(remove, "session_deleted")]);
  expect(await one.refusal({ ...remove, idempotencyKey: "another" })).toBe("SESSION_NOT_FOUND");
  // A message that takes no key ignores the field.
  expect((await one.request({ type: "list_sessions", idempotencyKey: "create" }, "session_list")).sessions).toEqual([]);
});

test("a message that a kill has interrupted is not handled again", async () => {
  const gateway = await useGateway({ withTokens: true });
  const client = await gateway.connect(ADA);
  const insert = "INSERT INTO idempotent_requests (user_id, key, fingerprint, created_at) VALUES ('ada', 'create', 'x', ?)";
  changeRows(registryPath(gateway.dataDir, gateway.tenantId("acme")), insert, Date.now());
  expect(await client.refusal(CREATE)).toBe("OUTCOME_UNKNOWN");
  expect((await client.request({ type: "list_sessions" }, "session_list")).sessions).toEqual([]);
});

test("only a stop is handled if its key cannot be stored", async () => {
  const full = { request: () => ({}), once: () => Promise.reject(new GatewayError("INTERNAL", "The disk is full.")) };
  const handle = vi.fn(async () => "{}");
  const send = (type: "steer" | "stop_turn") => handleOnce(stub(full), new Member("ada", "acme", "", "owner"), { type }, handle);
  await expect(send("steer")).rejects.toMatchObject({ code: "INTERNAL" });
  expect(await send("stop_turn")).toBeNull();
  expect(handle).toHaveBeenCalledOnce();
});
