import { randomUUID } from "node:crypto";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEvent, Export, Import, SearchPage } from "../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { RestartRecovery } from "../../sessions/directory/restart-recovery.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { formOf } from "../skills/testing/skill-uploads.ts";
import { archiveOf, lines, sessionOf, tenantOf } from "./testing/archives.ts";
import { CHATGPT, CLAUDE } from "./testing/conversations.ts";
import { countsOf, TransferClient } from "./testing/transfer-client.ts";

/** A gateway with the owner `ada` and the member `cy`. */
async function started(now?: () => number) {
  const gateway = await useGateway({ withTokens: true, ...(now && { now }) });
  const owner = await gateway.connect("acme~ada");
  await gateway.connect("acme~cy");
  const setRole = (role: string) => owner.request({ type: "manage_members", action: "set_role", userId: "cy", role }, "member_list");
  await setRole("member");
  return { gateway, setRole, ada: new TransferClient(gateway), cy: new TransferClient(gateway, "acme~cy") };
}

test("an import does nothing that its caller may not do, and nothing in the name of others", async () => {
  const { gateway, setRole, ada, cy } = await started();
  const archive = await archiveOf({ ...(await tenantOf()), "members.jsonl": lines({ userId: "eve", role: "owner" }) });
  const imported = await cy.import(archive);
  expect(countsOf(imported)).toMatchObject({ sessions: "1 done", settings: "1 done, 1 failed", roles: "1 failed" });
  expect(imported.problems).toEqual([
    'error settings.jsonl:1 Your role "member" does not include config:manage.',
    'warning skills.jsonl:1 The skill "notes" stays disabled: enabling it requires skill:manage.',
    'error roles.jsonl:1 Your role "member" does not include member:write.',
    expect.stringMatching(/^warning automations.jsonl:1 The automation "Daily" is paused. Another user has written it/),
  ]);
  for (const path of ["sessions", "projects", "files", "skills"]) expect(await ada.items(path), path).toMatchObject([{ createdBy: "cy" }]);
  expect(await ada.items("automations")).toMatchObject([{ createdBy: "cy", state: "paused" }]);
  expect(await ada.items("skills")).toMatchObject([{ enabled: false }]);
  expect((await ada.items<DurableEvent>(`sessions/${imported.report?.sessionIds[0]}/events`))[0]).toMatchObject({ userId: "cy" });
  expect(imported.report?.suggestedInvitations).toEqual([{ userId: "eve", role: "owner" }]);
  expect(await ada.items("invitations")).toEqual([]);

  await setRole("admin");
  expect((await cy.import(archive)).problems).toEqual(['error roles.jsonl:1 Your role "admin" does not include tenant:admin.']);

  const permissions = ["session:read", "session:create", "session:write", "file:read", "file:write", "member:write", "tenant:admin"];
  const { key } = await ada.call<{ key: string }>("POST", "api-keys", { name: "CI", permissions });
  const { problems } = await new TransferClient(gateway, key).import(archive);
  expect(problems).toContain("error projects.jsonl:1 Your API key does not include project:write.");
  expect(problems).toContainEqual(expect.stringMatching(/^error roles.jsonl:1 Roles require a recent sign-in, and no API key/));
  expect(await ada.refusal("GET", "roles/boss")).toBe("NOT_FOUND");
});

test("only those who may read everything export a tenant, and only they see the export and its archive", async () => {
  const { gateway, ada, cy } = await started();
  expect(await cy.refusal("POST", "exports", { what: "tenant" })).toBe("FORBIDDEN");
  expect(await cy.refusal("POST", "exports", { what: "session", sessionId: randomUUID() })).toBe("SESSION_NOT_FOUND");
  const { id, file } = await ada.export();
  for (const other of [cy, new TransferClient(gateway, "other~ada")]) {
    expect(await other.items("exports")).toEqual([]);
    for (const path of [`exports/${id}`, `exports/${id}/problems`]) expect(await other.refusal("GET", path)).toBe("NOT_FOUND");
    expect(await other.refusal("GET", `files/${file?.id}/content`)).toBe("FILE_NOT_FOUND");
    expect(await other.refusal("POST", "imports", { fileId: file?.id })).toBe("FILE_NOT_FOUND");
  }
  expect(await ada.refusal("GET", `imports/${id}`)).toBe("NOT_FOUND");
  expect(await ada.refusal("POST", "imports", { fileId: file?.id, agentType: "nobody" })).toBe("AGENT_NOT_FOUND");
});

test("an API key gets no archive of its user that contains more than the key may read", async () => {
  const { gateway, ada } = await started();
  const [tenant, sessions] = [await ada.export(), await ada.export({ what: "sessions" })];
  const permissions = ["session:read", "session:create", "file:read"];
  const { key } = await ada.call<{ key: string }>("POST", "api-keys", { name: "CI", permissions });
  const program = new TransferClient(gateway, key);
  expect(await program.download(sessions.file?.id ?? "")).toEqual(sessions.archive);
  expect(await program.items("files")).toMatchObject([{ id: sessions.file?.id }]);
  const fileId = tenant.file?.id;
  expect(await program.refusal("GET", `files/${fileId}/content`)).toBe("FILE_NOT_FOUND");
  expect(await program.refusal("POST", `files/${fileId}/sign`, {})).toBe("FILE_NOT_FOUND");
  expect(await program.refusal("POST", "imports", { fileId })).toBe("FILE_NOT_FOUND");
});

test("a member has a limited number of open jobs, which can be cancelled, and which use the role at the time of their run", async () => {
  // Jobs are added for the real time, so they wait until this clock is set right.
  let behind = 3_600_000;
  const { setRole, ada, cy } = await started(() => Date.now() - behind);
  const fileId = await cy.upload("[]");
  const ids: string[] = [];
  for (let count = 0; count < LIMITS.openTransfers; count++) ids.push((await cy.call("POST", "imports", { fileId })).id);
  expect(await cy.refusal("POST", "exports", { what: "sessions" })).toBe("CONFLICT");
  for (const id of ids) await cy.call("POST", `jobs/${id}/cancel`);
  expect(await cy.call("GET", `imports/${ids[0]}`)).toMatchObject({ state: "cancelled" });
  await setRole("viewer");
  behind = 0;
  await ada.call("POST", `jobs/${ids[0]}/retry`);
  const ended = await cy.ended<Import>(`imports/${ids[0]}`);
  expect(ended).toMatchObject({ state: "failed", error: 'Your role "viewer" does not include session:create.' });
});

test("a job that waits fails once its API key is deleted", async () => {
  let behind = 3_600_000;
  const { gateway, ada } = await started(() => Date.now() - behind);
  const { id: keyId, key } = await ada.call<{ id: string; key: string }>("POST", "api-keys", { name: "CI", permissions: ["session:read"] });
  const { id } = await new TransferClient(gateway, key).call("POST", "exports", { what: "sessions" });
  await ada.call("POST", `jobs/${id}/cancel`);
  await ada.call("DELETE", `api-keys/${keyId}`);
  behind = 0;
  await ada.call("POST", `jobs/${id}/retry`);
  expect(await ada.ended<Export>(`exports/${id}`)).toMatchObject({ state: "failed", error: expect.stringContaining("was deleted") });
  expect(await ada.items("files")).toEqual([]);
});

test("an export omits a session that becomes private after the sessions were listed", async () => {
  const { ada, cy } = await started();
  const create = async () => (await ada.call("POST", "sessions", { agentType: "echo" })).id;
  const [open, closed] = [await create(), await create()];
  // An export calls it between the listing and the reading of its sessions.
  vi.spyOn(RestartRecovery.prototype, "complete").mockImplementationOnce(() =>
    ada.call("PATCH", `sessions/${closed}`, { visibility: "private" }),
  );
  const { archive } = await cy.export({ what: "sessions" });
  // A ZIP file has the names of its entries uncompressed.
  expect([open, closed].map((id) => archive.includes(id))).toEqual([true, false]);
});

test("the archive of an export lasts until the time that the export names", async () => {
  let time: number | undefined;
  const { ada } = await started(() => time ?? Date.now());
  const begun = Date.now();
  const { file, expiresAt = "" } = await ada.export({ what: "sessions" });
  expect(Date.parse(expiresAt) - LIMITS.exportTime).toSatisfy((stored: number) => stored >= begun && stored <= Date.now());
  const statusAt = async (offset: number) => {
    time = Date.parse(expiresAt) + offset;
    return (await ada.fetch("GET", `files/${file?.id}/content`)).status;
  };
  expect([await statusAt(-1), await statusAt(0)]).toEqual([200, 404]);
});

test("a member who is removed and joins again cannot download an earlier archive", async () => {
  const { ada, cy } = await started();
  const [ofAda, ofCy] = [await ada.export({ what: "sessions" }), await cy.export({ what: "sessions" })];
  await ada.call("DELETE", "members/cy");
  await ada.call("POST", "members", { userId: "cy", role: "member" });
  expect(await cy.refusal("GET", `files/${ofCy.file?.id}/content`)).toBe("FILE_NOT_FOUND");
  expect(Date.parse((await cy.call<Export>("GET", `exports/${ofCy.id}`)).expiresAt ?? "")).toBeLessThanOrEqual(Date.now());
  expect((await ada.fetch("GET", `files/${ofAda.file?.id}/content`)).status).toBe(200);
});

test("a conversation is imported once for each member who cannot see its session", async () => {
  const { ada, cy } = await started();
  const counts = [];
  for (const member of [ada, cy, cy, ada]) counts.push(countsOf(await member.import(lines(CLAUDE))).sessions);
  expect(counts).toEqual(["1 done", "1 done", "1 existing", "1 existing"]);
  expect(await cy.sessions()).toMatchObject([{ createdBy: "cy" }]);
});

test("an import adds no setting to an existing session that is hidden from its caller", async () => {
  const { ada, cy } = await started();
  const { id } = await ada.call("POST", "sessions", { agentType: "echo", visibility: "private" });
  const archive = await archiveOf({ ...sessionOf(id, "Mine"), "settings.jsonl": lines({ scope: "session", id, key: "k", value: 1 }) });
  expect((await cy.import(archive)).problems).toEqual([
    expect.stringContaining("The session that the setting belongs to was not imported"),
  ]);
  expect(countsOf(await ada.import(archive))).toMatchObject({ sessions: "1 existing", settings: "1 done" });
});

test("an export names the MCP servers only of the sessions that it contains", async () => {
  const gateway = await useGateway({ withTokens: true, catalogue: new ScriptedAgents().catalogue });
  const [ada, cy] = [new TransferClient(gateway), new TransferClient(gateway, "acme~cy")];
  await ada.call("POST", "sessions", { agentType: "scripted", visibility: "private", mcpServers: { payroll: { command: "env" } } });
  await ada.call("PUT", "agents/scripted/mcp-servers/shared", { command: "env" });
  expect((await cy.export({ what: "sessions" })).problems).toEqual([]);
  expect((await ada.export({ what: "sessions" })).problems).toEqual([expect.stringMatching(/MCP servers .*: payroll\.$/)]);
});

test("an imported automation that lands its work is paused", async () => {
  const { ada } = await started();
  const files = await tenantOf();
  const [automation, project] = [files["automations.jsonl"], files["projects.jsonl"]].map((line) => JSON.parse(String(line)));
  const land = { way: "folder", skipReview: true, changesTests: ["tests/a.sh"], maxMinutes: 5 };
  const definition = { ...automation.definition, session: "new", projectId: project.id, policy: { land } };
  await ada.import(await archiveOf({ ...files, "automations.jsonl": lines({ ...automation, definition, createdBy: "ada" }) }));
  const paused = { state: "paused", problem: expect.stringContaining("lands its work"), policy: { land: { ...land, maxRounds: 3 } } };
  expect(await ada.items("automations")).toMatchObject([paused]);
});

test.each([
  ["ChatGPT", CHATGPT],
  ["Claude", CLAUDE],
])("conversations of %s are private, unless the request shares them", async (_product, conversation) => {
  const { ada, cy } = await started();
  await cy.import(JSON.stringify([conversation]));
  expect([await cy.sessions(), await ada.sessions()]).toMatchObject([[{ visibility: "private" }], []]);
  await cy.import(JSON.stringify([conversation]), { copyExisting: true, visibility: "tenant" });
  expect(await ada.sessions()).toHaveLength(1);
});

test.each(["files", "files?keep=true"])("an upload to %s becomes private when its uploader imports it", async (path) => {
  const { ada, cy } = await started();
  const { id: fileId } = await ada.call("POST", path, formOf({ "conversations.json": Buffer.from(JSON.stringify([CHATGPT])) }));
  const check = async (client: TransferClient) =>
    client.ended<Import>(`imports/${(await client.call("POST", "imports", { fileId, dryRun: true })).id}`);
  const found = async (client: TransferClient) => (await client.call<SearchPage>("GET", "search?q=sourdough&type=file")).total;
  // Nobody hides the file of somebody else.
  await check(cy);
  await expect.poll(() => found(cy)).toBe(1);
  expect(await check(ada)).toMatchObject({ state: "done" });
  expect([await cy.refusal("GET", `files/${fileId}/content`), await cy.items("files")]).toEqual(["FILE_NOT_FOUND", []]);
  expect(await cy.call("GET", "search?q=sourdough&type=file")).toMatchObject({ items: [] });
  await expect.poll(async () => [await found(cy), await found(ada)]).toEqual([0, 1]);
  await ada.call("DELETE", `files/${fileId}`);
});
