import { expect, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import { linksIn, notifiedPerson } from "../../features/notifications/testing/notified-person.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { endpointNamed } from "../endpoints/endpoints.ts";
import { PRINTED, realReferences } from "../endpoints/printed-request.ts";
import { shareTenants } from "../endpoints/share-tenants.ts";
import { useGateway } from "../fixtures/shared-gateway.ts";
import { Page } from "./page.ts";

/* `resource-rules.e2e.test.ts` sends the example of every endpoint. The tests of the other SDKs run their five calls. */

const START = await Page.read("generated/reference/index.md");
const OUTPUT = /greets Ada.*\nHello again\n$/s;

/** Messages that need more than a new session, by the endpoint whose fixture has that state. */
const NEEDS: Readonly<Record<string, readonly string[]>> = {
  "Sessions.stop": ["stop_turn", "steer", "set_mode", "set_option"],
  "Sessions.answer": ["answer_question"],
  "SessionFiles.content": ["read_file", "file_history", "file_at_iteration", "restore_file", "rewind_session"],
  "SessionQueue.withdraw": ["change_queued_turn", "withdraw_turn"],
  "SessionProcesses.delete": ["attach_process", "detach_process", "write_process", "resize_process"],
  "Members.read": ["manage_members"],
  "Rooms.read": ["join_room", "leave_room", "subscribe_room", "trigger"],
};

const tenantFor = shareTenants();

testWith("jq")("the five calls run as printed in curl", async () => {
  const { url } = await useGateway();
  expect(await START.runShell("curl", url, {}, "bash")).toMatchObject({ stdout: expect.stringMatching(OUTPUT), stderr: "", code: 0 });
});

test("the five calls run as printed in TypeScript", async () => {
  expect(await START.runProgram("RestClient", (await useGateway()).url)).toMatch(OUTPUT);
});

test.each([
  ["sessions", "POST /api/v1/turns", { status: "completed" }],
  ["me", "PUT /api/v1/me/devices/{deviceId}", { name: "Maria's phone" }],
  ["agents", "PUT /api/v1/agents/{agentType}", { agentType: "qwen" }],
  ["skills", "POST /api/v1/skills", { name: "release-notes" }],
  ["search", "GET /api/v1/search", { items: [] }],
])("%s: the command for %s runs as printed", async (name, endpoint, answer) => {
  const { gateway, token } = await tenantFor();
  const page = (await Page.read(`generated/reference/gateway/rest-${name}.md`)).section(`\`${endpoint}\``);
  const { stdout } = await page.with("API_KEY", token).with("https://models.example", gateway.url).runShell("curl", gateway.url);
  expect(JSON.parse(stdout)).toMatchObject(answer);
});

test("the command for an incoming hook starts a run", async () => {
  const tenant = await tenantFor();
  const { id: automationId, webhookUrl } = await tenant.call("Automations.create");
  const page = await Page.read("generated/reference/gateway/rest-incoming-hooks.md");
  await page
    .with(/\/hooks\/[^']+(?=')/.exec(page.block("sh", "curl"))?.[0] ?? "", new URL(webhookUrl, tenant.gateway.url).pathname)
    .runShell("curl", tenant.gateway.url);
  expect((await tenant.call("Automations.runs", { path: { automationId } })).items).toHaveLength(1);
});

test("the commands for an answer link show the request and answer it", async () => {
  const { gateway, client, mails, ask } = await notifiedPerson();
  await ask();
  await expect.poll(() => mails.messages.length).toBe(1);
  const [link = ""] = linksIn(mails.messages[0]).values();
  const page = await Page.read("generated/reference/gateway/rest-answer-links.md");
  const adapted = page.with(/\/answer\/[^']+/.exec(page.block("sh", "curl"))?.[0] ?? "", new URL(link).pathname);
  expect((await adapted.runShell("curl", gateway.url)).stdout).toContain("node hello.mjs");
  expect((await adapted.with("choice=0", new URL(link).search.slice(1)).runShell("POST", gateway.url)).stdout).toContain("has your answer");
  await client.next("approval_resolved");
});

test.each(GATEWAY.messages)("the example of $type is accepted", async ({ type, model, reply }) => {
  const tenant = await tenantFor(endpointNamed("Sessions.read"));
  const key = Object.keys(NEEDS).find((one) => NEEDS[one]?.includes(type)) ?? "Sessions.read";
  const { path, query, body } = await tenant.prepare(endpointNamed(key));
  const client = await tenant.gateway.connect(tenant.token);
  if ("roomId" in path) await client.ask({ type: "join_room", ...path });
  if ("sessionId" in path) await client.ask({ type: "join_session", ...path });
  if ("processId" in path) await client.ask({ type: "attach_process", ...path });
  const printed = PRINTED.get(model) as Record<string, unknown>;
  const real = realReferences<unknown>(printed, { token: tenant.token, path: ".", ...path, iteration: 1, ...query, ...body });
  const answer = await client.ask({ ...printed, ...real });
  expect(answer.type, JSON.stringify(answer)).toBe(reply);
});

test("the example of each method is accepted", async () => {
  const { gateway, token } = await tenantFor();
  const client = await RawClient.initialized(gateway.url, { token });
  await client.result("config/set", PRINTED.get("ConfigSetParams"));
  for (const { name, params } of GATEWAY.methods) expect((await client.call(name, PRINTED.get(params))).error, name).toBeUndefined();
});
