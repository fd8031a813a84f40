import { expect, test, vi } from "vitest";
import type { Holding } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { SharedStorage } from "../../../cluster/shared-storage.ts";
import { Storage } from "../../../core/storage/storage.ts";
import { apiOf } from "../../../features/tenants/testing/test-tenants.ts";
import { engine } from "../../../test/fixtures/engine.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";

const BOB = "members/Bob@Example.com";

/** A tenant with the owner Ada, the admin Bob, the member Mia and the viewer Vic. */
async function start() {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue, config: { webhookNetworks: ["127.0.0.1"] } });
  const as = (name: string) => apiOf(gateway.url, `acme~${name}`);
  const [ada, bob, mia, vic] = [as("ada"), as("bob"), as("mia"), as("vic")];
  for (const api of [ada, bob, mia, vic]) await api("GET", "me");
  expect((await ada("PATCH", BOB, { role: "admin" })).body).toMatchObject({ userId: "bob", role: "admin" });
  await ada("PATCH", "members/vic", { role: "viewer" });
  const holdings = async () => (await ada("GET", `${BOB}/holdings`)).body.items.map(({ kind, outcome }: Holding) => `${kind} ${outcome}`);
  return { agents, gateway, ada, bob, mia, vic, holdings };
}

test("a removal stops the turns of the member, and leaves those of others", async () => {
  const { agents, gateway, ada, bob, mia, holdings } = await start();
  const { id } = (await mia("POST", "sessions", { agentType: "scripted" })).body;
  const watcher = await gateway.connect("acme~ada");
  await watcher.join(id);
  for (const api of [bob, bob, mia, bob]) await api("POST", `sessions/${id}/turns`, { text: "go", whenBusy: "queue" });
  await agents.next();
  expect(await holdings()).toEqual(Array(3).fill("turn stopped"));
  expect((await ada("DELETE", BOB)).status).toBe(204);
  await watcher.next("turn_stopped");
  (await agents.next()).complete();
  await watcher.next("turn_complete");
  expect(watcher.heard.flatMap((event) => (event.type === "turn_started" && !event.withdrawn ? [event.userId] : []))).toEqual([
    "bob",
    "mia",
  ]);
  expect(await holdings()).toEqual([]);
});

test("a removal deletes or transfers all that was listed, and the successor can run the automation", async () => {
  const { gateway, ada, bob, mia, holdings } = await start();
  const automation = `automations/${(await bob("POST", "automations", { name: "Nightly", prompt: "go", agentType: "scripted" })).body.id}`;
  const webhook = `webhooks/${(await bob("POST", "webhooks", { url: `${gateway.url}/secret`, types: ["turn."] })).body.id}`;
  await bob("POST", "api-keys", { name: "CI", permissions: ["session:read"] });
  await bob("POST", "invitations", { role: "member" });
  await ada("POST", "invitations", { role: "member", email: "bob@example.com" });
  const kept = (await ada("POST", "invitations", { role: "member" })).body.id;
  const listed = ["apiKey deleted", "automation transferred", "invitation deleted", "invitation deleted", "webhook transferred"];
  expect(await holdings()).toEqual(listed);
  for (const unable of ["vic@example.com", "bob", "nobody@example.com"]) {
    expect((await ada("DELETE", `${BOB}?successor=${unable}`)).body).toMatchObject({ details: [{ path: "/query/successor" }] });
  }
  expect(await holdings()).toEqual(listed);

  expect((await ada("DELETE", `${BOB}?successor=mia@example.com`)).status).toBe(204);
  expect(await holdings()).toEqual([]);
  expect((await ada("GET", webhook)).body).toMatchObject({ enabled: false, createdBy: "mia" });
  expect((await ada("GET", "invitations")).body.items).toMatchObject([{ id: kept }]);
  expect((await mia("GET", automation)).body).toMatchObject({ state: "paused", createdBy: "mia" });
  await expect.poll(async () => (await mia("GET", "inbox")).body.items).toMatchObject([{ title: "Nightly" }]);
  expect((await mia("POST", `${automation}/resume`)).body).toMatchObject({ state: "active" });
});

/** Runs a function just before the next transaction with an entry of a type. */
function beforeEntry(type: string, run: () => Promise<unknown>): void {
  const prototype: Storage = (engine.isPostgres ? SharedStorage : Storage).prototype;
  const { transact } = prototype;
  const spy = vi.spyOn(prototype, "transact").mockImplementation(async function (this: Storage, database, statements) {
    if (statements.some(({ notification }) => notification?.type === "journal.entry_added" && notification.entryType === type)) {
      spy.mockRestore();
      await run();
    }
    return transact.call(this, database, statements);
  });
}

const AUTOMATION = { name: "Late", prompt: "go", agentType: "scripted" };
/** Requests that create a holding. Those for API keys wait in one queue with removals. */
const CREATIONS = [
  ["invitation.created", "POST", "invitations", { role: "member" }],
  ["webhook.created", "POST", "webhooks", { url: "http://127.0.0.1:1/late", types: ["turn."] }],
  ["automation.created", "POST", "automations", AUTOMATION],
  ["personal_credential.changed", "PUT", "me/credentials/TOKEN", { value: "a secret key" }],
] as const;

test.each(CREATIONS)("a removal just before %s rejects it, and one just after ends it", async (type, method, path, body) => {
  const { ada, bob, holdings } = await start();
  beforeEntry(type, () => ada("DELETE", BOB));
  expect((await bob(method, path, body)).body).toMatchObject({ code: "FORBIDDEN" });
  expect(await holdings()).toEqual([]);

  await ada("POST", "members", { userId: "bob", role: "admin" });
  beforeEntry("member.removed", async () => expect((await bob(method, path, body)).status).toBe(201));
  expect((await ada("DELETE", BOB)).status).toBe(204);
  expect(await holdings()).toEqual([]);
});

test("a run that a removed member has requested does not start in the name of the successor", async () => {
  const { ada, bob } = await start();
  const automation = `automations/${(await bob("POST", "automations", AUTOMATION)).body.id}`;
  beforeEntry("automation_run.created", () => ada("DELETE", BOB));
  expect((await bob("POST", `${automation}/run`)).body).toMatchObject({ code: "FORBIDDEN" });
  expect((await ada("GET", `${automation}/runs`)).body.items).toEqual([]);
});

test("an erasure leaves no address, preference or device", async () => {
  const { ada, bob } = await start();
  await bob("PATCH", "me/preferences", { preferences: { theme: "dark" } });
  expect((await bob("PUT", "me/devices/phone", { name: "Phone" })).status).toBe(201);
  await ada("DELETE", BOB);
  expect((await ada("DELETE", `${BOB}/account`)).status).toBe(204);
  expect((await ada("GET", "users/name?userId=bob")).body).toEqual({ userId: "bob" });
  expect((await ada("GET", "audit")).body).not.toSatisfy((page) => JSON.stringify(page).includes("bob@"));
  await expect.poll(async () => (await ada("GET", "jobs?type=member.erase")).body.items).toMatchObject([{ state: "done" }]);
  await ada("POST", "members", { userId: "bob", role: "member" });
  expect([(await bob("GET", "me/preferences")).body.preferences, (await bob("GET", "me/devices")).body.items]).toEqual([{}, []]);
});

test("an address names a member in filters and bodies", async () => {
  const { ada, bob } = await start();
  const { body: room } = await ada("POST", "rooms", { id: "plans", name: "Plans", members: ["mia@example.com"] });
  expect(room.members).toEqual(["mia"]);
  expect((await ada("PUT", "rooms/plans/members/bob@example.com")).body.members).toEqual(["mia", "bob"]);
  expect((await ada("PUT", "billing/budget", { members: { "bob@example.com": {} } })).body.members).toEqual({ bob: {} });
  expect((await ada("PUT", "billing/budget", { members: { "bob@example.com": {}, bob: {} } })).status).toBe(400);
  await bob("POST", "invitations", { role: "member" });
  expect((await ada("GET", "audit?type=invitation.&actor=user:bob@example.com")).body.items).toMatchObject([{ actor: "user:bob" }]);
  await ada("DELETE", BOB);
  expect((await ada("POST", "members", { userId: "bob@example.com", role: "viewer" })).body).toMatchObject({ userId: "bob" });
});
