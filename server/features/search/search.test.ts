import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { SearchPage } from "../../../generated/gateway/types.ts";
import { storeSession } from "../../agents/acp/session/agent-memory.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { MemoryFile } from "../../sessions/agent/agent-files.ts";
import { claudeLog, LOGIN_FIX } from "../import-export/testing/agent-logs.ts";
import { TransferClient } from "../import-export/testing/transfer-client.ts";
import { formOf, skillText, uploadSkill } from "../skills/testing/skill-uploads.ts";
import { ADA, bracketed, indexBytes, PATIENT, startSearchedGateway } from "./testing/searched-gateway.ts";

const typesOf = ({ items }: SearchPage) => [...new Set(items.map(({ type }) => type))].sort();

test("a listing has each result once, while results are renamed, deleted and added", async () => {
  const { client, search, call } = await startSearchedGateway();
  const ids: string[] = [];
  for (let count = 0; count < 7; count++) ids.push(await client.createSession("echo", { name: `Walnuts ${count}` }));
  const listed: string[] = [];
  for (let cursor: string | null = ""; cursor !== null;) {
    const page: SearchPage = await search("walnut", { type: "session", limit: "2", ...(cursor === "" ? {} : { cursor }) });
    listed.push(...page.items.map(({ sessionId }) => sessionId ?? ""));
    expect(listed.length).toBeLessThanOrEqual(ids.length);
    // A whole word ranks higher.
    await call("PATCH", `/sessions/${ids.find((id) => !listed.includes(id)) ?? listed.at(-1)}`, { name: "Walnut" });
    await call("DELETE", `/sessions/${page.items[0]?.sessionId}`);
    for (const name of ["Walnut", "Walnuts"]) await client.createSession("echo", { name });
    cursor = page.nextCursor;
  }
  expect(listed.toSorted()).toEqual(ids.toSorted());
});

test("a turn is found as soon as it has ended, with its session, author and marks, page by page", async () => {
  const { gateway, search, converse, suggest } = await startSearchedGateway();
  const { sessionId, turnIds } = await converse(["Why is the Café closed?"], { name: "Opening hours" });
  expect(existsSync(new Layout(gateway.dataDir).searchIndex(gateway.tenantId("acme")))).toBe(false);
  const { items, ...page } = await search("cafe clo");
  expect(items.map(({ role }) => role)).toEqual(["agent", "user"]);
  expect(items[1]).toMatchObject({ type: "message", subject: `sessions/${sessionId}`, sessionId, turnId: turnIds[0], userId: "ada" });
  expect(items.map(({ title }) => bracketed(title))).toEqual(["Opening hours", "Opening hours"]);
  expect(bracketed(items[1]?.snippet ?? [])).toBe("Why is the [Café] [clo]sed?");
  expect(page).toMatchObject({ total: 2, truncated: false, nextCursor: null });
  expect(page.facets).toMatchObject({
    agentType: [{ value: "echo", count: 2 }],
    userId: [{ value: "ada", count: 1 }],
    month: [{ count: 2 }],
  });
  const first = await search("cafe", { limit: "1" });
  const second = await search("cafe", { limit: "1", cursor: first.nextCursor ?? "" });
  expect([...first.items, ...second.items].map(({ role }) => role)).toEqual(["agent", "user"]);
  expect(second.nextCursor).toBeNull();
  expect(await suggest("why ca")).toEqual(["why Café"]);

  const other = await converse(["Another cafe"], {});
  expect((await search("cafe", { sessionId: other.sessionId.toUpperCase(), type: "message" })).total).toBe(2);
  await expect.poll(async () => (await search("another", { type: "session" })).total, PATIENT).toBe(1);
  const status = async (query: string) => (await gateway.request("GET", `/api/v1/search?${query}`, { token: ADA })).status;
  const invalid = ["", "q=", `q=${"a".repeat(257)}`, "q=a&cursor=x", "q=a&type=user", "q=a&from=2026-13-45T00:00:00.000Z"];
  expect(await Promise.all(invalid.map(status))).toEqual(invalid.map(() => 400));
  expect(await Promise.all([`q=${"a".repeat(256)}`, "q=%00%22*", `q=${"aB+".repeat(85)}`].map(status))).toEqual([200, 200, 200]);
});

test("the texts around a tool call are separate words", async () => {
  const agents = new ScriptedAgents();
  const { client, search } = await startSearchedGateway({ catalogue: agents.catalogue });
  const sessionId = await client.createSession("scripted", { name: "Talk" });
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  const { output } = await agents.next();
  output.text("Looking");
  output.emit({ type: "tool_call_start", toolCallId: "a", toolName: "look" });
  output.text("Found");
  await client.request({ type: "stop_turn", sessionId }, "ack");
  await client.turnEnd(turnId);
  expect(bracketed((await search("found")).items[0]?.snippet ?? [])).toMatch(/^Looking\s+\[Found\]$/);
});

test("guidance is found, and so is the text of turns that were stopped or have failed", async () => {
  const agents = new ScriptedAgents();
  const { client, search } = await startSearchedGateway({ catalogue: agents.catalogue });
  const sessionId = await client.createSession("scripted", { name: "Talk" });
  await client.join(sessionId);
  for (const ending of ["stopped", "failed"]) {
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
    const turn = await agents.next();
    turn.output.text(`marker ${ending}`);
    await client.request({ type: "steer", sessionId, content: "marker guidance" }, "ack");
    if (ending === "stopped") await client.request({ type: "stop_turn", sessionId }, "ack");
    else agents.crash();
    await client.turnEnd(turnId);
  }
  const snippets = (await search("marker")).items.map(({ snippet }) => bracketed(snippet));
  expect(snippets).toEqual(["[marker] failed", "[marker] guidance", "[marker] stopped", "[marker] guidance"]);
});

test("the error of a turn is found, and so is every part of a long answer, as one result", async () => {
  const agents = new ScriptedAgents();
  const { client, search } = await startSearchedGateway({ catalogue: agents.catalogue });
  const sessionId = await client.createSession("scripted", { name: "Talk" });
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  const filler = "x ".repeat(LIMITS.searchTextLength / 2 - 4);
  (await agents.next()).output.text(`${filler}quokka wombat ${filler}quokka numbat`);
  agents.crash();
  const { message } = (await client.turnEnd(turnId)) as { message: string };
  for (const query of [`"${message.replaceAll('"', "")}"`, '"quokka wombat"', "numbat", "quokka"])
    expect((await search(query, { type: "message" })).items, query).toMatchObject([{ turnId, role: "agent" }]);
});

test("forks share their messages, rewinds and deletions remove them, and deleted words leave the index file", async () => {
  const { gateway, client, search, prompts, converse, call, suggest } = await startSearchedGateway();
  const { sessionId, turnIds } = await converse(["zebra crossing", "zebra quagga"]);
  const fork = await call("POST", `/sessions/${sessionId}/fork`, { name: "Copy" });
  expect((await search("zebra")).items.map((hit) => hit.sessionId)).toEqual(Array(4).fill(sessionId));
  expect((await search("zebra", { sessionId: fork.id })).total).toBe(4);

  await call("POST", `/sessions/${sessionId}/rewind`, { turnId: turnIds[1] });
  await client.runTurn(sessionId, "zebra okapi");
  expect(await prompts("zebra", { sessionId })).toEqual(["[zebra] okapi", "[zebra] crossing"]);
  await call("PATCH", `/sessions/${fork.id}`, { name: "Savanna" });
  expect((await search("quagga")).items.map(({ title }) => bracketed(title))).toEqual(["Savanna", "Savanna"]);
  expect([(await search("copy")).total, (await search("savanna")).total]).toEqual([0, 1]);

  expect(indexBytes(gateway)).toContain("okapi");
  await call("DELETE", `/sessions/${sessionId}`);
  // Without a further search.
  await expect.poll(() => indexBytes(gateway).includes("okapi"), PATIENT).toBe(false);
  expect(await prompts("zebra")).toEqual(["[zebra] quagga", "[zebra] crossing"]);
  expect(await suggest("oka")).toEqual([]);
});

test("each kind of resource is found by those who may read it, until it is deleted", async () => {
  const { gateway, client, search, converse, call, suggest } = await startSearchedGateway();
  const project = await call("POST", "/projects", { name: "Zoo" });
  const { sessionId } = await converse(["walrus tusks"], { name: "Walrus" });
  const form = formOf({ "notes.md": "The walrus sleeps.", "walrus.bin": Buffer.from("\0hidden") });
  const uploaded = await fetch(`${gateway.url}/api/v1/files`, { method: "POST", headers: { authorization: `Bearer ${ADA}` }, body: form });
  const { items: files } = (await uploaded.json()) as { items: { id: string }[] };
  const skill = await uploadSkill(gateway, formOf({ "SKILL.md": skillText("feeding", "Feeds a walrus.") }));
  const automation = await call("POST", "/automations", { name: "Nightly", agentType: "echo", prompt: "Count each walrus" });
  await call("PATCH", "/settings", { settings: { "walrus.colour": "hidden" } });
  const all = ["automation", "entry", "file", "message", "session", "setting", "skill"];
  await expect.poll(async () => typesOf(await search("walrus")), PATIENT).toEqual(all);
  expect((await search("walrus")).items.at(-1)).toMatchObject({ type: "entry", subject: "settings/walrus.colour", userId: "ada" });
  expect((await search("hidden")).total).toBe(0);

  await gateway.connect("acme~bob");
  const needs = {
    "file:read": "file",
    "skill:read": "skill",
    "automation:read": "automation",
    "config:read": "setting",
    "audit:read": "entry",
  };
  await call("PUT", "/roles/reader", { permissions: ["session:read"] });
  await client.request({ type: "manage_members", action: "set_role", userId: "bob", customRole: "reader" }, "member_list");
  expect(typesOf(await search("session created", {}, "acme~bob"))).toEqual(["entry"]);
  expect([await suggest("slee"), await suggest("slee", "acme~bob")]).toEqual([["sleeps"], []]);
  for (const [permission, type] of Object.entries(needs)) {
    await call("PUT", "/roles/reader", { permissions: ["session:read", permission] });
    const page = await search("walrus", {}, "acme~bob");
    expect(typesOf(page)).toEqual(["message", "session", type].sort());
    expect(page.facets.type.map(({ value }) => value).sort()).toEqual(typesOf(page));
  }
  expect((await search("walrus", {}, "other~eve")).total).toBe(0);

  await call("PATCH", `/sessions/${sessionId}`, { projectId: project.id });
  expect((await search("walrus", { projectId: project.id })).facets.projectId).toEqual([{ value: project.id, count: 3 }]);
  const paths = [
    `/sessions/${sessionId}`,
    `/skills/${skill.body.id}`,
    `/automations/${automation.id}`,
    ...files.map(({ id }) => `/files/${id}`),
  ];
  for (const path of paths) await call("DELETE", path);
  await call("PATCH", "/settings", { settings: { "walrus.colour": null } });
  await expect.poll(async () => typesOf(await search("walrus")), PATIENT).toEqual(["entry"]);
});

test("imported sessions are found, and the archive of an export only by the user who made it", async () => {
  const { gateway, search, prompts, converse } = await startSearchedGateway();
  await converse(["walrus tusks"]);
  const { archive, file } = await new TransferClient(gateway).export();
  await gateway.connect("acme~bob");
  expect((await search("zip", { type: "file" })).items).toMatchObject([{ subject: `files/${file?.id}` }]);
  expect((await search("zip", { type: "file" }, "acme~bob")).total).toBe(0);
  expect((await search("walrus", {}, "other~eve")).total).toBe(0);
  await new TransferClient(gateway, "other~eve").import(archive);
  expect((await search("walrus", {}, "other~eve")).items.map(({ role }) => role)).toEqual(["agent", "user"]);
  expect(await prompts("walrus")).toEqual(["[walrus] tusks"]);
});

test("commands, errors and changed paths are found by those who see the session, until they are rewound", async () => {
  const agents = new ScriptedAgents();
  const { gateway, client, search, call } = await startSearchedGateway({ catalogue: agents.catalogue });
  await gateway.connect("acme~ben");
  const sessionId = await client.createSession("scripted", { name: "Talk", visibility: "private" });
  const workspace = new Layout(gateway.dataDir).workspace(sessionId);
  execFileSync("git", ["init", "-q", workspace]);
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  const turn = await agents.next();
  // The folder has no versions of files, so only the checkpoint knows of the change.
  mkdirSync(join(workspace, "node_modules/tax"), { recursive: true });
  writeFileSync(join(workspace, "node_modules/tax/rate.js"), "");
  turn.output.emit({ type: "tool_call_start", toolCallId: "a", toolName: "shell", kind: "execute" });
  turn.output.emit({ type: "tool_call", toolCallId: "a", toolName: "shell", input: { command: "make --jobs tax/rate.js" } });
  turn.output.emit({ type: "tool_error", toolCallId: "a", message: `${"building ".repeat(40)}\u001b[31mENOSPC` });
  await client.request({ type: "stop_turn", sessionId }, "ack");
  await client.turnEnd(turnId);
  const found = async (q: string, filter = {}) => (await search(q, { type: "message", ...filter })).items.map(({ activity }) => activity);
  for (const path of ["tax/rate.js", "rate.js"]) expect(await found(path)).toEqual(["file_change", "tool_call"]);
  for (const path of ["tax/rate.js:12:3", "rate.js#L7", "/code/node_modules/tax/rate.js", "C:\\code\\node_modules\\tax\\rate.js(1,2)"]) {
    expect(await found(path)).toEqual(["file_change"]);
    expect((await search(path, {}, "acme~ben")).total).toBe(0);
  }
  expect(await found("/code/other/rate.js")).toEqual([]);
  expect(await found("rate", { activity: "file_change" })).toEqual(["file_change"]);
  expect((await search('"make --jobs" "ENOSPC"')).items).toMatchObject([{ type: "message", role: "agent", sessionId, turnId }]);
  expect((await search("rate.js", {}, "acme~ben")).total).toBe(0);
  const headers = { authorization: `Bearer ${ADA}`, "content-type": "application/octet-stream", "if-none-match": "*" };
  expect(
    (await fetch(`${gateway.url}/api/v1/sessions/${sessionId}/files/raw?path=notes.md`, { method: "PUT", headers, body: "x" })).status,
  ).toBe(200);
  expect(await found("notes.md")).toEqual(["file_change"]);

  await call("POST", `/sessions/${sessionId}/rewind`, { turnId });
  expect([await found("rate.js"), await found("ENOSPC"), await found("notes.md")]).toEqual([[], [], []]);
  expect(indexBytes(gateway)).not.toContain("enospc");
});

test("later pages keep the relaxed query, although a new text matches the typo", async () => {
  const { client, search } = await startSearchedGateway();
  const ids = [await client.createSession("echo", { name: "Walnut cake" }), await client.createSession("echo", { name: "Walnut oil" })];
  const parameters = { relax: "true", type: "session", limit: "1" };
  const first = await search("wlanut", parameters);
  expect([first.relaxedQuery, (await search("wlanut")).total]).toEqual(["walnut", 0]);
  await client.createSession("echo", { name: "Wlanut" });
  const second = await search("wlanut", { ...parameters, cursor: first.nextCursor ?? "" });
  expect([...first.items, ...second.items].map(({ sessionId }) => sessionId)).toEqual(ids.toReversed());
  expect(second.nextCursor).toBeNull();
});

test("the whole ID that an agent has for a session finds it, for those who see the session", async () => {
  const { gateway, client, search, converse, suggest } = await startSearchedGateway();
  const [logged, own] = ["facade00-07b5-42d4-a716-446655440000", crypto.randomUUID()];
  const { report } = await new TransferClient(gateway).import(claudeLog(LOGIN_FIX, { sessionId: logged }));
  const { sessionId } = await converse(["Hello"]);
  await storeSession(new MemoryFile(new Layout(gateway.dataDir), sessionId), { acpSessionId: own }, expect.fail as () => void);
  await client.runTurn(sessionId, `Is it ${own}?`);
  expect((await search(own)).items[0]).toMatchObject({ type: "session", sessionId });
  expect((await search(logged.toUpperCase())).items).toMatchObject([{ type: "session", sessionId: report?.sessionIds[0] }]);
  expect((await search(logged, { relax: "true" }, "acme~bob")).total).toBe(0);
  expect([(await search("facade")).total, await suggest("faca")]).toEqual([0, []]);
  expect((await search("talk", { type: "session" })).items).toMatchObject([{ snippet: [] }]);

  await storeSession(new MemoryFile(new Layout(gateway.dataDir), sessionId), { acpSessionId: "next" }, expect.fail as () => void);
  await client.runTurn(sessionId, "Again");
  for (const id of ["next", own]) expect((await search(id)).items[0]).toMatchObject({ type: "session", sessionId });
});
