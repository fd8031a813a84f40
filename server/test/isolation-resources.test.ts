import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import type { InboxPage } from "../../generated/gateway/types.ts";
import { GATEWAY } from "../../spec/test/gateway-model.ts";
import { storeJob } from "./fixtures/stored-job.ts";
import { startTestGateway, type TestGateway } from "./fixtures/test-gateway.ts";

const ADA = "acme~ada";
const EVE = "globex~eve";

/** A form with a skill. */
const SKILL = [
  "--b",
  'Content-Disposition: form-data; name="file"; filename="SKILL.md"',
  "",
  "---\nname: secret-skill\ndescription: a\n---",
  "--b--",
].join("\r\n");

/** Request bodies by method and path parameter. A text is a form. */
const BODIES: Readonly<Record<string, object | string>> = {
  "PATCH apiKeyId": { name: "Mine now" },
  "POST apiKeyId": {},
  "PUT name": { permissions: ["session:read"], value: "secret value" },
  "PATCH automationId": { name: "Mine now" },
  "POST runId": { approved: true },
  "PATCH webhookId": { description: "Mine now" },
  "PATCH projectId": { name: "Mine now" },
  "PATCH roomId": { name: "Mine now" },
  "POST roomId": { event: "message" },
  "PUT integration": { token: "Mine now" },
  "PUT deviceId": { name: "Phone" },
  "POST fileId": {},
  "POST skillId": {},
  "PUT skillId": SKILL,
};

async function call(gateway: TestGateway, token: string, method: string, path: string, body?: object | string) {
  const headers = {
    "x-request-id": "same",
    "upload-length": "1",
    "upload-offset": "0",
    ...(typeof body === "string" ? { "content-type": "multipart/form-data; boundary=b" } : {}),
  };
  const response = await gateway.request(method, path, { token, headers, ...(body === undefined ? {} : { body }) });
  return { status: response.status, headers: [...response.headers.keys()], text: await response.text() };
}

/** Creates one of each resource in `acme`. Returns their IDs by path parameter, each with one that does not exist. */
async function resources(gateway: TestGateway) {
  const create = async (path: string, body: object | string) =>
    JSON.parse((await call(gateway, ADA, "POST", `/api/v1/${path}`, body)).text) as { id: string; token: string };
  const { id: apiKeyId } = await create("api-keys", { name: "secret key", permissions: ["session:read"] });
  const { id: webhookId } = await create("webhooks", { url: "https://hooks.acme.example/secret", types: ["member.removed"] });
  const { id: automationId } = await create("automations", { name: "secret automation", prompt: "go", agentType: "echo" });
  const { id: runId } = await create(`automations/${automationId}/run`, {});
  const { id: projectId } = await create("projects", { name: "secret project" });
  await create("rooms", { id: "secret-room", name: "secret room" });
  const { id: skillId } = await create("skills", SKILL);
  const { id: invitationId, token } = await create("invitations", { role: "member" });
  await call(gateway, ADA, "PUT", "/api/v1/roles/support", { permissions: ["session:read"], description: "secret role" });
  await call(gateway, ADA, "PUT", "/api/v1/credentials/support", { value: "secret value" });
  await call(gateway, ADA, "PUT", "/api/v1/me/devices/phone-1", { name: "secret phone" });
  await call(gateway, ADA, "POST", "/api/v1/me/notifications/test", { channel: "inbox" });
  const inbox = JSON.parse((await call(gateway, ADA, "GET", "/api/v1/inbox")).text) as InboxPage;
  const form = new FormData();
  form.append("file", new Blob(["secret text"]), "secret.txt");
  const uploaded = await fetch(`${gateway.url}/api/v1/files`, { method: "POST", headers: { authorization: `Bearer ${ADA}` }, body: form });
  const { items } = (await uploaded.json()) as { items: { id: string }[] };
  const transfer = async (path: string, body: object) => {
    const { id } = await create(path, body);
    await expect.poll(async () => (await call(gateway, ADA, "GET", `/api/v1/${path}/${id}`)).text).toContain("endedAt");
    return [id, randomUUID()] as const;
  };
  const ids: Readonly<Record<string, readonly [string, string]>> = {
    apiKeyId: [apiKeyId, "zzzzzzzz"],
    webhookId: [webhookId, randomUUID()],
    automationId: [automationId, randomUUID()],
    runId: [runId, randomUUID()],
    projectId: [projectId, randomUUID()],
    roomId: ["secret-room", "no-such-room"],
    invitationId: [invitationId, randomUUID()],
    name: ["support", "another"],
    integration: ["nothing", "neither"],
    // All tenants have the same catalogue.
    agentType: ["nobody", "no-one"],
    deviceId: ["phone-1", "phone-2"],
    fileId: [items[0]?.id ?? "", randomUUID()],
    uploadId: [(await create("uploads", {})).id, randomUUID()],
    exportId: await transfer("exports", { what: "sessions" }),
    importId: await transfer("imports", { fileId: items[0]?.id }),
    skillId: [skillId, randomUUID()],
    jobId: [storeJob(gateway.dataDir, "acme"), randomUUID()],
    itemId: [inbox.items[0]?.itemId ?? "", randomUUID()],
  };
  return { ids, token };
}

/** Everything that somebody can list. */
async function listed(gateway: TestGateway, token: string): Promise<Record<string, string>> {
  const lists = GATEWAY.operations.filter(({ method, path, authenticated }) => authenticated && method === "GET" && !path.includes("{"));
  // The search has its own test, which waits for its index.
  const others = lists.filter(({ resource }) => resource !== "Search");
  const texts = others.map(async ({ path }) => [path, (await call(gateway, token, "GET", path)).text] as const);
  return Object.fromEntries(await Promise.all(texts));
}

test("another tenant's resources are answered like some that do not exist, are in no list, and stay as they are", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const { ids, token } = await resources(gateway);
  // Entries about changes in the configuration store come a little later. This is the last of them.
  await expect.poll(async () => (await call(gateway, ADA, "GET", "/api/v1/audit")).text).toContain("device.changed");
  const before = await listed(gateway, ADA);
  expect(JSON.stringify(before).match(/secret (key|project|role|phone)/g)?.length).toBeGreaterThanOrEqual(4);
  // Repositories are GitHub's, which each tenant asks with its own token.
  const own = GATEWAY.operations
    .filter(({ forOperators }) => !forOperators)
    .filter(({ path, authenticated }) => authenticated && !path.startsWith("/api/v1/github/"));
  const about = own.filter(({ path, sessionParameter }) => path.includes("{") && sessionParameter === null);
  expect(about.length).toBeGreaterThan(15);
  for (const { method, path, name } of about) {
    const parameter = /\{(\w+)\}/.exec(path)?.[1] ?? "";
    const pair = ids[parameter];
    if (pair === undefined) throw new Error(`Create a resource for {${parameter}} of ${path}.`);
    const body = name === "accept" ? { token } : BODIES[`${method} ${parameter}`];
    const answers: unknown[] = [];
    for (const id of pair) {
      const { text, ...answer } = await call(
        gateway,
        EVE,
        method,
        path.replace(`{${parameter}}`, id).replace("{deliveryId}", randomUUID()).replace("{step}", "work").replace("{userId}", "eve"),
        body,
      );
      // Names of roles, credentials and devices are chosen by each tenant, so that these requests are about its own.
      const isOwn = parameter === "name" || parameter === "deviceId";
      if (!isOwn) expect(answer.status, `${method} ${path}`).toBe(404);
      answers.push({ ...answer, text: text.replaceAll(id, "").replace(/"[\d-]+T[\d:.]+Z"/g, "") });
    }
    expect(answers[0], `${method} ${path}`).toEqual(answers[1]);
  }
  expect(await listed(gateway, ADA)).toEqual(before);
  const others = JSON.stringify(await listed(gateway, EVE));
  expect(others).not.toContain("secret");
  const named = [
    "apiKeyId",
    "projectId",
    "invitationId",
    "fileId",
    "uploadId",
    "skillId",
    "jobId",
    "exportId",
    "importId",
    "webhookId",
    "itemId",
    "automationId",
    "runId",
  ];
  for (const id of named) expect(others).not.toContain(ids[id]?.[0]);
});
