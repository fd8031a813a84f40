import { expect, test } from "vitest";
import { GatewayError } from "../core/request/gateway-error.ts";
import { outcomeOf, stub } from "../core/request/testing/access-checks.ts";
import { TransferClient } from "../features/import-export/testing/transfer-client.ts";
import { approverLists } from "../features/settings/values/setting-readers.ts";
import { useGateway } from "../test/fixtures/shared-gateway.ts";
import { RawClient } from "../transports/acp/testing/raw-client.ts";
import { type Approval, Approvers, isApproverList, isMode, modeChoices } from "./approvers.ts";

const [ADA, BOB, EVE] = ["acme~ada", "acme~bob", "acme~eve"];

/** A tenant with the owner Ada and two members. Bob has created a session, in which the turn of Eve asks for a permission. */
async function asking() {
  const gateway = await useGateway({ withTokens: true });
  const [ada, bob, eve] = [await gateway.connect(ADA), await gateway.connect(BOB), await gateway.connect(EVE)];
  const status = async (token: string, method: string, path: string, body: object) =>
    (await gateway.request(method, `/api/v1/${path}`, { token, body })).status;
  const restrict = (list: unknown, token = ADA) => status(token, "PATCH", "settings", { settings: { "sessions.approvers": list } });
  const sessionId = await bob.createSession("coding-agent");
  await eve.join(sessionId);
  await eve.request({ type: "run_turn", sessionId, text: "greet" }, "ack");
  const { requestId, options } = await eve.next("permission_requested");
  const optionOf = (wanted: string) => options.find(({ kind }) => kind === wanted)?.optionId;
  const answer = (kind: string) => ({ type: "answer_question", sessionId, requestId, optionId: optionOf(kind) });
  return { gateway, ada, bob, eve, status, restrict, sessionId, requestId, answer };
}

test("others cannot approve on any interface, and the request stays open for an approver", async () => {
  const { gateway, ada, bob, eve, status, restrict, sessionId, requestId, answer } = await asking();
  expect(await restrict(["role:owner"])).toBe(200);
  const { optionId } = answer("allow_once");
  for (const client of [bob, eve]) expect(await client.refusal(answer("allow_once"))).toBe("FORBIDDEN");
  expect(await status(BOB, "POST", `sessions/${sessionId}/answers`, { requestId, optionId })).toBe(403);
  const resume = [{ interruptId: requestId, status: "resolved", payload: { approved: true } }];
  const messages = [{ id: "m", role: "user", content: "and this" }];
  expect(await status(BOB, "POST", `sessions/${sessionId}/ag-ui`, { threadId: "t", runId: "r", messages, resume })).toBe(403);
  expect(await status(BOB, "POST", "turns", { agentType: "coding-agent", text: "greet", permissions: "allow" })).toBe(403);
  const editor = await RawClient.initialized(gateway.url);
  await editor.result("authenticate", { methodId: "token", _meta: { token: BOB } });
  await editor.result("session/load", { sessionId, cwd: "/", mcpServers: [] });
  const { id } = await editor.next(({ method }) => method === "session/request_permission");
  editor.send(JSON.stringify({ jsonrpc: "2.0", id, result: { outcome: { outcome: "selected", optionId } } }));
  await editor.next((message) => JSON.stringify(message).includes("only these can approve requests of an agent: the role owner"));

  expect(await ada.join(sessionId)).toMatchObject({ pendingRequests: [{ requestId }] });
  expect(eve.eventsOf(sessionId).filter(({ type }) => type.includes("queue"))).toEqual([]);
  expect((await ada.request({ type: "list_sessions" }, "session_list")).sessions).toHaveLength(1);
  await ada.request(answer("allow_once"), "ack");
  expect(await eve.next("approval_resolved")).toMatchObject({ approved: true, userId: "ada" });
});

test.each([
  ["session_creator", "bob"],
  ["turn_starter", "eve"],
  ["role:member", "eve"],
] as const)("with %s, %s approves and the owner does not", async (entry, name) => {
  const people = await asking();
  const { ada, restrict, answer } = people;
  await restrict([entry]);
  expect(await ada.refusal(answer("allow_once"))).toBe("FORBIDDEN");
  await people[name].request(answer("allow_once"), "ack");
});

test("everybody can reject, and only valid lists of administrators are stored", async () => {
  const { bob, restrict, answer } = await asking();
  for (const list of [[], "role:owner", ["owner"], ["role:"], [7], Array(51).fill("turn_starter")]) expect(await restrict(list)).toBe(400);
  expect([await restrict(["role:member"], BOB), await restrict(["role:owner"])]).toEqual([403, 200]);
  await bob.request(answer("reject_once"), "ack");
});

test("only approvers choose a mode, which could stop the agent from asking", async () => {
  const { ada, bob, status, restrict, sessionId } = await asking();
  await restrict(["role:owner"]);
  const setMode = { type: "set_mode", sessionId, modeId: "auto" };
  expect(await bob.refusal(setMode)).toBe("FORBIDDEN");
  expect(await status(BOB, "PATCH", `sessions/${sessionId}/settings`, { modeId: "auto" })).toBe(403);
  for (const settings of [{ modeId: "auto" }, { options: { mode: "auto" } }]) {
    expect(await status(BOB, "POST", "sessions", { agentType: "coding-agent", settings })).toBe(403);
    expect(await status(BOB, "POST", "projects", { name: "Fast", settings })).toBe(403);
  }
  expect(await status(BOB, "POST", "sessions", { agentType: "coding-agent", settings: { options: { model: "small" } } })).toBe(201);
  await bob.request({ type: "set_option", sessionId, optionId: "greeting", value: "good-day" }, "ack");
  await ada.request(setMode, "ack");
  await restrict(null);
  expect(await status(BOB, "POST", "projects", { name: "Fast", settings: { modeId: "auto" } })).toBe(201);
});

test("a store that is unavailable lifts no restriction", async () => {
  let read = async () => ({ entry: { value: ["role:owner"] } });
  const listOf = approverLists({ mayHaveEntries: async () => true, tenant: async () => ({ read }) as never });
  await listOf("acme");
  read = () => Promise.reject(new GatewayError("CONFIG_UNAVAILABLE", "The store is away."));
  expect(await listOf("acme")).toEqual(["role:owner"]);
  await expect(listOf("globex")).rejects.toMatchObject({ code: "CONFIG_UNAVAILABLE" });
});

test("a fork brings back no mode that an approver has ended", async () => {
  const { gateway, ada, bob, status, restrict } = await asking();
  await restrict(["role:owner"]);
  const sessionId = await bob.createSession("coding-agent");
  await ada.request({ type: "set_mode", sessionId, modeId: "auto" }, "ack");
  const { lastSeq: seq } = await ada.join(sessionId);
  await ada.request({ type: "set_mode", sessionId, modeId: "ask" }, "ack");
  const fork = (token: string, body: object) => status(token, "POST", `sessions/${sessionId}/fork`, body);
  expect([await fork(BOB, { seq }), await fork(BOB, {}), await fork(ADA, { seq })]).toEqual([403, 201, 201]);
  expect((await ada.request({ type: "list_sessions" }, "session_list")).sessions).toHaveLength(4);
  expect(await fork(BOB, { settings: { modeId: "auto" } })).toBe(403);
  const body = { settings: { options: { comment: false } } };
  const unstarted = await gateway.request("POST", `/api/v1/sessions/${sessionId}/fork`, { token: BOB, body });
  expect(await status(BOB, "POST", `sessions/${((await unstarted.json()) as { id: string }).id}/fork`, { seq })).toBe(403);
});

test("an import of somebody who may not approve chooses no mode", async () => {
  const { gateway, ada, bob, restrict } = await asking();
  const transfers = new TransferClient(gateway, BOB);
  const sessionId = await bob.createSession("coding-agent", { settings: { modeId: "auto" } });
  const { archive } = await transfers.export({ what: "session", sessionId });
  await restrict(["role:owner"]);
  const { report, problems } = await transfers.import(archive, { copyExisting: true });
  const [copy = ""] = report?.sessionIds ?? [];
  await ada.request({ type: "set_option", sessionId: copy, optionId: "greeting", value: "good-day" }, "ack");
  expect(await transfers.call("GET", `sessions/${copy}/settings`)).toMatchObject({ modes: { currentModeId: "ask" } });
  expect(problems).toEqual([expect.stringContaining("you may not choose the mode")]);
});

test("only approvers discard the mode of a session or a project", async () => {
  const { gateway, ada, bob, status, restrict } = await asking();
  await restrict(["role:owner"]);
  const sessionId = await bob.createSession("coding-agent", { settings: { options: { greeting: "good-day" } } });
  const reset = (token: string, values = {}) => status(token, "PATCH", `sessions/${sessionId}/settings`, { reset: true, ...values });
  const { lastSeq } = await bob.join(sessionId);
  expect(await reset(BOB, { modeId: "auto" })).toBe(403);
  expect(await ada.join(sessionId)).toMatchObject({ lastSeq });
  expect(await reset(BOB)).toBe(200);
  await ada.request({ type: "set_mode", sessionId, modeId: "auto" }, "ack");
  expect([await reset(BOB), await reset(ADA)]).toEqual([403, 200]);
  const clear = (token: string, agentType: string) => status(token, "POST", `sessions/${sessionId}/conversations`, { agentType });
  expect([await clear(BOB, "echo"), await clear(BOB, "coding-agent"), await clear(ADA, "echo")]).toEqual([403, 202, 202]);

  const created = await gateway.request("POST", "/api/v1/projects", { token: ADA, body: { name: "Safe", settings: { modeId: "ask" } } });
  const path = `projects/${((await created.json()) as { id: string }).id}`;
  for (const settings of [null, { options: { model: "small" } }]) expect(await status(BOB, "PATCH", path, { settings })).toBe(403);
  expect([await status(BOB, "PATCH", path, { name: "Slow" }), await status(ADA, "PATCH", path, { settings: null })]).toEqual([200, 200]);
});

test.each<[string[], Partial<Approval>, boolean]>([
  [["session_creator"], { creator: "bob", starter: "eve" }, true],
  [["session_creator"], { starter: "bob" }, false],
  [["turn_starter"], { creator: "bob" }, true],
  [["turn_starter"], { creator: "bob", starter: "eve" }, false],
  [["session_creator", "turn_starter"], { creator: null }, false],
  [["role:owner", "role:admin"], {}, true],
  [["role:admins"], {}, false],
  [["role:undefined"], { userId: "gone" }, false],
])("with %j, the administrator Bob approves %j: %s", async (list, approval, isAdmitted) => {
  const approvers = new Approvers({
    approversOf: async () => list,
    roleOf: async (_tenantId, userId) => (userId === "bob" ? "admin" : undefined),
  });
  const admit = () => approvers.admit({ tenantId: "acme", userId: "bob", creator: "ada", action: "approve requests", ...approval });
  expect(await outcomeOf(admit)).toMatch(isAdmitted ? /^passed/ : /^FORBIDDEN/);
});

test("a denial names all who can approve", async () => {
  const approvers = new Approvers({
    approversOf: async () => ["session_creator", "turn_starter", "role:admin"],
    roleOf: async () => undefined,
  });
  await expect(approvers.admit({ tenantId: "acme", userId: "bob", creator: null, action: "choose the mode" })).rejects.toThrow(
    "can choose the mode of an agent: the creator of the session, whoever started the turn, the role admin.",
  );
});

test("a list has up to 50 entries, all of them valid", () => {
  for (const list of [Array(50).fill("turn_starter"), ["role:a", "role:a-1_b", `role:${"a".repeat(64)}`]]) {
    expect(isApproverList(list)).toBe(true);
  }
  for (const entry of [`role:${"a".repeat(65)}`, "role:1", "role:A", "a role:a", "turn_starters", ["turn_starter"]]) {
    expect(isApproverList(["session_creator", entry]), String(entry)).toBe(false);
  }
});

test("a mode is known by its ID or its category, and is no choice if the agent has it already", () => {
  for (const optionId of [null, "sandboxMode", "Permissions", "auto_approve"]) expect(isMode(stub({ optionId })), `${optionId}`).toBe(true);
  const options = [
    { optionId: "style", category: "mode", value: "ask" },
    { optionId: "model", category: "model", value: "small" },
  ];
  const reported = stub({ modes: { currentModeId: "ask" }, options });
  expect(modeChoices({ modeId: "ask", options: { style: "ask", model: "large" } }, reported)).toEqual([]);
  expect(modeChoices({ modeId: "auto", options: { style: "auto", model: "large" } }, reported)).toEqual([
    ["", "auto"],
    ["style", "auto"],
  ]);
});
