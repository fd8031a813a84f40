import { copyFileSync, existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import type { Cluster } from "../cluster.ts";
import { exportFolder } from "../move/export-folder.ts";
import { type ClusterGateway, startTestCluster, type TestCluster } from "../testing/test-cluster.ts";

const REGISTRY = { kind: "registry", tenantId: "acme" } as const;

const roleOf = async ({ request }: ClusterGateway, token: string) =>
  ((await (await request("GET", "/api/v1/me", { token })).json()) as { role?: string }).role;
const reasonOf = (gateway: Cluster) => new Promise((resolve) => gateway.onFenced(resolve));
const snapshotOf = (cluster: TestCluster) => cluster.query("SELECT tenant_id, part, md5(content) FROM snapshots ORDER BY 1, 2");

/** Starts a gateway whose tenant has an owner in the snapshot, and a member after it. `older` is the registry of the snapshot. */
async function startTenant() {
  const cluster = await startTestCluster();
  const gateway = await cluster.start({ withTokens: true });
  const { storage } = gateway.cluster;
  await gateway.app.opened;
  await roleOf(gateway, "acme~ada");
  await gateway.cluster.compact();
  await storage.vacuum(REGISTRY);
  const older = join(await temporaryFolder(), "registry.db");
  copyFileSync(storage.layout.registry("acme"), older);
  await roleOf(gateway, "acme~bob");
  await storage.releaseAll([REGISTRY]);
  return { cluster, gateway, older, layout: storage.layout };
}

async function expectWholeTenant(cluster: TestCluster): Promise<void> {
  const later = await cluster.start({ withTokens: true });
  expect(await roleOf(later, "acme~eve")).toBe("member");
  expect(await later.cluster.storage.query(REGISTRY, "SELECT user_id AS id, role FROM members ORDER BY id", [])).toEqual([
    { id: "ada", role: "owner" },
    { id: "bob", role: "member" },
    { id: "eve", role: "member" },
  ]);
}

test("a gateway that has lost a tenant's folder admits nobody to it, creates no empty copy, and leaves", async () => {
  const { cluster, gateway, layout } = await startTenant();
  const reason = reasonOf(gateway.cluster);
  rmSync(layout.tenant("acme"), { recursive: true });
  expect(await gateway.cluster.storage.registries()).toEqual(["acme"]);
  expect(await roleOf(gateway, "acme~eve")).toBeUndefined();
  expect(await reason).toMatch(/local cop/);
  expect(existsSync(layout.registry("acme"))).toBe(false);
  await expectWholeTenant(cluster);
});

test("a gateway whose copy was replaced by an older one stores no snapshot, and leaves", async () => {
  const { cluster, gateway, layout, older } = await startTenant();
  const [reason, before] = [reasonOf(gateway.cluster), await snapshotOf(cluster)];
  copyFileSync(older, layout.registry("acme"));
  await expect(gateway.cluster.compact()).rejects.toThrow(StorageError);
  expect(await reason).toMatch(/local cop/);
  expect(await snapshotOf(cluster)).toEqual(before);
  await expectWholeTenant(cluster);
});

test("a gateway without requests notices that its copy of the platform is gone, and exits with 75", async () => {
  const gateway = await (await startTestCluster()).spawn();
  await fetch(`${gateway.url}/api/v1/me`);
  rmSync(join(gateway.dataDir, "copies", "platform.db"));
  expect(await gateway.ended()).toBe(75);
  await expect.poll(() => gateway.output.join("\n")).toContain("The local copy of platform.db is missing.");
});

test("a gateway that has lost the copy of a session does not begin its log again", async () => {
  const cluster = await startTestCluster();
  const gateway = await cluster.start();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await client.runTurn(sessionId, "Hello");
  const { storage } = gateway.cluster;
  await storage.releaseAll([{ kind: "session", sessionId }]);
  const reason = reasonOf(gateway.cluster);
  rmSync(storage.layout.sessionData(sessionId), { recursive: true });
  await expect(storage.hydrate("dev", sessionId)).rejects.toThrow(`The local copy of the session ${sessionId} is missing.`);
  expect(await reason).toBe("a local copy is missing or damaged");
});

test("a gateway that has lost its journal of events exits with 75", async () => {
  const gateway = await (await startTestCluster()).spawn();
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession();
  rmSync(join(gateway.dataDir, "copies", "journal"), { recursive: true });
  client.send({ type: "run_turn", sessionId, text: "Hello" });
  expect(await gateway.ended()).toBe(75);
  await expect.poll(() => gateway.output.join("\n")).toContain("The local copy of the write-ahead log is missing or damaged.");
});

test("a transaction that fails on one gateway makes it leave before its snapshot; one that fails on all makes none leave", async () => {
  const cluster = await startTestCluster();
  const [{ cluster: healthy }, { cluster: lacking }] = await Promise.all([cluster.start(), cluster.start()]);
  const run = (sql: string) => healthy.storage.transact(REGISTRY, [{ sql, params: [] }]);
  await expect(run("INSERT INTO missing VALUES (1)")).rejects.toThrow("no such table");
  await lacking.compact();

  const before = await snapshotOf(cluster);
  const { write } = lacking.storage.local;
  const withoutFunction = (request: unknown) => JSON.parse(JSON.stringify(request).replace("abs(", "of_a_later_sqlite(")) as never;
  vi.spyOn(lacking.storage.local, "write").mockImplementation((call, request) => write(call, withoutFunction(request)));
  const reason = reasonOf(lacking);
  await run("INSERT INTO journal_sources VALUES ('test', abs(-1))");
  await expect(lacking.compact()).rejects.toMatchObject({ failure: "away" });
  expect(await reason).toBe("a transaction has failed only on this gateway");
  expect([await snapshotOf(cluster), healthy.fence.isClosed]).toEqual([before, false]);
});

test("a start and an export name a snapshot that is damaged, and a start names a change that it cannot apply", async () => {
  const { cluster, gateway } = await startTenant();
  await gateway.close();
  const failing = { dataDir: await temporaryFolder() };
  const schema = JSON.stringify([{ kind: "schema", steps: { platform: Array(99).fill("no statement"), registry: [] } }]);
  await cluster.query("INSERT INTO changes (body) VALUES ($1)", [schema]);
  await expect(cluster.start(failing)).rejects.toMatchObject({
    message: "The gateway cannot join its cluster: the local copies cannot be written",
    cause: { message: expect.stringContaining("syntax error") },
  });

  await cluster.query("UPDATE snapshots SET content = overlay(content PLACING $1 FROM 8193) WHERE tenant_id = 'acme'", [
    Buffer.alloc(4096),
  ]);
  const message = "The snapshot of the registry of the tenant acme in PostgreSQL is damaged: ";
  await expect(cluster.start(failing)).rejects.toThrow(message);
  const dataDir = await temporaryFolder();
  await expect(exportFolder({ ...cluster, dataDir, report: () => undefined })).rejects.toThrow(message);
  expect(readdirSync(dataDir)).toEqual([]);
});
