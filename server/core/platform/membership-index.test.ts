import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { testLog } from "../observability/testing/test-log.ts";
import { openTestStorage } from "../storage/testing/test-storage.ts";
import { MembershipIndex } from "./membership-index.ts";
import { GatewayDatabase } from "./platform-database.ts";

const MEMBER = "INSERT INTO members (user_id, role, created_at, updated_at, removed) VALUES (?, 'member', 1, 1, ?)";

async function openIndex(root?: string) {
  const { storage, root: folder, close } = await openTestStorage(root);
  const warnings: string[] = [];
  const tenants = ["acme", "globex", "initech"];
  const index = new MembershipIndex({
    database: new GatewayDatabase(storage),
    storage,
    tenants: async () => tenants,
    logger: testLog(({ tenantId, msg }) => warnings.push(`${tenantId}: ${msg}`)),
  });
  return { index, storage, folder, close, warnings };
}

test("the first search finds the members of registries that are older than the index", async () => {
  const { index, storage, warnings } = await openIndex();
  const add = (tenantId: string, userId: string, removed: number) =>
    storage.transact({ kind: "registry", tenantId }, [{ sql: MEMBER, params: [userId, removed] }]);
  await add("acme", "ada", 0);
  await add("acme", "007", 0);
  await add("globex", "ada", 0);
  await add("globex", "jonas", 1);
  await storage.transact({ kind: "registry", tenantId: "initech" }, []);
  expect(await Promise.all(["ada", "007", "jonas", "eve"].map((userId) => index.tenantsOf(userId)))).toEqual([
    ["acme", "globex"],
    ["acme"],
    [],
    [],
  ]);
  await index.add("initech", "ada");
  expect(await index.tenantsOf("ada")).toEqual(["acme", "globex", "initech"]);
  expect(warnings).toEqual([]);
});

test("a damaged registry hides its own members only, until it is repaired", async () => {
  const { storage, folder, close } = await openIndex();
  for (const tenantId of ["acme", "globex", "initech"]) {
    await storage.transact({ kind: "registry", tenantId }, [{ sql: MEMBER, params: ["ada", 0] }]);
  }
  await close();
  const path = `${folder}/tenants/globex/registry.db`;
  const content = await readFile(path);
  await writeFile(path, "damaged");
  const damaged = await openIndex(folder);
  expect(await damaged.index.tenantsOf("ada")).toEqual(["acme", "initech"]);
  expect(damaged.warnings).toEqual(["globex: indexing the members of a tenant failed"]);
  await damaged.close();
  await writeFile(path, content);
  const repaired = await openIndex(folder);
  expect(await repaired.index.tenantsOf("ada")).toEqual(["acme", "globex", "initech"]);
  expect(repaired.warnings).toEqual([]);
});

test("everybody who joins a tenant is in the index, and nobody who is rejected", async () => {
  const gateway = await startTestGateway({ withTokens: true, config: { autoJoinRole: null } });
  const ada = await gateway.connect("acme~ada");
  const stranger = await gateway.open();
  expect(await stranger.refusal({ type: "authenticate", token: "acme~eve" })).toBe("FORBIDDEN");
  await ada.request({ type: "manage_members", action: "add", userId: "jonas", role: "viewer" }, "member_list");
  const database = new Database(join(gateway.dataDir, "platform.db"), { readonly: true });
  const members = database.prepare("SELECT user_id FROM memberships WHERE tenant_id = 'acme' ORDER BY user_id").pluck().all();
  database.close();
  expect(members).toEqual(["ada", "jonas"]);
});
