import { createHash, randomUUID } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import { expect, test } from "vitest";
import { PERMISSIONS_OF } from "../../../generated/gateway/permissions.ts";
import type { InboxPage } from "../../../generated/gateway/types.ts";
import { GATEWAY, refName } from "../../../spec/test/gateway-model.ts";
import { modelValidator } from "../../../spec/test/reference-validators.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { ConcordanceCluster } from "../../test/fixtures/concordance-process.ts";
import { diskState, settle } from "../../test/fixtures/disk-state.ts";
import { storeJob } from "../../test/fixtures/stored-job.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";

const DEVICE = "phone";
const ROLE = "support";
const NO_TURN = "00000000-0000-4000-8000-000000000000";
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/** Headers that resumable uploads require. */
const TUS = { "upload-length": "2", "upload-offset": "0" };

interface Given {
  turnId?: string;
  deliveryId?: string;
  query?: string;
  body?: unknown;
  headers?: Record<string, string>;
}

/** A session with a turn that waits for an answer and a file of two versions, one that rests, and one whose only turn has ended. */
async function prepared(gateway: TestGateway, agents: ScriptedAgents) {
  const client = await gateway.connect("acme~ada");
  const [sessionId, resting] = [await client.createSession("scripted"), await client.createSession("scripted")];
  const write = async (session: string, content: string) => {
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId: session, text: content }, "ack");
    const turn = await agents.next();
    await mkdir(join(gateway.dataDir, "sessions", session, "workspace"), { recursive: true });
    await writeFile(join(gateway.dataDir, "sessions", session, "workspace", "file"), content);
    turn.output.text(content);
    turn.complete();
    await client.turnEnd(turnId);
    return turnId;
  };
  await client.join(sessionId);
  for (const content of ["one", "two"]) await write(sessionId, content);
  const ended = { id: await client.createSession("scripted"), turnId: "" };
  await client.join(ended.id);
  ended.turnId = await write(ended.id, "one");
  await client.request({ type: "run_turn", sessionId, text: "ask" }, "ack");
  const turn = await agents.next();
  const options = [{ optionId: "yes", name: "Yes", kind: "allow_once" as const }];
  void turn.output.requestPermission({ title: "May I?", options });
  const { requestId } = await client.next("permission_requested");
  return { client, sessionId, resting, ended, requestId };
}

/** Calls an endpoint, whose session, project or file stands in the path. */
function call(
  gateway: TestGateway,
  { method, path }: OperationModel,
  id: string,
  { query = "", turnId = NO_TURN, deliveryId = NO_TURN, ...given }: Given,
  token = "acme~ada",
) {
  const url =
    path
      .replace(/\{(sessionId|projectId|fileId|uploadId|token|skillId|invitationId|jobId|webhookId|itemId|automationId|runId)\}/, id)
      .replace("{deliveryId}", deliveryId)
      .replace("{step}", "decide")
      .replace("{tenantId}", "globex")
      .replace(/\{(export|import|gateway)Id\}/, id)
      .replace("{iteration}", "1")
      .replace("{hash}", createHash("sha256").update("one").digest("hex"))
      .replace("{deviceId}", DEVICE)
      .replace("{roomId}", "lobby")
      .replace("{userId}", "ada")
      .replace("{apiKeyId}", id.slice(0, 8))
      .replace("{name}", ROLE)
      .replace("{integration}", "github")
      .replace("{owner}/{repository}", "acme/website")
      .replace("{number}", "1")
      .replace("{agentType}", "coding-agent")
      .replace("{turnId}", turnId) + query;
  return gateway.request(method, url, { token, ...given });
}

const keyOf = ({ resource, name }: OperationModel) => `${resource}.${name}`;

test("every endpoint answers with its status, its headers, and a body of its type", async () => {
  const agents = new ScriptedAgents();
  agents.catalogue.prices = () => [{ reserve: "1" }];
  const gateway = await startTestGateway({
    withTokens: true,
    catalogue: agents.catalogue,
    config: { creditGrants: "tenant", operators: ["ada"], webhookNetworks: ["127.0.0.1"] },
  });
  const { client, sessionId, resting, ended, requestId } = await prepared(gateway, agents);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "later", whenBusy: "queue" }, "ack");
  const token = "acme~ada";
  const project = await gateway.request("POST", "/api/v1/projects", { token, body: { name: "A project" } });
  const { id: projectId } = (await project.json()) as { id: string };
  await gateway.request("PUT", `/api/v1/me/devices/${DEVICE}`, { token, body: { name: "A device" } });
  const form = {
    headers: { "content-type": "multipart/form-data; boundary=b" },
    body: '--b\r\nContent-Disposition: form-data; name="file"; filename="a.txt"\r\n\r\na\r\n--b--',
  };
  const { id: fileId } = (await (await gateway.request("POST", "/api/v1/files", { token, ...form })).json()) as { id: string };
  const begun = await gateway.request("POST", "/api/v1/uploads", { token, headers: TUS });
  const { id: uploadId } = (await begun.json()) as { id: string };
  const signed = await gateway.request("POST", `/api/v1/files/${fileId}/sign`, { token, body: {} });
  const { token: link } = (await signed.json()) as { token: string };
  const skillForm = {
    ...form,
    body: '--b\r\nContent-Disposition: form-data; name="file"; filename="SKILL.md"\r\n\r\n---\nname: a\ndescription: a\n---\r\n--b--',
  };
  const { id: skillId } = (await (await gateway.request("POST", "/api/v1/skills", { token, ...skillForm })).json()) as { id: string };
  const newKey = { name: "CI", permissions: ["session:read"] };
  const { id: keyId } = (await (await gateway.request("POST", "/api/v1/api-keys", { token, body: newKey })).json()) as { id: string };
  // The gateway is an endpoint, too. It rejects the deliveries.
  const newWebhook = { url: gateway.url, types: ["turn."] };
  const { id: webhookId } = (await (await gateway.request("POST", "/api/v1/webhooks", { token, body: newWebhook })).json()) as {
    id: string;
  };
  const tested = await gateway.request("POST", `/api/v1/webhooks/${webhookId}/test`, { token });
  const { id: deliveryId } = (await tested.json()) as { id: string };
  const newAutomation = { name: "Review", agentType: "scripted", prompt: "go", triggers: [{ type: "webhook", scheme: "none" }] };
  const automated = await gateway.request("POST", "/api/v1/automations", { token, body: newAutomation });
  const { id: automationId } = (await automated.json()) as { id: string };
  const steps = [{ type: "approval", name: "decide", question: "Continue?" }];
  const workflow = await gateway.request("POST", "/api/v1/automations", { token, body: { name: "Decide", steps } });
  const waitingRun = await gateway.request("POST", `/api/v1/automations/${((await workflow.json()) as { id: string }).id}/run`, { token });
  const { id: waitingRunId } = (await waitingRun.json()) as { id: string };
  const statusOf = async () => {
    const answer = await gateway.request("GET", `/api/v1/automation-runs/${waitingRunId}`, { token });
    return ((await answer.json()) as { status: string }).status;
  };
  await expect.poll(statusOf, { timeout: 60_000 }).toBe("waiting");
  const { id: runId } = (await (await gateway.request("POST", `/api/v1/automations/${automationId}/run`, { token })).json()) as {
    id: string;
  };
  await gateway.request("PUT", `/api/v1/roles/${ROLE}`, { token, body: { permissions: [] } });
  await gateway.request("PUT", `/api/v1/credentials/${ROLE}`, { token, body: { value: "a value" } });
  const invited = await gateway.request("POST", "/api/v1/invitations", { token, body: { role: "viewer" } });
  const invitation = (await invited.json()) as { id: string; token: string };
  const transfer = async (path: string, body: object) =>
    ((await (await gateway.request("POST", `/api/v1/${path}`, { token, body })).json()) as { id: string }).id;
  const [exportId, importId] = [await transfer("exports", { what: "sessions" }), await transfer("imports", { fileId })];
  const jobId = storeJob(gateway.dataDir, "acme");
  await gateway.request("POST", "/api/v1/me/notifications/test", { token, body: { channel: "inbox" } });
  const inbox = (await (await gateway.request("GET", "/api/v1/inbox", { token })).json()) as InboxPage;
  const itemId = inbox.items[0]?.itemId ?? "";
  const gateways = (await (await gateway.request("GET", "/api/v1/gateways", { token })).json()) as { items: [{ id: string }] };
  const onGateway = { on: gateways.items[0].id };
  const given: Record<string, { on?: string } & Given> = {
    "Gateways.read": onGateway,
    "Gateways.drain": onGateway,
    "Gateways.listMoves": onGateway,
    "Notifications.replace": { body: { timeZone: "Europe/Berlin" } },
    "Notifications.test": { body: { channel: "inbox" } },
    "Inbox.read": { on: itemId },
    "Inbox.archive": { on: itemId },
    "ApiKeys.create": { body: newKey },
    "ApiKeys.read": { on: keyId },
    "ApiKeys.update": { on: keyId, body: { name: "Renamed" } },
    "ApiKeys.rotate": { on: keyId, body: {} },
    "ApiKeys.delete": { on: keyId },
    "Search.find": { query: "?q=created" },
    "Search.suggest": { query: "?q=crea" },
    "Webhooks.create": { body: newWebhook },
    "Webhooks.read": { on: webhookId },
    "Webhooks.update": { on: webhookId, body: { description: "Better" } },
    "Webhooks.test": { on: webhookId },
    "Webhooks.rotateSecret": { on: webhookId },
    "Webhooks.listDeliveries": { on: webhookId },
    "Webhooks.redeliver": { on: webhookId, deliveryId },
    "Webhooks.delete": { on: webhookId },
    "Automations.create": { body: newAutomation },
    "Automations.preview": { body: { triggers: [] } },
    "Automations.read": { on: automationId },
    "Automations.update": { on: automationId, body: { prompt: "better" } },
    "Automations.run": { on: automationId },
    "Automations.pause": { on: automationId },
    "Automations.resume": { on: automationId },
    "Automations.rotateUrl": { on: automationId },
    "Automations.next": { on: automationId, query: "?count=2" },
    "Automations.runs": { on: automationId },
    "Automations.delete": { on: automationId },
    "AutomationRuns.read": { on: runId },
    "AutomationRuns.cancel": { on: runId },
    "AutomationRunSteps.decide": { on: waitingRunId, body: { approved: true } },
    "Roles.write": { body: { permissions: ["session:read"] } },
    "Tenants.create": { body: { id: "globex" } },
    "Tenants.update": { body: { name: "Globex" } },
    "Tenants.purge": { body: { name: "Globex" } },
    "Flags.write": { body: { flags: [{ name: "new-editor", percentage: 50 }] } },
    "Credentials.write": { body: { value: "better" } },
    "Credentials.rotate": { body: {} },
    "Invitations.create": { body: { role: "viewer" } },
    "Invitations.accept": { on: invitation.id, body: { token: invitation.token } },
    "Invitations.delete": { on: invitation.id },
    "Billing.grant": { body: { amount: "5", note: "Test" } },
    "Billing.writeBudget": { body: { tenant: { day: { hard: "100" } } } },
    "Files.create": form,
    "Files.read": { on: fileId },
    "Files.content": { on: fileId },
    "Files.delete": { on: fileId },
    "Files.restore": { on: fileId },
    "Files.sign": { on: fileId, body: {} },
    "FileLinks.content": { on: link },
    "Uploads.create": { headers: TUS },
    "Uploads.read": { on: uploadId },
    "Uploads.append": { on: uploadId, body: "a", headers: { ...TUS, "content-type": "application/offset+octet-stream" } },
    "Uploads.delete": { on: uploadId },
    "Skills.create": { ...skillForm, body: skillForm.body.replace("name: a", "name: b") },
    "Skills.read": { on: skillId },
    "Skills.replace": { on: skillId, ...skillForm },
    "Skills.content": { on: skillId },
    "Skills.enable": { on: skillId, body: {} },
    "Skills.disable": { on: skillId, body: {} },
    "Skills.reset": { on: skillId, body: {} },
    "Skills.delete": { on: skillId },
    "Exports.create": { body: { what: "session", sessionId } },
    "Exports.read": { on: exportId },
    "Exports.problems": { on: exportId },
    "Imports.create": { body: { fileId } },
    "Imports.read": { on: importId },
    "Imports.problems": { on: importId },
    "Jobs.read": { on: jobId },
    "Jobs.cancel": { on: jobId },
    "Jobs.retry": { on: jobId },
    "Jobs.retryAll": { body: { type: "test.run" } },
    "Me.updatePreferences": { body: { preferences: { a: 1 } } },
    "Me.listDevices": { query: "?limit=1" },
    "Me.writeDevice": { body: { name: "Renamed" } },
    "TenantSettings.update": { body: { settings: { a: 1 } } },
    "Projects.list": { query: "?limit=1" },
    "Projects.create": { body: { name: "New" } },
    "Projects.read": { on: projectId },
    "Projects.update": { on: projectId, body: { name: "Renamed" } },
    "Projects.delete": { on: projectId },
    "Rooms.create": { body: { id: "lobby", name: "Lobby" } },
    "Rooms.update": { body: { name: "Renamed" } },
    "Rooms.trigger": { body: { event: "message" } },
    "Sessions.list": { query: "?limit=1&includeArchived=true" },
    "Sessions.create": { body: { agentType: "echo", name: "New" } },
    "Sessions.update": { body: { name: "Renamed", projectId: null, metadata: { a: 1 } } },
    "Sessions.delete": { on: resting },
    "Sessions.archive": { on: resting },
    "Sessions.unarchive": { on: resting },
    "Sessions.runTurn": { body: { text: "more", whenBusy: "queue" } },
    "Sessions.steer": { body: { content: "left" } },
    "Sessions.answer": { body: { requestId, optionId: "yes" } },
    "Sessions.rewind": { on: ended.id, body: { turnId: ended.turnId } },
    "Sessions.restoreFile": { on: ended.id, body: { path: "file", iteration: 1 } },
    "Sessions.fork": { body: {} },
    "SessionQueue.update": { turnId, body: { text: "better" } },
    "SessionQueue.withdraw": { turnId },
    "SessionSettings.update": { body: {} },
    "SessionFiles.list": { query: "?path=&depth=2" },
    "SessionFiles.content": { query: "?path=file" },
    "SessionFiles.history": { query: "?path=file" },
    "SessionFiles.at": { query: "?path=file" },
  };
  // What ends things comes last.
  const last = [
    "Sessions.stop",
    "Sessions.delete",
    "Files.delete",
    "Skills.delete",
    "Me.deleteDevice",
    "Projects.delete",
    "Rooms.delete",
    "ApiKeys.delete",
    "Webhooks.delete",
    "Automations.delete",
    "Roles.delete",
    "Credentials.delete",
    "Invitations.delete",
    "Gateways.drain",
  ];
  // These need an issuer or GitHub: server/test/identity/companies.long-test.ts and the tests of server/features/integrations/ call them.
  const elsewhere = /^SignInProviders\.(?!list)|^Integrations\.(write|delete)|^(Github|Checkouts)\./;
  const callable = GATEWAY.operations.filter((operation) => !elsewhere.test(keyOf(operation)));
  const operations = callable.sort((left, right) => last.indexOf(keyOf(left)) - last.indexOf(keyOf(right)));
  expect(operations.length).toBeGreaterThanOrEqual(39);
  for (const operation of operations) {
    const { on = sessionId, ...rest } = given[keyOf(operation)] ?? {};
    const response = await call(gateway, operation, on, { ...rest, headers: { ...rest.headers, "x-request-id": "mine-1" } });
    const [expected] = operation.responses;
    const text = await response.text();
    expect(response.status, `${keyOf(operation)} ${text}`).toBe(expected?.status);
    expect(response.headers.get("x-request-id"), keyOf(operation)).toBe("mine-1");
    for (const header of expected?.headers ?? []) expect(response.headers.get(header), `${keyOf(operation)} ${header}`).toBeTruthy();
    const [mediaType, schema] = Object.entries(expected?.content ?? {})[0] ?? [];
    if (mediaType === undefined) expect(text).toBe("");
    else expect(response.headers.get("content-type"), keyOf(operation)).toContain(mediaType === "*/*" ? "/" : mediaType);
    if (schema?.$ref !== undefined) {
      const judge = modelValidator(refName(schema.$ref));
      expect(judge(JSON.parse(text)), `${keyOf(operation)} ${JSON.stringify(judge.errors)}`).toBe(true);
    }
  }
});

test("what was created says where it is and which version, and can be read there", async () => {
  const gateway = await startTestGateway();
  const created = await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "echo" } });
  const session = (await created.json()) as { id: string };
  expect(created.headers.get("location")).toBe(`/api/v1/sessions/${session.id}`);
  expect(created.headers.get("etag")).toBe('"1"');
  const read = await gateway.request("GET", created.headers.get("location") ?? "");
  expect(await read.json()).toEqual(session);
  expect(read.headers.get("etag")).toBe('"1"');
});

test("the id of a request is repeated if it is a proper one, and replaced if it is not", async () => {
  const gateway = await startTestGateway();
  const given = ["Abc_1.2:3-4", "a".repeat(128), "a".repeat(129), "a b", "<script>"];
  for (const path of ["/health", "/api/v1/sessions", "/nothing", `/api/v1/sessions/${randomUUID()}`]) {
    for (const [index, id] of given.entries()) {
      const response = await gateway.request("GET", path, { headers: { "x-request-id": id } });
      const answered = response.headers.get("x-request-id") ?? "";
      if (index < 2) expect(answered).toBe(id);
      else expect(answered).toMatch(UUID);
      const body = (await response.json()) as object;
      if (response.status >= 400) expect(body).toMatchObject({ instance: answered });
    }
  }
});

test("without a token, or with a wrong one, every endpoint but those of operations is 401 as a problem", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  for (const operation of GATEWAY.operations) {
    const { method, authenticated } = operation;
    const path = operation.path
      .replace(/\{(sessionId|projectId)\}/, randomUUID())
      .replace("{iteration}", "1")
      .replace("{hash}", createHash("sha256").update("one").digest("hex"))
      .replace("{deviceId}", DEVICE)
      .replace("{turnId}", NO_TURN);
    for (const [headers, code] of [
      [{}, "UNAUTHENTICATED"],
      [{ authorization: "Basic YTpi" }, "UNAUTHENTICATED"],
      [{ authorization: "Bearer" }, "UNAUTHENTICATED"],
      [{ authorization: "Bearer nonsense" }, "AUTH_FAILED"],
    ] as const) {
      const response = await fetch(gateway.url + path, { method, headers });
      if (!authenticated) {
        expect(response.status).toBe(operation.resource === "FileLinks" ? 403 : 200);
        await response.arrayBuffer();
        continue;
      }
      expect(response.status, keyOf(operation)).toBe(401);
      expect(response.headers.get("www-authenticate")).toBe("Bearer");
      expect(response.headers.get("content-type")).toContain("application/problem+json");
      const problem = (await response.json()) as object;
      expect(problem).toMatchObject({ code, status: 401, type: "about:blank", title: "Unauthorized" });
      expect(modelValidator("ProblemDetails")(problem)).toBe(true);
    }
  }
});

test("a viewer gets what the role permits, and 403 for anything else, which changes nothing", async () => {
  const agents = new ScriptedAgents();
  const { addresses } = await ConcordanceCluster.start(1);
  const config = { concordance: { addresses, apiKey: "dev" } };
  const gateway = await startTestGateway({ withTokens: true, catalogue: agents.catalogue, config });
  const { client, sessionId } = await prepared(gateway, agents);
  await client.request({ type: "manage_members", action: "add", userId: "vic", role: "viewer" }, "member_list");
  await gateway.connect("acme~vic");
  // The reminder of the open request is added in the background.
  const reminders = async () => (await gateway.request("GET", "/api/v1/jobs?type=notification.remind", { token: "acme~ada" })).json();
  await expect.poll(reminders, { timeout: 60_000 }).toMatchObject({ items: [{}] });
  await settle(client);
  const before = diskState(gateway.dataDir);
  const bodies: Record<string, unknown> = {
    "Sessions.create": { agentType: "echo" },
    "Sessions.update": { name: "x" },
    "Sessions.runTurn": { text: "go" },
    "Sessions.steer": { content: "left" },
    "Sessions.answer": { requestId: "a", dismissed: true },
    "Sessions.rewind": { turnId: NO_TURN },
    "Sessions.restoreFile": { path: "file", iteration: 1 },
    "Sessions.fork": {},
    "Files.sign": {},
    "SessionQueue.update": {},
    "SessionSettings.update": {},
    "Me.updatePreferences": { preferences: {} },
    "Me.writeDevice": { name: "x" },
    "Notifications.replace": {},
    "Notifications.test": { channel: "inbox" },
    "TenantSettings.update": { settings: {} },
    "Projects.create": { name: "x" },
    "Projects.update": { name: "x" },
    "Rooms.create": { id: "x", name: "x" },
    "Rooms.update": { name: "x" },
    "Rooms.trigger": { event: "x" },
    "ApiKeys.create": { name: "x", permissions: ["session:read"] },
    "ApiKeys.update": { name: "x" },
    "ApiKeys.rotate": {},
    "Webhooks.create": { url: "https://hooks.acme.example/", types: ["turn."] },
    "Webhooks.update": { description: "x" },
    "Automations.create": { name: "x", prompt: "x" },
    "Automations.update": { name: "x" },
    "Automations.preview": { triggers: [] },
    "AutomationRunSteps.decide": { approved: true },
    "Roles.write": { permissions: [] },
    "SignInProviders.write": { issuer: "https://login.acme.example", clientId: "diminuendo" },
    "Credentials.write": { value: "x" },
    "Credentials.rotate": {},
    "Integrations.write": { token: "a token" },
    "Skills.enable": {},
    "Skills.disable": {},
    "Skills.reset": {},
    "Github.createIssue": { title: "x" },
    "Github.comment": { body: "x" },
    "Github.createPullRequest": { title: "x", head: "a", base: "b" },
    "Checkouts.createPullRequest": { title: "x" },
    "Exports.create": { what: "session", sessionId: NO_TURN },
    "Imports.create": { fileId: NO_TURN },
    "Jobs.retryAll": { type: "test.run" },
    "Invitations.create": { role: "viewer" },
    "Invitations.accept": { token: "none" },
    "Billing.grant": { amount: "5" },
    "Billing.writeBudget": {},
  };
  // Of these there are none.
  const absent = [
    "Me.readDevice",
    "Rooms.read",
    "Rooms.uninvite",
    "Rooms.participants",
    "Rooms.events",
    "Inbox.read",
    "Inbox.archive",
    "Automations.read",
    "Automations.next",
    "Automations.runs",
    "AutomationRuns.read",
    "Projects.read",
    "Skills.read",
    "Skills.content",
    "Exports.create",
    "Exports.read",
    "Exports.problems",
    "Imports.read",
    "Imports.problems",
    "Jobs.read",
    "Files.read",
    "Files.content",
    "Files.sign",
    "ApiKeys.read",
    "Invitations.accept",
    "Checkouts.read",
  ];
  for (const operation of GATEWAY.operations.filter(({ authenticated }) => authenticated)) {
    const body = bodies[keyOf(operation)];
    const query = operation.resource === "SessionFiles" ? "?path=file" : operation.resource === "Search" ? "?q=a" : "";
    const response = await call(
      gateway,
      operation,
      sessionId,
      { query, headers: TUS, ...(body === undefined ? {} : { body }) },
      "acme~vic",
    );
    const allowed =
      operation.permission === null
        ? !operation.forOperators
        : (PERMISSIONS_OF.viewer as readonly unknown[]).includes(operation.permission);
    const text = await response.text();
    if (allowed && query === "") expect(response.status, keyOf(operation)).toBe(absent.includes(keyOf(operation)) ? 404 : 200);
    if (allowed) expect(response.status, keyOf(operation)).not.toBe(403);
    else expect(JSON.parse(text), keyOf(operation)).toMatchObject({ code: "FORBIDDEN", status: 403 });
  }
  await settle(client);
  expect(diskState(gateway.dataDir)).toEqual(before);
});

test("every state that refuses something is 409 or 404 with its code, as on the socket", async () => {
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ withTokens: true, catalogue: agents.catalogue });
  const { client, sessionId, resting, requestId } = await prepared(gateway, agents);
  const archived = await client.createSession();
  await client.request({ type: "archive_session", sessionId: archived }, "session_archived");
  const refusals: [string, string, string, unknown, number, string][] = [
    ["POST", resting, "/stop", undefined, 409, "NO_ACTIVE_TURN"],
    ["POST", resting, "/steer", { content: "left" }, 409, "NO_ACTIVE_TURN"],
    ["POST", resting, "/answers", { requestId: "none", dismissed: true }, 404, "QUESTION_NOT_FOUND"],
    ["POST", sessionId, "/turns", { text: "go" }, 409, "TURN_IN_PROGRESS"],
    ["POST", sessionId, "/archive", undefined, 409, "TURN_IN_PROGRESS"],
    ["POST", archived, "/turns", { text: "go" }, 409, "SESSION_ARCHIVED"],
    ["POST", resting, "/turns", { text: "go", attachments: [{ name: "a", mimeType: "b", fileId: randomUUID() }] }, 404, "FILE_NOT_FOUND"],
    ["POST", sessionId, "/answers", { requestId, optionId: "no" }, 400, "INVALID_MESSAGE"],
    ["GET", sessionId, "/files/content?path=nothing", undefined, 404, "FILE_NOT_FOUND"],
    ["GET", sessionId, "/files/content?path=..%2Fx", undefined, 400, "PATH_OUTSIDE_WORKSPACE"],
    ["GET", sessionId, "/files/at/9?path=file", undefined, 404, "ITERATION_NOT_FOUND"],
  ];
  for (const [method, id, path, body, status, code] of refusals) {
    const response = await gateway.request(method, `/api/v1/sessions/${id}${path}`, {
      token: "acme~ada",
      ...(body === undefined ? {} : { body }),
    });
    const problem = (await response.json()) as object;
    expect(problem, path).toMatchObject({ status, code, type: "about:blank" });
    expect(response.status).toBe(status);
    expect(response.headers.get("content-type")).toContain("application/problem+json");
    expect(modelValidator("ProblemDetails")(problem)).toBe(true);
  }
  const unknown = await gateway.request("POST", "/api/v1/sessions", { token: "acme~ada", body: { agentType: "nobody" } });
  expect(await unknown.json()).toMatchObject({ status: 404, code: "AGENT_NOT_FOUND" });
});
