import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { GENERATED } from "./testing/commands.ts";
import { eventsOf, type SessionEvent } from "./testing/event-stream.ts";
import { KEY, startGateway, startNode, startPrism } from "./testing/processes.ts";
import { RestClient } from "./testing/rest-client.ts";

const SESSIONS = "/api/v1/sessions";
const SESSION = `${SESSIONS}/{sessionId}`;
const DEVICE = "/api/v1/me/devices/{deviceId}";
const INBOX_ITEM = "/api/v1/inbox/{itemId}";
const FILE = "/api/v1/files/{fileId}";
const UPLOAD = "/api/v1/uploads/{uploadId}";
const SKILL = "/api/v1/skills/{skillId}";
const PROJECT = "/api/v1/projects/{projectId}";
const ROOM = "/api/v1/rooms/{roomId}";
const KEY_PATH = "/api/v1/api-keys/{apiKeyId}";
const AUTOMATION = "/api/v1/automations/{automationId}";
const RUN = "/api/v1/automation-runs/{runId}";
const TENANT = "/api/v1/tenants/{tenantId}";
const WEBHOOK = "/api/v1/webhooks/{webhookId}";
const ROLE = "/api/v1/roles/{name}";
const PROVIDER = "/api/v1/sign-in-providers/{name}";
const CREDENTIAL = "/api/v1/credentials/{name}";
const INTEGRATION = "/api/v1/integrations/{integration}";
const INVITATION = "/api/v1/invitations/{invitationId}";
const NOWHERE = "00000000-0000-4000-8000-000000000000";

/** Returns the endpoints of a document with their success statuses. */
function endpointsOf(document: string): string[] {
  const { paths } = JSON.parse(readFileSync(join(GENERATED, "openapi", document), "utf8")) as {
    paths: Record<string, Record<string, object>>;
  };
  return Object.entries(paths).flatMap(([path, methods]) => Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`));
}

/** Returns the endpoints that have not been called successfully. */
function unproven(document: string, { answered }: RestClient): string[] {
  return endpointsOf(document).filter((endpoint) => ![200, 201, 202, 204].some((status) => answered.has(`${endpoint} ${status}`)));
}

test("the gateway keeps its OpenAPI document on every endpoint, in success and in error", async () => {
  const { gateway } = await startGateway();
  const rest = new RestClient(await startPrism("gateway.json", gateway), { authorization: "Bearer anyone" });
  for (const path of ["/health", "/ready", "/metrics", "/api/v1/openapi.json", "/api/v1/agents", "/api/v1/me"])
    await rest.expect(200, `GET ${path}`);
  await rest.expect(200, "POST /api/v1/agents/{agentType}/check", ["echo"]);
  await rest.expect(404, "POST /api/v1/agents/{agentType}/check", ["nobody"]);

  await rest.expect(200, "PATCH /api/v1/me/preferences", [], { body: { preferences: { theme: "dark" } } });
  const { headers } = await rest.expect(200, "GET /api/v1/me/preferences");
  await rest.expect(200, "PATCH /api/v1/me/preferences", [], {
    body: { preferences: { theme: null } },
    headers: { "if-match": headers.get("etag") ?? "" },
  });
  await rest.expect(409, "PATCH /api/v1/me/preferences", [], { body: { preferences: { theme: 1 } }, headers: { "if-match": '"0"' } });
  await rest.expect(200, "PATCH /api/v1/settings", [], { body: { settings: { "editor.tabs": 2 } } });
  await rest.expect(200, "GET /api/v1/settings");

  await rest.expect(201, `PUT ${DEVICE}`, ["phone"], { body: { name: "Phone", platform: "ios" } });
  await rest.expect(200, `PUT ${DEVICE}`, ["phone"], { body: { name: "Old phone" } });
  await rest.expect(200, `GET ${DEVICE}`, ["phone"]);
  await rest.expect(200, "GET /api/v1/me/devices", [], { query: { limit: 1 } });
  await rest.expect(204, `DELETE ${DEVICE}`, ["phone"]);
  await rest.expect(404, `GET ${DEVICE}`, ["phone"]);

  await rest.expect(200, "PUT /api/v1/me/notifications", [], {
    body: { quietHours: { from: "22:00", to: "07:00" }, timeZone: "Europe/Berlin" },
  });
  await rest.expect(200, "GET /api/v1/me/notifications");
  await rest.expect(200, "GET /api/v1/me/notifications/channels");
  await rest.expect(200, "POST /api/v1/me/notifications/test", [], { body: { channel: "inbox" } });
  await rest.expect(409, "POST /api/v1/me/notifications/test", [], { body: { channel: "email" } });
  const { body: inbox } = await rest.expect(200, "GET /api/v1/inbox", [], { query: { limit: 1 } });
  const [{ itemId }] = inbox["items"] as [{ itemId: string }];
  await rest.expect(200, `POST ${INBOX_ITEM}/read`, [itemId]);
  await rest.expect(200, `POST ${INBOX_ITEM}/archive`, [itemId]);
  await rest.expect(404, `POST ${INBOX_ITEM}/read`, [NOWHERE]);
  await rest.expect(200, "POST /api/v1/inbox/read-all");

  const project = await rest.expect(201, "POST /api/v1/projects", [], { body: { name: "Login" }, headers: { "idempotency-key": "p1" } });
  const projectId = String(project.body["id"]);
  await rest.expect(409, "POST /api/v1/projects", [], { body: { name: "Another" }, headers: { "idempotency-key": "p1" } });
  await rest.expect(200, "GET /api/v1/projects");
  await rest.expect(200, `GET ${PROJECT}`, [projectId]);
  await rest.expect(200, `PATCH ${PROJECT}`, [projectId], { body: { name: "Sign-in" } });
  await rest.expect(409, `PATCH ${PROJECT}`, [projectId], { body: { name: "Late" }, headers: { "if-match": '"0"' } });
  await rest.expect(404, `GET ${PROJECT}`, [NOWHERE]);

  // Prism cannot read parts that may be repeated, so call the gateway directly for uploads.
  const form = new FormData();
  form.append("file", new Blob(["Ada"], { type: "text/plain" }), "names.txt");
  const uploaded = await fetch(`${gateway}/api/v1/files`, { method: "POST", body: form, headers: { authorization: "Bearer anyone" } });
  const { id: fileId } = (await uploaded.json()) as { id: string };
  for (const [kind, body] of Object.entries({ export: { what: "sessions" }, import: { fileId } })) {
    const { body: begun } = await rest.expect(201, `POST /api/v1/${kind}s`, [], { body });
    await rest.expect(200, `GET /api/v1/${kind}s`);
    for (const part of ["", "/problems"]) await rest.expect(200, `GET /api/v1/${kind}s/{${kind}Id}${part}`, [String(begun["id"])]);
  }
  await rest.expect(200, "GET /api/v1/files");
  await rest.expect(200, `GET ${FILE}`, [fileId]);
  await rest.expect(200, `GET ${FILE}/content`, [fileId]);
  await rest.expect(206, `GET ${FILE}/content`, [fileId], { headers: { range: "bytes=1-" } });
  const { body: link } = await rest.expect(200, `POST ${FILE}/sign`, [fileId], { body: {} });
  await rest.expect(200, "GET /api/v1/links/{token}", [String(link["token"])]);
  await rest.expect(204, `DELETE ${FILE}`, [fileId]);
  await rest.expect(404, `GET ${FILE}`, [fileId]);
  await rest.expect(200, `POST ${FILE}/restore`, [fileId]);
  await rest.expect(200, "GET /api/v1/files/usage");
  const { body: upload } = await rest.expect(201, "POST /api/v1/uploads", [], { headers: { "upload-length": "6" } });
  const uploadId = String(upload["id"]);
  const part = { "content-type": "application/offset+octet-stream", "upload-offset": "0" };
  await rest.expect(204, `PATCH ${UPLOAD}`, [uploadId], { body: "a", headers: part });
  await rest.expect(200, "GET /api/v1/uploads");
  await rest.expect(200, `GET ${UPLOAD}`, [uploadId]);
  await rest.expect(204, `DELETE ${UPLOAD}`, [uploadId]);

  const skill = new FormData();
  skill.append("file", new Blob(["---\nname: pdf\ndescription: Reads PDF files.\n---\n"]), "SKILL.md");
  const sendSkill = (method: string, path: string) =>
    fetch(`${gateway}${path}`, { method, body: skill, headers: { authorization: "Bearer anyone" } });
  const { id: skillId } = (await (await sendSkill("POST", "/api/v1/skills")).json()) as { id: string };
  expect((await sendSkill("PUT", `/api/v1/skills/${skillId}`)).status).toBe(200);
  await rest.expect(200, "GET /api/v1/skills", [], { query: { projectId } });
  await rest.expect(200, `GET ${SKILL}`, [skillId]);
  await rest.expect(200, `GET ${SKILL}/content`, [skillId]);
  await rest.expect(200, `POST ${SKILL}/enable`, [skillId], { body: {} });
  await rest.expect(200, `POST ${SKILL}/disable`, [skillId], { body: { projectId } });
  await rest.expect(200, `POST ${SKILL}/reset`, [skillId], { body: { projectId } });
  await rest.expect(204, `DELETE ${SKILL}`, [skillId]);
  await rest.expect(404, `GET ${SKILL}`, [skillId]);

  const newKey = { name: "CI", permissions: ["session:read"] };
  const { body: key } = await rest.expect(201, "POST /api/v1/api-keys", [], { body: newKey });
  const keyId = String(key["id"]);
  await rest.expect(200, "GET /api/v1/api-keys");
  await rest.expect(200, `GET ${KEY_PATH}`, [keyId]);
  await rest.expect(200, `PATCH ${KEY_PATH}`, [keyId], { body: { expiresAt: null } });
  await rest.expect(200, `POST ${KEY_PATH}/rotate`, [keyId], { body: { overlapMinutes: 5 } });
  await rest.expect(204, `DELETE ${KEY_PATH}`, [keyId]);
  await rest.expect(404, `GET ${KEY_PATH}`, [keyId]);
  await rest.expect(201, "POST /api/v1/tenants", [], { body: { id: "globex" } });
  await rest.expect(200, "GET /api/v1/tenants");
  await rest.expect(200, `PATCH ${TENANT}`, ["globex"], { body: { name: "Globex" } });
  await rest.expect(200, `GET ${TENANT}`, ["globex"]);
  for (const action of ["invitation", "suspend", "archive", "resume"]) await rest.expect(200, `POST ${TENANT}/${action}`, ["globex"]);
  await rest.expect(202, `POST ${TENANT}/purge`, ["globex"], { body: { name: "Globex" } });
  await rest.expect(200, "PUT /api/v1/flags", [], { body: { flags: [{ name: "new-editor", percentage: 50 }] } });
  for (const path of ["flags", "me/flags", "me/operator"]) await rest.expect(200, `GET /api/v1/${path}`);
  const { body: webhook } = await rest.expect(201, "POST /api/v1/webhooks", [], {
    body: { url: "https://hooks.invalid/", types: ["turn."] },
  });
  const webhookId = String(webhook["id"]);
  await rest.expect(200, "GET /api/v1/search", [], { query: { q: "created" } });
  await rest.expect(200, "GET /api/v1/search/suggest", [], { query: { q: "crea" } });
  await rest.expect(200, "GET /api/v1/webhooks");
  await rest.expect(200, `GET ${WEBHOOK}`, [webhookId]);
  await rest.expect(200, `PATCH ${WEBHOOK}`, [webhookId], { body: { description: "Status page" } });
  await rest.expect(200, `POST ${WEBHOOK}/rotate-secret`, [webhookId]);
  const { body: delivery } = await rest.expect(200, `POST ${WEBHOOK}/test`, [webhookId]);
  await rest.expect(200, `GET ${WEBHOOK}/deliveries`, [webhookId], { query: { state: "failed" } });
  await rest.expect(200, `POST ${WEBHOOK}/deliveries/{deliveryId}/redeliver`, [webhookId, String(delivery["id"])]);
  await rest.expect(204, `DELETE ${WEBHOOK}`, [webhookId]);
  await rest.expect(404, `GET ${WEBHOOK}`, [webhookId]);
  const newAutomation = { name: "Review", agentType: "echo", prompt: "Review", triggers: [{ type: "interval", seconds: 3600 }] };
  const { body: automation } = await rest.expect(201, "POST /api/v1/automations", [], { body: newAutomation });
  const automationId = String(automation["id"]);
  await rest.expect(200, "GET /api/v1/automations");
  await rest.expect(200, `GET ${AUTOMATION}`, [automationId]);
  await rest.expect(200, `PATCH ${AUTOMATION}`, [automationId], { body: { triggers: [{ type: "webhook", scheme: "none" }] } });
  await rest.expect(200, `GET ${AUTOMATION}/next`, [automationId], { query: { count: "3" } });
  const { body: run } = await rest.expect(202, `POST ${AUTOMATION}/run`, [automationId]);
  await rest.expect(200, `GET ${RUN}`, [String(run["id"])]);
  await rest.expect(404, `POST ${RUN}/cancel`, [NOWHERE]);
  await rest.expect(404, `POST ${RUN}/steps/{step}/decide`, [NOWHERE, "work"], { body: { approved: true } });
  const steps = ["first", "second"].map((name) => ({ type: "approval", name, question: "Continue?" }));
  const { body: asking } = await rest.expect(201, "POST /api/v1/automations", [], { body: { ...newAutomation, prompt: undefined, steps } });
  const askingId = String(asking["id"]);
  const runId = String((await rest.expect(202, `POST ${AUTOMATION}/run`, [askingId])).body["id"]);
  while ((await rest.expect(200, `GET ${RUN}`, [runId])).body["status"] !== "waiting") await delay(100);
  await rest.expect(200, `POST ${RUN}/steps/{step}/decide`, [runId, "first"], { body: { approved: true } });
  await rest.expect(200, `POST ${RUN}/cancel`, [runId]);
  await rest.expect(204, `DELETE ${AUTOMATION}`, [askingId]);
  await rest.expect(200, "POST /api/v1/automations/preview", [], { body: { triggers: newAutomation.triggers } });
  await rest.expect(200, `GET ${AUTOMATION}/runs`, [automationId]);
  for (const change of ["pause", "resume", "rotate-url"]) await rest.expect(200, `POST ${AUTOMATION}/${change}`, [automationId]);
  await rest.expect(204, `DELETE ${AUTOMATION}`, [automationId]);
  await rest.expect(404, `GET ${AUTOMATION}`, [automationId]);
  await rest.expect(201, "POST /api/v1/rooms", [], { body: { id: "lobby", name: "Lobby" } });
  await rest.expect(200, "GET /api/v1/rooms");
  await rest.expect(200, `GET ${ROOM}`, ["lobby"]);
  await rest.expect(200, `PATCH ${ROOM}`, ["lobby"], { body: { maxSize: 5 } });
  await rest.expect(200, `PUT ${ROOM}/members/{userId}`, ["lobby", "dev-user-001"]);
  await rest.expect(204, `DELETE ${ROOM}/members/{userId}`, ["lobby", "dev-user-001"]);
  await rest.expect(200, `POST ${ROOM}/events`, ["lobby"], { body: { event: "message", data: { text: "Hello" } } });
  await rest.expect(200, `GET ${ROOM}/events`, ["lobby"]);
  await rest.expect(200, `GET ${ROOM}/participants`, ["lobby"]);
  await rest.expect(204, `DELETE ${ROOM}`, ["lobby"]);
  await rest.expect(404, `GET ${ROOM}`, ["lobby"]);
  await rest.expect(201, `PUT ${ROLE}`, ["support"], { body: { permissions: ["session:read"] } });
  await rest.expect(200, `PUT ${ROLE}`, ["support"], { body: { permissions: [] } });
  await rest.expect(200, `GET ${ROLE}`, ["support"]);
  await rest.expect(200, "GET /api/v1/roles");
  const invited = await rest.expect(201, "POST /api/v1/invitations", [], { body: { role: "support", email: "ada@example.com" } });
  const { id: invitationId, token } = invited.body;
  await rest.expect(200, "GET /api/v1/invitations");
  await rest.expect(200, `POST ${INVITATION}/accept`, [String(invitationId)], { body: { token } });
  await rest.expect(204, `DELETE ${INVITATION}`, [String(invitationId)]);
  await rest.expect(404, `DELETE ${INVITATION}`, [String(invitationId)]);
  const provider = { issuer: "https://login.acme.example", clientId: "diminuendo", clientSecret: "secret" };
  await rest.expect(200, "GET /api/v1/sign-in-providers");
  await rest.expect(404, `GET ${PROVIDER}`, ["acme"]);
  await rest.expect(409, `PUT ${PROVIDER}`, ["acme"], { body: provider });
  await rest.expect(404, `DELETE ${PROVIDER}`, ["acme"]);
  await rest.expect(201, `PUT ${CREDENTIAL}`, ["GITLAB_TOKEN"], { body: { value: "secret" } });
  await rest.expect(200, `PUT ${CREDENTIAL}`, ["GITLAB_TOKEN"], { body: { value: "better" } });
  await rest.expect(200, "GET /api/v1/credentials");
  await rest.expect(200, "POST /api/v1/credentials/rotate", [], { body: {} });
  await rest.expect(200, `GET ${CREDENTIAL}`, ["GITLAB_TOKEN"]);
  await rest.expect(204, `DELETE ${CREDENTIAL}`, ["GITLAB_TOKEN"]);
  await rest.expect(404, `GET ${CREDENTIAL}`, ["GITLAB_TOKEN"]);
  await rest.expect(200, "GET /api/v1/integrations");
  await rest.expect(200, `GET ${INTEGRATION}`, ["github"]);
  await rest.expect(404, `PUT ${INTEGRATION}`, ["nothing"], { body: { token: "secret" } });
  await rest.expect(404, `DELETE ${INTEGRATION}`, ["github"]);
  await rest.expect(409, `DELETE ${ROLE}`, ["owner"]);
  await rest.expect(200, "GET /api/v1/jobs", [], { query: { state: "dead", type: "webhook.deliver" } });
  await rest.expect(200, "POST /api/v1/jobs/retry", [], { body: { type: "webhook.deliver" } });
  await rest.expect(404, "GET /api/v1/jobs/{jobId}", [NOWHERE]);
  for (const change of ["cancel", "retry"]) await rest.expect(404, `POST /api/v1/jobs/{jobId}/${change}`, [NOWHERE]);
  const grant = { body: { amount: "100" }, headers: { "idempotency-key": "g1" } };
  await rest.expect(201, "POST /api/v1/billing/grants", [], grant);
  for (const path of ["balance", "ledger", "ledger/export", "usage"]) await rest.expect(200, `GET /api/v1/billing/${path}`);
  await rest.expect(200, "PUT /api/v1/billing/budget", [], { body: { tenant: { day: { hard: "100" } } } });
  await rest.expect(200, "GET /api/v1/billing/budget");
  await rest.expect(204, `DELETE ${ROLE}`, ["support"]);

  const created = await rest.expect(201, `POST ${SESSIONS}`, [], { body: { agentType: "coding-agent", name: "Build it", projectId } });
  const id = String(created.body["id"]);
  await rest.expect(404, `POST ${SESSIONS}`, [], { body: { agentType: "nobody" } });
  await rest.expect(200, `GET ${SESSIONS}`, [], { query: { projectId, includeArchived: "true" } });
  await rest.expect(200, `GET ${SESSION}`, [id]);
  await rest.expect(404, `GET ${SESSION}`, [NOWHERE]);
  await rest.expect(200, `PATCH ${SESSION}`, [id], { body: { name: "Build it well", projectId: null, metadata: { branch: "main" } } });
  await rest.expect(409, `PATCH ${SESSION}`, [id], { body: { name: "Late" }, headers: { "if-match": '"0"' } });
  await rest.expect(409, `POST ${SESSION}/stop`, [id]);
  await rest.expect(404, `POST ${SESSION}/answers`, [id], { body: { requestId: "none" } });

  // Prism buffers whole responses, so call the gateway directly for streams.
  const seen: SessionEvent[] = [];
  const asked = eventsOf(`${gateway}${SESSIONS}/${id}/events`);
  const first = await rest.expect(202, `POST ${SESSION}/turns`, [id], { body: { text: "Write something" } });
  for await (const event of asked) {
    seen.push(event);
    const { type, requestId, options } = event;
    if (type === "permission_requested") {
      await rest.expect(409, `POST ${SESSION}/turns`, [id], { body: { text: "At once" } });
      await rest.expect(202, `POST ${SESSION}/steer`, [id], { body: { content: "Be brief." } });
      await rest.expect(202, `POST ${SESSION}/answers`, [id], { body: { requestId, optionId: options?.[0]?.optionId } });
    }
    if (type === "question_requested") await rest.expect(202, `POST ${SESSION}/answers`, [id], { body: { requestId, dismissed: true } });
    if (type === "turn_complete") break;
  }
  const { path = "", hash = "" } = seen.find(({ type }) => type === "file_changed") ?? {};

  await rest.expect(200, `GET ${SESSION}/messages`, [id], { query: { limit: 1 } });
  await rest.expect(200, `GET ${SESSION}/events`, [id], { query: { limit: 5 } });
  await rest.expect(200, `GET ${SESSION}/events`, [id], { query: { limit: 200, afterSeq: 3 } });
  await rest.expect(200, `GET ${SESSION}/export`, [id]);
  await rest.expect(200, `GET ${SESSION}/export`, [id], { query: { format: "markdown" } });
  await rest.expect(200, `GET ${SESSION}/files`, [id], { query: { depth: 3 } });
  await rest.expect(200, `GET ${SESSION}/files/content`, [id], { query: { path } });
  await rest.expect(404, `GET ${SESSION}/files/content`, [id], { query: { path: "nothing.txt" } });
  await rest.expect(400, `GET ${SESSION}/files/content`, [id], { query: { path: "../nothing.txt" } });
  await rest.expect(200, `GET ${SESSION}/files/history`, [id], { query: { path } });
  await rest.expect(200, `GET ${SESSION}/files/at/{iteration}`, [id, "1"], { query: { path } });
  await rest.expect(404, `GET ${SESSION}/files/at/{iteration}`, [id, "99"], { query: { path } });
  await rest.expect(200, `GET ${SESSION}/files/kept/{hash}`, [id, hash]);
  await rest.expect(404, `GET ${SESSION}/files/kept/{hash}`, [id, "0".repeat(64)]);
  const fork = await rest.expect(201, `POST ${SESSION}/fork`, [id], { body: { name: "Another way" } });
  const forked = String(fork.body["id"]);

  await rest.expect(202, `POST ${SESSION}/turns`, [forked], { body: { text: "Again", clientTurnId: "t1" } });
  await rest.expect(202, `POST ${SESSION}/turns`, [forked], { body: { text: "Again", clientTurnId: "t1" } });
  const queued = await rest.expect(202, `POST ${SESSION}/turns`, [forked], { body: { text: "Then", whenBusy: "queue" } });
  const queuedId = String(queued.body["turnId"]);
  await rest.expect(200, "GET /api/v1/activity");
  await rest.expect(200, "GET /api/v1/journal", [], { query: { type: "session." } });
  await rest.expect(200, "GET /api/v1/audit", [], { query: { diff: true } });
  await rest.expect(200, "GET /api/v1/audit/export");
  await rest.expect(200, `GET ${SESSION}/queue`, [forked]);
  await rest.expect(200, `PATCH ${SESSION}/queue/{turnId}`, [forked, queuedId], { body: { text: "Then rest" } });
  await rest.expect(204, `DELETE ${SESSION}/queue/{turnId}`, [forked, queuedId]);
  await rest.expect(409, `DELETE ${SESSION}/queue/{turnId}`, [forked, queuedId]);
  await rest.expect(202, `POST ${SESSION}/stop`, [forked]);
  await rest.expect(204, `DELETE ${SESSION}`, [forked]);

  await rest.expect(200, `GET ${SESSION}/settings`, [id]);
  await rest.expect(200, `PATCH ${SESSION}/settings`, [id], { body: { modeId: "auto" } });
  await rest.expect(202, `POST ${SESSION}/files/restore`, [id], { body: { path, iteration: 1 } });
  await rest.expect(202, `POST ${SESSION}/rewind`, [id], { body: { turnId: first.body["turnId"] } });

  await rest.expect(200, `POST ${SESSION}/archive`, [id]);
  await rest.expect(409, `POST ${SESSION}/turns`, [id], { body: { text: "Too late" } });
  await rest.expect(200, `POST ${SESSION}/unarchive`, [id]);
  await rest.expect(204, `DELETE ${PROJECT}`, [projectId]);
  const ofForms = ["POST /api/v1/files", "POST /api/v1/skills", `PUT ${SKILL}`];
  // Sign-in providers need accounts at the gateway, and a provider: see `companies.long-test.ts`.
  const ofCompanies = ["GET", "PUT", "DELETE"].map((method) => `${method} ${PROVIDER}`);
  // Services that can be connected are elsewhere: see `server/features/integrations/`.
  const ofServices = endpointsOf("gateway.json").filter((endpoint) =>
    /^(PUT|DELETE) .*\/integrations\/|\/github\/|\/(repository|pull-request)$/.test(endpoint),
  );
  // Jobs follow from other requests: see `server/core/jobs/jobs-operations.test.ts`.
  const ofJobs = endpointsOf("gateway.json").filter((endpoint) => endpoint.includes("/{jobId}"));
  const { body: gateways } = await rest.expect(200, "GET /api/v1/gateways");
  const gatewayIds = (gateways["items"] as { id: string }[]).map(({ id }) => id);
  for (const path of ["claims", "takeovers"]) await rest.expect(200, `GET /api/v1/${path}`);
  for (const path of ["gateways/{gatewayId}", "takeovers/{gatewayId}/moves"]) await rest.expect(200, `GET /api/v1/${path}`, gatewayIds);
  // Last, because the gateway exits.
  await rest.expect(202, "POST /api/v1/gateways/{gatewayId}/drain", gatewayIds);
  expect(unproven("gateway.json", rest).sort()).toEqual([...ofForms, ...ofCompanies, ...ofServices, ...ofJobs].sort());
});

test("a node of Concordance keeps its OpenAPI document on every endpoint, in success and in error", async () => {
  const node = await startNode("n1", ["--bootstrap"]);
  await startNode("n2", ["--join", new URL(node).host]);
  const prism = await startPrism("concordance.json", node);
  const rest = new RestClient(prism, { authorization: `Bearer ${KEY}` });
  for (const path of ["/api/v1/health", "/api/v1/ready", "/metrics", "/api/v1/openapi.json", "/api/v1/openrpc.json"])
    await rest.expect(200, `GET ${path}`);
  const entry = "/api/v1/kv/{namespace}/{key}";
  const place = ["tenant:acme/settings", "theme"];
  await rest.expect(404, `GET ${entry}`, place);
  await rest.expect(200, `PUT ${entry}`, place, { body: { value: { dark: true }, ttlMs: 60_000 } });
  await rest.expect(409, `PUT ${entry}`, place, { body: { value: 1, cas: 0 } });
  await rest.expect(200, `GET ${entry}`, place, { query: { consistency: "linearizable" } });
  await rest.expect(200, "GET /api/v1/kv/{namespace}", place.slice(0, 1), { query: { limit: 1 } });
  const [namespace, key] = place;
  await rest.expect(200, "POST /api/v1/batch", [], {
    body: {
      operations: [
        { op: "set", namespace, key: "size", value: 1 },
        { op: "delete", namespace, key },
      ],
    },
  });
  await rest.expect(409, "POST /api/v1/batch", [], { body: { operations: [{ op: "set", namespace, key: "size", value: 1, cas: 99 }] } });
  await rest.expect(200, `DELETE ${entry}`, place);
  await rest.expect(200, "GET /api/v1/changes", [], { query: { namespace: "tenant:acme", since: 0 } });
  const stranger = new RestClient(prism, { authorization: "Bearer wrong" });
  await stranger.expect(401, `GET ${entry}`, place);
  const backup = await rest.expect(200, "GET /api/v1/snapshot");
  expect(backup.bytes.subarray(0, 15).toString()).toBe("SQLite format 3");

  await rest.expect(200, "GET /api/v1/cluster/status");
  await rest.expect(200, "POST /api/v1/cluster/join", [], { body: { nodeId: "n3", address: "127.0.0.1:1", learner: true } });
  await rest.expect(200, "POST /api/v1/cluster/remove", [], { body: { nodeId: "n3" } });
  await rest.expect(404, "POST /api/v1/cluster/remove", [], { body: { nodeId: "n9" } });
  await expect
    .poll(async () => (await rest.call("POST /api/v1/cluster/transfer", [], { body: { nodeId: "n2" } })).status, {
      timeout: 60_000,
      interval: 500,
    })
    .toBe(200);
  expect(unproven("concordance.json", rest)).toEqual([]);
});

test("Prism rejects requests and responses that violate the document", async () => {
  const { gateway, concordance } = await startGateway();
  const rest = new RestClient(await startPrism("gateway.json", gateway), { authorization: "Bearer anyone" });
  await expect(rest.call(`POST ${SESSIONS}`, [], { body: { agentType: 1 } })).rejects.toThrow("violates the document");
  // Use a server that does not match the document.
  const other = new RestClient(await startPrism("gateway.json", concordance), { authorization: `Bearer ${KEY}` });
  await expect(other.call("GET /health")).rejects.toThrow("violates the document");
});
