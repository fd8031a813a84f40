import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { ADA, apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { startThreeGateways, statusesOf } from "./testing/three-gateways.ts";

const BOB = "acme~bob";

test("changes of roles, members, API keys and flags hold at all gateways once one has answered", async () => {
  const { all, a, b, c } = await startThreeGateways();
  const owner = await a.connect(ADA);
  const manage = (change: object) => owner.request({ type: "manage_members", userId: "bob", ...change }, "member_list");
  await manage({ action: "add", role: "member" });
  const [atB, atC] = [await b.connect(BOB), await c.connect(BOB)];
  const create = { type: "create_session", agentType: "echo" };

  await manage({ action: "set_role", role: "viewer" });
  expect([await atB.refusal(create), (await apiOf(c.url, BOB)("POST", "sessions", { agentType: "echo" })).status]).toEqual([
    "FORBIDDEN",
    403,
  ]);
  await a.ada("PUT", "roles/auditor", { description: "Reads", permissions: ["audit:read", "session:read"] });
  await manage({ action: "set_role", customRole: "auditor" });
  const stream = await SseClient.open(`${b.url}/api/v1/audit`, { authorization: `Bearer ${BOB}`, accept: "text/event-stream" });
  expect(await apiOf(b.url, BOB)("GET", "audit")).toMatchObject({ status: 200 });
  await c.ada("PUT", "roles/auditor", { description: "Reads", permissions: ["session:read"] });
  expect(await apiOf(b.url, BOB)("GET", "audit")).toMatchObject({ status: 403 });
  await stream.ended;

  await b.operator("PUT", "flags", { flags: [{ name: "tabs", percentage: 100 }] });
  for (const { ada } of all) expect((await ada("GET", "me/flags")).body).toEqual({ flags: ["tabs"] });
  for (const client of [atB, atC]) await client.next("flags_changed");
  await c.operator("PUT", "flags", { flags: [] });
  for (const { ada } of all) expect((await ada("GET", "me/flags")).body).toEqual({ flags: [] });
  for (const client of [atB, atC]) await client.next("flags_changed");

  await manage({ action: "remove" });
  for (const { url } of all) expect(await apiOf(url, BOB)("GET", "sessions")).toMatchObject({ status: 403 });
  for (const client of [atB, atC]) {
    expect((await client.closed).code).toBe(CLOSE_CODES.FORBIDDEN);
    const told = client.heard.flatMap((event): unknown[] => {
      if (event.type === "member_updated") return [event.customRole ?? event.role];
      return event.type === "flags_changed" ? [event.flags] : [];
    });
    expect(told).toEqual(["viewer", "auditor", "auditor", ["tabs"], [], null]);
  }

  // The first keys of all, so that the gateways race for the secret.
  const keys = await Promise.all(
    all.map(async ({ ada }) => (await ada("POST", "api-keys", { name: "CI", permissions: ["session:read"] })).body),
  );
  const everywhere = (key: string) => statusesOf(all.map(({ url }) => apiOf(url, key)("GET", "sessions")));
  for (const { key } of keys) expect(await everywhere(key)).toEqual([200, 200, 200]);
  const [rotated, changed, deleted] = keys;
  const sockets = await Promise.all(keys.map(({ key }) => b.connect(key)));
  const { key: renewed } = (await a.ada("POST", `api-keys/${rotated.id}/rotate`, { overlapMinutes: 0 })).body;
  expect([await everywhere(rotated.key), await everywhere(renewed)]).toEqual([Array(3).fill(401), Array(3).fill(200)]);
  await a.ada("PATCH", `api-keys/${changed.id}`, { permissions: ["file:read"] });
  expect(await everywhere(changed.key)).toEqual([403, 403, 403]);
  await c.ada("DELETE", `api-keys/${deleted.id}`);
  expect(await everywhere(deleted.key)).toEqual([401, 401, 401]);
  const { PERMISSIONS_CHANGED, NOT_AUTHENTICATED } = CLOSE_CODES;
  expect(await Promise.all(sockets.map(async ({ closed }) => (await closed).code))).toEqual([
    PERMISSIONS_CHANGED,
    PERMISSIONS_CHANGED,
    NOT_AUTHENTICATED,
  ]);
});

test("of requests that race at three gateways, as many succeed as at one", async () => {
  const catalogue = new AgentCatalogue({ priced: { runtime: "demo", script: "echo", pricing: { reserve: "1" } } });
  const { all, a, b, start } = await startThreeGateways({ catalogue, config: { autoJoinRole: null } });
  expect(await statusesOf(all.map(({ url }, at) => apiOf(url, `globex~first${at}`)("GET", "sessions")))).toEqual([200, 403, 403]);
  expect(await statusesOf(all.map(({ ada }) => ada("GET", "sessions")))).toEqual([200, 200, 200]);

  const { id, token } = (await a.ada("POST", "invitations", { role: "owner" })).body;
  const listening = await b.connect(ADA);
  const accepted = all.map(({ url }, at) => apiOf(url, `acme~guest${at}`)("POST", `invitations/${id}/accept`, { token }));
  expect(await statusesOf(accepted)).toEqual([200, 404, 404]);
  const { userId: guest, role } = await listening.next("member_updated");
  expect(role).toBe("owner");

  const versioned = [
    ["ada", "billing/budget", (at: number) => ({ tenant: { day: { hard: `${at + 1}` } } })],
    ["ada", "roles/reader", (at: number) => ({ description: `${at}`, permissions: ["session:read"] })],
    ["operator", "flags", (at: number) => ({ flags: [{ name: "tabs", percentage: at + 1 }] })],
  ] as const;
  for (const [who, path, bodyOf] of versioned) {
    const ifMatch = { "if-match": (await a[who]("PUT", path, bodyOf(9))).headers.get("etag") ?? "" };
    for (const gateway of all) await gateway[who]("GET", path);
    const writes = all.map((gateway, at) => gateway[who]("PUT", path, bodyOf(at), ifMatch));
    expect(await statusesOf(writes), path).toEqual([200, 409, 409]);
    const { body } = (await Promise.all(writes)).find(({ status }) => status === 200) ?? {};
    for (const gateway of all) expect((await gateway[who]("GET", path)).body).toEqual(body);
  }
  expect(await statusesOf(all.map(({ operator }) => operator("POST", "tenants", { id: "initech" })))).toEqual([201, 409, 409]);

  const create = (gateway: typeof a) => gateway.ada("POST", "sessions", { agentType: "echo" }, { "idempotency-key": "once" });
  const first = await Promise.all(all.map(create));
  const { items } = (await b.ada("GET", "sessions")).body;
  expect(items).toHaveLength(1);
  for (const { status, body } of first) expect(status === 201 ? body.id : body.code).toBe(status === 201 ? items[0].id : "CONFLICT");
  for (const gateway of all) expect(await create(gateway)).toMatchObject({ status: 201, body: { id: items[0].id } });

  // The first secrets of all, so that the gateways race for the key. A rotation finds those that it cannot read.
  await Promise.all(all.map(({ ada }, at) => ada("PUT", `credentials/secret${at}`, { value: "hidden" })));
  for (const { ada } of all) expect((await ada("POST", "credentials/rotate", {})).body).toMatchObject({ reencrypted: 0, unreadable: 0 });
  const upgraded = await start({ config: { encryptionKeys: [{ id: "new", value: randomBytes(32).toString("base64") }] } });
  expect(await upgraded.ada("POST", "credentials/rotate", {})).toMatchObject({
    status: 409,
    body: { detail: expect.stringContaining('"new"') },
  });
  await Promise.all(all.slice(1).map((gateway) => gateway.close()));

  const owners = [
    [await a.connect(ADA), "ada"],
    [await upgraded.connect(`acme~${guest}`), guest],
  ] as const;
  const stepsDown = owners.map(([client, userId]) => client.ask({ type: "manage_members", action: "set_role", userId, role: "admin" }));
  expect((await Promise.all(stepsDown)).map((reply) => (reply.type === "error" ? reply.code : reply.type)).sort()).toEqual([
    "LAST_OWNER",
    "member_list",
  ]);
  await a.close();
  expect((await upgraded.ada("POST", "credentials/rotate", {})).body).toMatchObject({ keyId: "new", reencrypted: 3, unreadable: 0 });
});

test("a request with an Idempotency-Key can be repeated at another gateway once its own is gone, and not before", async () => {
  const { cluster, a, b, c } = await startThreeGateways();
  const create = ({ operator }: typeof a) => operator("POST", "tenants", { id: "initech" }, { "idempotency-key": "once" });
  const [isHeld, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const holding = b.cluster.queue("tenants").run("initech", () => {
    isHeld.resolve();
    return released.promise;
  });
  await isHeld.promise;
  const first = create(a);
  await expect.poll(() => c.cluster.storage.query({ kind: "platform" }, "SELECT 1 FROM idempotent_requests", [])).toHaveLength(1);
  expect(await create(c)).toMatchObject({ status: 409, body: { detail: expect.stringContaining("still being handled") } });

  await cluster.declareGone(a);
  expect((await first).status).toBeGreaterThanOrEqual(500);
  released.resolve();
  await holding;
  expect((await create(c)).status).toBe(201);
  expect((await create(b)).headers.get("idempotency-replayed")).toBe("true");
});

test("turns at three gateways reserve no more than the balance, and keep to a budget that one of them has stored", async () => {
  const agents = new ScriptedAgents();
  agents.catalogue.pricing = () => ({ reserve: "5", turn: "2" });
  const { all, a } = await startThreeGateways({ catalogue: agents.catalogue, config: { creditGrants: "tenant" } });
  await a.ada("POST", "billing/grants", { amount: "27", note: "Trial" });
  const newTurn = async ({ ada }: typeof a) => {
    const { id } = (await ada("POST", "sessions", { agentType: "scripted" })).body;
    return async () => (await ada("POST", `sessions/${id}/turns`, { text: "go" })).body.code ?? "accepted";
  };
  const turns = await Promise.all([...all, ...all, ...all, ...all].map(newTurn));
  const outcomes = await Promise.all(turns.map((run) => run()));
  expect(outcomes.sort()).toEqual([...Array(7).fill("INSUFFICIENT_CREDITS"), ...Array(5).fill("accepted")]);

  await a.ada("POST", "billing/grants", { amount: "100", note: "More" });
  await a.ada("PUT", "billing/budget", { tenant: { month: { hard: "1" } } });
  for (const gateway of all) expect(await (await newTurn(gateway))()).toBe("BUDGET_EXCEEDED");
});

test("the turns of a member are listed and stopped by a gateway that does not run them", async () => {
  const agents = new ScriptedAgents();
  const { a, b } = await startThreeGateways({ catalogue: agents.catalogue });
  await a.ada("GET", "me");
  const bob = apiOf(b.url, BOB);
  const { id } = (await bob("POST", "sessions", { agentType: "scripted" })).body;
  for (const api of [bob, bob, b.ada]) await api("POST", `sessions/${id}/turns`, { text: api === bob ? "his" : "hers", whenBusy: "queue" });
  const running = await agents.next();
  expect((await a.ada("GET", "members/bob@example.com/holdings")).body.items).toMatchObject([{ kind: "turn" }, { kind: "turn" }]);
  expect((await a.ada("DELETE", "members/bob@example.com")).status).toBe(204);
  await running.cancelled;
  const next = await agents.next();
  expect(next.input.text).toBe("hers");
  next.complete();
});
