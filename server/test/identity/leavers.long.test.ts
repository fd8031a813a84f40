import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { readRows } from "../fixtures/disk-state.ts";
import { IdentityGateway, Person } from "../fixtures/identity-gateway.ts";
import { TestClient } from "../fixtures/test-client.ts";

async function start() {
  const gateway = await IdentityGateway.start();
  const [owner, ben] = [await gateway.owner(), new Person(gateway.url)];
  await ben.join(await owner.invite("ben@example.com", "member"), "ben@example.com");
  return { gateway, owner, ada: apiOf(gateway.url, await owner.token()), ben: apiOf(gateway.url, await ben.token()) };
}

test("no queued turn of a member reaches the agent if the gateway was killed right after their removal", async () => {
  const { gateway, owner, ben } = await start();
  const { id: sessionId } = (await ben("POST", "sessions", { agentType: "coding-agent" })).body;
  for (const text of ["first", "second"]) await ben("POST", `sessions/${sessionId}/turns`, { text, whenBusy: "queue" });
  await gateway.process.kill();
  const registry = new Database(join(gateway.process.dataDir, "tenants/main/registry.db"));
  registry.prepare("UPDATE members SET removed = 1 WHERE email = 'ben@example.com'").run();
  registry.close();
  await gateway.process.restart();
  await gateway.ready();
  const client = await TestClient.connect(gateway.url, await owner.token());
  const lastError = async () =>
    (await client.request({ type: "get_events", sessionId }, "events")).events.findLast(({ type }) => type === "turn_error");
  await expect.poll(lastError).toMatchObject({ code: "FORBIDDEN" });
  await client.close();
});

test("an account is erased although the gateway is killed, and its address is free again", async () => {
  const { gateway, owner, ada } = await start();
  for (const userId of ["new@example.com", "ben"]) expect((await ada("POST", "members", { userId, role: "owner" })).status).toBe(400);
  const { userId } = (await ada("GET", "members/ben@example.com")).body;
  await ada("DELETE", "members/ben@example.com");
  expect((await ada("DELETE", "members/ben@example.com/account")).status).toBe(204);
  await gateway.process.kill();
  const registry = new Database(join(gateway.process.dataDir, "tenants/main/registry.db"));
  expect(registry.serialize().includes("ben@example.com")).toBe(false);
  registry.close();
  await gateway.process.restart();
  await gateway.ready();
  const accounts = () => readRows(join(gateway.process.dataDir, "identity/identity.db"), `SELECT id FROM "user" WHERE id = '${userId}'`);
  await expect.poll(accounts).toEqual([]);
  await new Person(gateway.url).join(await owner.invite("ben@example.com", "member"), "ben@example.com");
  expect((await ada("GET", "members/ben@example.com")).body.userId).not.toBe(userId);
});
