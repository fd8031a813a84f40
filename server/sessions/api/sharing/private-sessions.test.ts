import { expect, test } from "vitest";
import type { Session } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { TransferClient } from "../../../features/import-export/testing/transfer-client.ts";
import { changeRows, registryPath } from "../../../test/fixtures/disk-state.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { SseClient } from "../../../test/fixtures/sse-client.ts";
import { RawClient } from "../../../transports/acp/testing/raw-client.ts";
import { openTestSessions } from "../../testing/test-sessions.ts";

const SECRET = "salaries";

/** A tenant with the owner `ada`, and the members `pia`, `ben` and `eve`. `pia` has a session. */
async function setUp(visibility: "tenant" | "private") {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({
    withTokens: true,
    catalogue: agents.catalogue,
    config: { webhookNetworks: ["127.0.0.1"], integrationNetworks: ["127.0.0.1"] },
  });
  const ada = await gateway.connect("acme~ada");
  const [pia, ben, eve] = await Promise.all([gateway.connect("acme~pia"), gateway.connect("acme~ben"), gateway.connect("acme~eve")]);
  const sessionId = await pia.createSession("echo", { visibility, name: SECRET });
  await pia.join(sessionId);
  const as = async (user: string, method: string, path: string, body?: object) => {
    const response = await gateway.request(method, `/api/v1/${path}`, { token: `acme~${user}`, body });
    const text = await response.text();
    return { status: response.status, text, body: text.endsWith("}") ? JSON.parse(text) : null };
  };
  const stream = (user: string, path: string) =>
    SseClient.open(`${gateway.url}/api/v1/${path}`, { authorization: `Bearer acme~${user}`, accept: "text/event-stream" });
  const upload = async (user: string, text: string, query = "") => {
    const body = new FormData();
    body.append("file", new Blob([text], { type: "text/plain" }), `${text}.txt`);
    const headers = { authorization: `Bearer acme~${user}` };
    return ((await (await fetch(`${gateway.url}/api/v1/files${query}`, { method: "POST", headers, body })).json()) as { id: string }).id;
  };
  const attach = async (fileId: string) => {
    const { turnId = "" } = await pia.request({ type: "run_turn", sessionId, text: SECRET, attachments: [{ fileId }] }, "ack");
    await pia.turnEnd(turnId);
  };
  /** Resolves with the export, once it has ended. */
  const exported = async (user: string) => {
    const { id } = (await as(user, "POST", "exports", { what: "sessions" })).body;
    await expect.poll(async () => (await as(user, "GET", `exports/${id}`)).body.report).toBeDefined();
    return (await as(user, "GET", `exports/${id}`)).body;
  };
  return { gateway, agents, ada, pia, ben, eve, sessionId, path: `sessions/${sessionId}`, as, stream, upload, attach, exported };
}

test("who is invited learns of the session and works in it; who is removed loses all that they have open", async () => {
  const { gateway, pia, ben, eve, sessionId, path, as, stream } = await setUp("private");
  expect((await as("ben", "GET", path)).status).toBe(404);
  expect((await as("pia", "PUT", `${path}/members/ben`)).body).toMatchObject({ visibility: "private", members: ["ben"] });
  expect((await ben.next("session_created")).session.id).toBe(sessionId);
  expect((await as("ben", "PUT", `${path}/members/eve`)).body.code).toBe("FORBIDDEN");
  expect((await as("ben", "PATCH", path, { visibility: "tenant" })).body.code).toBe("FORBIDDEN");
  await ben.join(sessionId);
  await ben.request({ type: "watch_sessions" }, "ack");
  const [events, activity] = [await stream("ben", `${path}/events`), await stream("ben", "activity")];
  const editor = await RawClient.initialized(gateway.url, { token: "acme~ben" });
  await editor.result("session/load", { sessionId, cwd: "/", mcpServers: [] });
  await editor.result("config/subscribe", { scope: "session", sessionId });
  await ben.runTurn(sessionId, "before");
  await activity.next("session_activity");

  expect((await as("pia", "DELETE", `${path}/members/ben`)).status).toBe(204);
  await Promise.all([ben.next("session_deleted"), activity.next("session_deleted"), events.ended]);
  await pia.runTurn(sessionId, "afterwards");
  await as("pia", "PATCH", path, { name: "afterwards" });
  const own = await RawClient.initialized(gateway.url, { token: "acme~pia" });
  await own.result("config/subscribe", { scope: "session", sessionId });
  await own.result("config/set", { scope: "session", sessionId, key: "a", value: "afterwards" });
  await own.next(({ method }) => method === "config/update");
  // Reports of activity are sent in order.
  const open = await pia.createSession();
  await as("pia", "POST", `sessions/${open}/turns`, { text: "last" });
  await activity.next("session_activity", ({ data }) => (data["session"] as Session).id === open);
  expect(await editor.refusal("session/prompt", { sessionId, prompt: [{ type: "text", text: "hi" }] })).toBe("SESSION_NOT_FOUND");
  expect(await ben.refusal({ type: "join_session", sessionId })).toBe("SESSION_NOT_FOUND");
  expect(JSON.stringify([ben.heard, events.heard, activity.heard, editor.heard])).not.toContain("afterwards");
  expect(JSON.stringify(eve.heard)).not.toContain(sessionId);
  activity.destroy();
});

test("others learn nothing of the name, activity, new agent, copy and deletion of a private session", async () => {
  const { agents, pia, eve, sessionId: named, as, exported } = await setUp("private");
  await eve.request({ type: "watch_sessions" }, "ack");
  await as("pia", "PATCH", `sessions/${named}`, { name: `All ${SECRET}` });
  const sessionId = await pia.createSession("scripted", { visibility: "private" });
  await pia.join(sessionId);
  const ended = pia.runTurn(sessionId, "Go");
  const turn = await agents.next();
  const activityOf = async (user: string) => (await as(user, "GET", "activity")).text;
  await expect.poll(() => activityOf("pia")).toContain(sessionId);
  expect(await activityOf("eve")).not.toContain(sessionId);
  turn.complete();
  await ended;
  await expect.poll(async () => (await as("pia", "POST", `sessions/${sessionId}/conversations`, { agentType: "echo" })).status).toBe(202);
  await pia.next("session_updated", ({ session }) => session.id === sessionId && session.agentType === "echo");
  expect((await as("pia", "DELETE", `sessions/${sessionId}`)).status).toBe(204);
  await as("pia", "POST", "imports", { fileId: (await exported("pia")).file.id, copyExisting: true });
  await pia.next("session_created", ({ session }) => ![named, sessionId].includes(session.id));
  await eve.request({ type: "ping" }, "pong");
  expect(JSON.stringify(eve.heard)).not.toMatch(new RegExp(`${SECRET}|${sessionId}`));
});

test("a session that becomes private leaves the search, the journal and the files of others, also after its deletion", async () => {
  const { ben, sessionId, path, as, upload, attach } = await setUp("tenant");
  const fileId = await upload("pia", SECRET);
  await attach(fileId);
  const paths = ["sessions", "journal", "files", `search?q=${SECRET}`, "search/suggest?q=sala", "search?q=echo"];
  const seenBy = async (user: string) => {
    const answers = await Promise.all(paths.map((one) => as(user, "GET", one)));
    return answers.map(({ body }) => body.total ?? body.items.length);
  };
  await expect.poll(() => seenBy("ben")).not.toContain(0);
  await as("pia", "PATCH", path, { visibility: "private" });
  expect((await ben.next("session_deleted")).sessionId).toBe(sessionId);
  expect(await seenBy("ben")).toEqual([0, 0, 0, 0, 0, 0]);
  await expect.poll(() => seenBy("pia")).not.toContain(0);
  expect((await as("ben", "GET", `files/${fileId}/content`)).status).toBe(404);
  const turn = { type: "run_turn", sessionId: await ben.createSession("coding-agent"), text: "Show", attachments: [{ fileId }] };
  expect(await ben.refusal(turn)).toBe("FILE_NOT_FOUND");

  await as("pia", "PUT", `${path}/members/eve`);
  await expect.poll(() => seenBy("eve")).not.toContain(0);
  await as("ada", "POST", `private-sessions/${sessionId}/open`);
  expect((await as("ada", "DELETE", path)).status).toBe(204);
  for (const one of paths) expect((await as("ben", "GET", one)).text, one).not.toMatch(new RegExp(`${SECRET}|${sessionId}`));
});

test.each(["tenant", "private"] as const)(
  "a draft is hidden until it is attached, then as visible as its session: %s",
  async (visibility) => {
    const { as, upload, attach } = await setUp(visibility);
    const fileId = await upload("pia", "payroll", "?draft=true");
    const paths = ["files", "search?q=payroll&type=file", "audit?search=payroll"];
    const seen = async () => (await Promise.all(paths.map((one) => as("ada", "GET", one)))).map(({ body }) => body.items.length);
    expect(await seen()).toEqual([0, 0, 0]);
    await attach(fileId);
    await expect.poll(seen).toEqual(paths.map(() => (visibility === "tenant" ? 1 : 0)));
  },
);

test("an administrator can delete the files of a deleted private session, but does not learn their names", async () => {
  const { path, as, upload, attach } = await setUp("private");
  const fileId = await upload("pia", SECRET, "?draft=true");
  await attach(fileId);
  expect((await as("pia", "DELETE", path)).status).toBe(204);
  expect((await as("pia", "GET", "files")).text).toContain(SECRET);
  expect((await as("ada", "GET", "files")).body.items).toMatchObject([{ id: fileId, name: fileId }]);
  expect((await as("ada", "DELETE", `files/${fileId}`)).status).toBe(204);
  expect((await as("ada", "POST", `files/${fileId}/restore`)).body).toMatchObject({ id: fileId, name: fileId });
});

test("a file of somebody else stays visible when it is attached in a private session", async () => {
  const { as, upload, attach } = await setUp("private");
  const fileId = await upload("ben", "handbook");
  await attach(fileId);
  expect((await as("eve", "GET", `files/${fileId}/content`)).text).toBe("handbook");
});

test("an administrator sees the usage, and the content only after an opening that the audit and the creator show", async () => {
  const { pia, sessionId, path, as } = await setUp("private");
  await pia.runTurn(sessionId, SECRET);
  const { body, text } = await as("ada", "GET", "private-sessions");
  expect(body.items).toMatchObject([{ id: sessionId, createdBy: "pia", usage: (await as("pia", "GET", path)).body.usage }]);
  expect(text).not.toContain(SECRET);
  expect((await as("ada", "GET", "billing/usage?by=session")).text).not.toContain(SECRET);
  expect((await as("pia", "GET", "billing/usage/own?by=session")).body.items).toMatchObject([{ key: sessionId, name: SECRET }]);
  expect((await as("ada", "GET", `audit?search=${SECRET}`)).body.items).toEqual([]);
  expect((await as("ada", "GET", `${path}/messages`)).status).toBe(404);
  expect((await as("ben", "POST", `private-sessions/${sessionId}/open`)).status).toBe(403);
  for (const _ of [1, 2]) expect((await as("ada", "POST", `private-sessions/${sessionId}/open`)).body.members).toEqual(["ada"]);
  expect((await pia.next("session_updated")).session.members).toEqual(["ada"]);
  expect((await as("ada", "GET", `${path}/messages`)).text).toContain(SECRET);
  const { items } = (await as("ada", "GET", "audit?type=session.opened")).body;
  expect(items).toMatchObject([{ actor: "user:ada", subject: path, data: { owner: "pia" } }]);
});

test("a call that waits for an agent ends when its caller is removed", async () => {
  const { pia, as } = await setUp("private");
  const sessionId = await pia.createSession("coding-agent", { visibility: "private" });
  await pia.join(sessionId);
  await as("pia", "PUT", `sessions/${sessionId}/members/ben`);
  const call = as("ben", "POST", "turns", { sessionId, text: "greet", permissions: "ask", questions: "ask" });
  await pia.next("session_state", ({ status }) => status === "waiting");
  await as("pia", "DELETE", `sessions/${sessionId}/members/ben`);
  expect((await call).body.code).toBe("SESSION_NOT_FOUND");
});

test("the tenant sets the default, and the fork of a private session is private", async () => {
  const { path, as } = await setUp("private");
  const create = async (fields: object) => (await as("ben", "POST", "sessions", { agentType: "echo", ...fields })).body.visibility;
  const set = (value: unknown) => as("ada", "PATCH", "settings", { settings: { "sessions.defaultVisibility": value } });
  expect(await create({})).toBeUndefined();
  expect((await as("pia", "POST", `${path}/fork`, {})).body.visibility).toBe("private");
  expect((await set("secret")).status).toBe(400);
  await set("private");
  expect([await create({}), await create({ visibility: "tenant" })]).toEqual(["private", undefined]);
});

test("an export has only the sessions that its caller sees, and an import keeps them private", async () => {
  const { sessionId, as, exported } = await setUp("private");
  expect((await as("ada", "POST", "exports", { what: "session", sessionId })).status).toBe(404);
  const [ofAda, ofPia] = await Promise.all([exported("ada"), exported("pia")]);
  expect([ofAda, ofPia].map(({ report }) => report.counts.find(({ kind }: { kind: string }) => kind === "sessions")?.done ?? 0)).toEqual([
    0, 1,
  ]);
  const problems = async (user: string, { id }: { id: string }) => (await as(user, "GET", `exports/${id}/problems`)).body.items;
  expect([await problems("ada", ofAda), await problems("ben", await exported("ben"))]).toMatchObject([[{}], []]);
  await as("pia", "POST", "imports", { fileId: ofPia.file.id, copyExisting: true });
  const listed = async (user: string) => (await as(user, "GET", "sessions")).body.items;
  await expect.poll(() => listed("pia")).toHaveLength(2);
  expect(await listed("ben")).toEqual([]);
});

test("private sessions start no automations, and webhooks only learn of an opening", async () => {
  const { gateway, pia, sessionId, as } = await setUp("private");
  const types = ["turn.completed", "session.opened"];
  const webhook = (await as("ada", "POST", "webhooks", { url: `${gateway.url}/health`, types })).body;
  const triggers = [{ type: "event", types: ["turn.completed"] }];
  const automation = (await as("pia", "POST", "automations", { name: "Review", agentType: "echo", prompt: "Look", triggers })).body;
  await pia.runTurn(sessionId, SECRET);
  await as("ada", "POST", `private-sessions/${sessionId}/open`);
  const open = await pia.createSession();
  await pia.join(open);
  await pia.runTurn(open, "open");
  const runs = async () => (await as("ben", "GET", `automations/${automation.id}/runs`)).body.items;
  await expect.poll(runs).not.toHaveLength(0);
  expect(await runs()).toHaveLength(1);
  const deliveries = async () => (await as("ada", "GET", `webhooks/${webhook.id}/deliveries`)).body.items;
  await expect.poll(async () => (await deliveries()).length).toBeGreaterThan(1);
  expect((await deliveries()).at(-1)).toMatchObject({ type: "session.opened" });
});

test("an import does not get the ID of a deleted private session, and with it its files", async () => {
  const { gateway, sessionId, path, as, upload, attach } = await setUp("tenant");
  const ben = new TransferClient(gateway, "acme~ben");
  const { archive } = await ben.export({ what: "session", sessionId });
  await as("pia", "PATCH", path, { visibility: "private" });
  const fileId = await upload("pia", SECRET, "?draft=true");
  await attach(fileId);
  await as("pia", "DELETE", path);
  // Its entries have expired.
  changeRows(registryPath(gateway.dataDir, gateway.tenantId("acme")), `DELETE FROM journal WHERE subject = '${path}'`);
  const { report } = await ben.import(archive);
  expect(report?.sessionIds).toHaveLength(1);
  expect((await as("ben", "GET", `files/${fileId}/content`)).text).not.toContain(SECRET);
});

test.each(["private", "tenant"] as const)(
  "the turns of somebody who loses a %s session end, and those of others run",
  async (visibility) => {
    const { agents, pia, ben, as } = await setUp(visibility);
    const sessionId = await pia.createSession("scripted", { visibility });
    const path = `sessions/${sessionId}`;
    if (visibility === "private") await as("pia", "PUT", `${path}/members/ben`);
    await pia.join(sessionId);
    const turn = { type: "run_turn", sessionId, text: "of Ben", whenBusy: "queue" };
    const { turnId = "" } = await ben.request(turn, "ack");
    await agents.next();
    await ben.request(turn, "ack");
    await pia.request({ ...turn, text: "of Pia" }, "ack");
    await (visibility === "private" ? as("pia", "DELETE", `${path}/members/ben`) : as("pia", "PATCH", path, { visibility: "private" }));
    expect(await pia.turnEnd(turnId)).toMatchObject({ type: "turn_stopped" });
    const next = await agents.next();
    expect(next.input.text).toBe("of Pia");
    next.complete();
  },
);

test("a turn that was being accepted while its user lost access does not reach the agent", async () => {
  const { session, accept, events } = await openTestSessions();
  const { begin } = await accept("ben");
  session.record.visibility = "private";
  begin();
  await expect.poll(events).toContainEqual(expect.objectContaining({ type: "turn_error", code: "FORBIDDEN" }));
});

test("an auditor learns no setting, key or MCP server of a private session before opening it", async () => {
  const { gateway, pia, as } = await setUp("private");
  const mcpServers = { payroll: { url: `${gateway.url}/health` } };
  const sessionId = await pia.createSession("scripted", { mcpServers, settings: { options: { payslip: true } } });
  const editor = await RawClient.initialized(gateway.url, { token: "acme~pia" });
  await editor.result("config/set", { scope: "session", sessionId, key: "payday", value: 1 });
  const read = async (path: string) => (await as("ada", "GET", path)).text;
  const found = async () => (await as("ada", "GET", "search?q=payday")).body.total;
  await expect.poll(found).toBe(1);
  await as("pia", "PATCH", `sessions/${sessionId}`, { visibility: "private" });
  for (const path of ["journal", "audit", "audit/export?format=csv", "audit/export"]) {
    expect(await read(path), path).toContain("session.access_changed");
    expect(await read(path), path).not.toMatch(/payroll|payslip|payday/);
  }
  expect(await read("audit?search=payday")).not.toContain(sessionId);
  expect(await read("search/suggest?q=payd")).not.toContain("payday");
  expect(await found()).toBe(0);
  await as("ada", "POST", `private-sessions/${sessionId}/open`);
  for (const word of ["payroll", "payslip", "payday"]) expect(await read("audit")).toContain(word);
});

test("the answer of an ended run has the readers of its session", async () => {
  const { as } = await setUp("private");
  const triggers = [{ type: "event", types: ["job.dead"] }];
  const { id } = (await as("ada", "POST", "automations", { name: "Review", agentType: "echo", prompt: SECRET, triggers })).body;
  const run = `automation-runs/${(await as("ada", "POST", `automations/${id}/run`)).body.id}`;
  const paths = [run, "automations", `automations/${id}`, `automations/${id}/runs`];
  const shown = () => Promise.all(paths.map(async (one) => (await as("ben", "GET", one)).text.includes('"answer"')));
  await expect.poll(shown).not.toContain(false);
  const path = `sessions/${(await as("ada", "GET", run)).body.sessionId}`;
  await as("ada", "PATCH", path, { visibility: "private" });
  expect(await shown()).not.toContain(true);
  await as("ada", "PUT", `${path}/members/ben`);
  expect(await shown()).not.toContain(false);
});

test("a run does not show the answer from a session that has become private meanwhile", async () => {
  const { agents, as } = await setUp("private");
  const triggers = [{ type: "event", types: ["job.dead"] }];
  const { id } = (await as("ada", "POST", "automations", { name: "Review", agentType: "scripted", prompt: "Look", triggers })).body;
  await as("ada", "POST", `automations/${id}/run`);
  const turn = await agents.next();
  const run = async () => (await as("ben", "GET", `automations/${id}/runs`)).body.items[0];
  await as("ada", "PATCH", `sessions/${(await run()).sessionId}`, { visibility: "private" });
  turn.complete();
  await expect.poll(run).toMatchObject({ status: "failed", error: { code: "INVALID_STATE" } });
});

test("a connection without session:read learns of no session", async () => {
  const { gateway, pia, ben, as } = await setUp("tenant");
  await as("ada", "PUT", "roles/chat", { permissions: ["room:read"] });
  await as("ada", "PATCH", "members/eve", { role: "chat" });
  const eve = await gateway.connect("acme~eve");
  const sessionId = await pia.createSession();
  await ben.next("session_created", ({ session }) => session.id === sessionId);
  await eve.request({ type: "ping" }, "pong");
  expect(JSON.stringify(eve.heard)).not.toContain(sessionId);
});

test("a deleted file is listed only for its uploader and those with file:manage", async () => {
  const { as, upload } = await setUp("tenant");
  await as("pia", "DELETE", `files/${await upload("pia", SECRET)}`);
  const listed = async (user: string) => (await as(user, "GET", "files?deleted=true")).body.items.length;
  expect(await Promise.all(["pia", "ada", "ben"].map(listed))).toEqual([1, 1, 0]);
});
