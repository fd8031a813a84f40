import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { apiOf, whenPurged } from "../../features/tenants/testing/test-tenants.ts";
import { until } from "../fixtures/concordance-process.ts";
import { IdentityGateway, Person } from "../fixtures/identity-gateway.ts";
import { inviteOperator, operator } from "../fixtures/operator-command.ts";
import { TestClient } from "../fixtures/test-client.ts";

/** A gateway whose operator Ada is an owner of `main`, as Ben is, and the only owner of `globex`. */
async function startWithOwners() {
  const gateway = await IdentityGateway.start();
  const { url } = gateway;
  const [ada, ben] = [await gateway.owner(), new Person(url)];
  await ben.join(await ada.invite("ben@example.com", "owner"), "ben@example.com");
  const inMain = apiOf(url, await ada.token());
  await inMain("POST", "tenants", { id: "globex" });
  await ada.auth("invitation", { token: /#(globex\.[\w-]+)/.exec((await inMain("POST", "tenants/globex/invitation")).body.link)?.[1] });
  await ada.auth("accept", {});
  const inGlobex = apiOf(url, await ada.token("globex"));
  const userId: string = (await inMain("GET", "me")).body.userId;
  const statuses = async () => [(await inMain("GET", "tenants")).status, (await inGlobex("GET", "tenants")).status];
  const operators = async () =>
    (JSON.parse((await operator(gateway, "list", "--json")).output) as { email: string }[]).map((one) => one.email);
  return { gateway, ben, inMain, inGlobex, userId, statuses, operators };
}

test("the first owner stops being an operator with her removal, and another one is appointed even if all tenants are closed", async () => {
  const { gateway, ben, inMain, userId, statuses, operators } = await startWithOwners();
  const client = await TestClient.connect(gateway.url, await ben.token());
  const manage = (action: string, role?: string) => client.request({ type: "manage_members", action, userId, role }, "member_list");
  await manage("set_role", "viewer");
  expect(await statuses()).toEqual([200, 200]);
  await manage("remove");
  await manage("add", "viewer");
  expect([await statuses(), await operators()]).toEqual([[403, 403], []]);
  expect((await inMain("GET", "me/operator")).body).toEqual({ isOperator: false });

  await ben.auth("invitation", { token: await inviteOperator(gateway) });
  await ben.auth("accept", {});
  const asBen = apiOf(gateway.url, await ben.token());
  for (const tenantId of ["globex", "main"]) expect((await asBen("POST", `tenants/${tenantId}/archive`)).status).toBe(200);
  await operator(gateway, "remove", "ben@example.com");
  const mia = new Person(gateway.url);
  await mia.join(await inviteOperator(gateway), "mia@example.com");
  const asMia = apiOf(gateway.url, await mia.token());
  expect((await asMia("POST", "tenants/main/resume")).status).toBe(200);
  expect((await asMia("GET", "me")).body).toMatchObject({ role: "owner" });
});

test("a removal that an earlier version or a killed gateway has stored ends the authority at the next start", async () => {
  const { gateway, userId, statuses, operators } = await startWithOwners();
  await gateway.process.kill();
  const registry = new Database(join(gateway.process.dataDir, "tenants/main/registry.db"));
  registry.prepare("UPDATE members SET removed = 1 WHERE user_id = ?").run(userId);
  registry.close();
  await gateway.process.restart();
  await gateway.ready();
  await until("the gateway reports it", () => gateway.process.output.join().includes("diminuendo operator invite"));
  expect([await operators(), await statuses()]).toEqual([[], [403, 403]]);
});

test("an operator outlives the purge of her first tenant, and cannot purge the last one", async () => {
  const { inMain, inGlobex } = await startWithOwners();
  expect((await inGlobex("POST", "tenants/main/purge", { name: "main" })).status).toBe(202);
  await whenPurged(inGlobex, "main");
  for (const api of [inMain, inGlobex]) expect((await api("POST", "tenants/globex/purge", { name: "globex" })).status).toBe(409);
});
