import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { startTestCluster } from "../../../cluster/testing/test-cluster.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";

const run = promisify(execFile);
const migrate = async (dataDir: string, env = {}) =>
  (await run(process.execPath, ["clients/cli/diminuendo.js", "migrate", "--data-dir", dataDir], { env })).stdout;

test("init containers migrate a database side by side, and join no cluster", async () => {
  const cluster = await startTestCluster({ hasTables: false });
  const init = async (env = {}) => migrate(await temporaryFolder(), { ...cluster.env, ...env });
  for (const output of await Promise.all([init(), init()])) expect(output).toContain("is ready");
  expect(await cluster.query("SELECT FROM gateways")).toEqual([]);
  const { dataDir } = await cluster.start();
  await expect(migrate(dataDir)).rejects.toThrow("belongs to a cluster. Set DATABASE_URL");
  await expect(init({ DATABASE_URL: `${cluster.databaseUrl}?sslmode=verify-full` })).rejects.toMatchObject({ code: 1 });
});

test("a released data folder is migrated, unless it is in use, and a damaged tenant is reported", async () => {
  const dataDir = await temporaryFolder();
  expect(await migrate(dataDir)).toContain("nothing to migrate");
  await run("tar", ["xzf", "scripts/compatibility/released/0.3.0/folder.tar.gz", "-C", dataDir]);
  expect(await migrate(dataDir)).toContain("is ready");
  const registry = new Database(join(dataDir, "tenants/dev/registry.db"));
  expect(registry.pragma("user_version", { simple: true })).toBe(MIGRATIONS.registry.length);
  registry.close();

  const gateway = await startTestGateway({ dataDir });
  expect(await (await gateway.request("GET", "/api/v1/sessions")).json()).toHaveProperty("items.0.id");
  await expect(migrate(dataDir)).rejects.toThrow("Another gateway is using");
  await gateway.close();
  await mkdir(join(dataDir, "tenants/acme"));
  await writeFile(join(dataDir, "tenants/acme/registry.db"), "No database".repeat(100));
  await expect(migrate(dataDir)).rejects.toThrow("damaged: tenants/acme/registry.db");
});
