import { execFile } from "node:child_process";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { postgresPrograms } from "../../../scripts/cluster/postgres.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { restore } from "../../app/commands/backup/restore.ts";
import { locateData } from "../../app/commands/backup/run-command.ts";
import { backupOf, NEVER } from "../../app/commands/backup/testing/backup-commands.ts";
import { countsOf, TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { ADA, apiOf, formWith, GIL } from "../../features/tenants/testing/test-tenants.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { OWNER } from "../testing/create-database.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const CLI = fileURLToPath(new URL("../../../clients/cli/diminuendo.js", import.meta.url));

/** Returns a block of code below a heading. */
async function printed(page: string, heading: string, index = 0): Promise<string> {
  const text = await readFile(new URL(`../../../docs/operate/${page}`, import.meta.url), "utf8");
  return [...text.slice(text.indexOf(`# ${heading}\n`)).matchAll(/```\w+\n(.*?)```/gs)][index]?.[1] ?? expect.fail(heading);
}

async function runShell(script: string, cwd: string, variables: NodeJS.ProcessEnv): Promise<string> {
  const env = { ...variables, PATH: `${postgresPrograms()}:${process.env["PATH"]}` };
  const command = `diminuendo() { "${process.execPath}" "${CLI}" "$@"; }\n${script}`;
  return (await promisify(execFile)("sh", ["-c", command], { cwd, env })).stdout;
}

test("the manual's commands query credits, back up a cluster, and restore one tenant or all, as the owner of the tables", async () => {
  const [cluster, cwd] = [await startTestCluster(), await temporaryFolder()];
  const shell = (script: string, SQL = "") => runShell(script, cwd, { ...cluster.env, SQL });
  const credits = async (index: number) =>
    shell('echo "$SQL" | psql -XqAt "$DATABASE_URL"', await printed("cluster.md", "Query credits with psql", index));
  const catalogue = new AgentCatalogue();
  catalogue.pricing = () => ({ reserve: "5", turn: "2.5" });
  const start = () => cluster.start({ withTokens: true, catalogue, config: { creditGrants: "tenant" } });
  const gateway = await start();
  await apiOf(gateway.url, ADA)("POST", "billing/grants", { amount: "27", note: "Trial" });
  await apiOf(gateway.url, GIL)("POST", "billing/grants", { amount: "3", note: "Trial" });
  const client = await gateway.connect(ADA);
  const id = await client.createSession();
  const { epoch } = await client.join(id);
  await client.runTurn(id, "Before the backup");
  expect([await credits(0), await credits(1)]).toEqual(["2.5|24.5\n", "acme|2.5|24.5\nglobex|0|3\n"]);

  await apiOf(gateway.url, ADA)("POST", "rooms", { id: "chat", name: "Chat", events: [{ name: "message" }] });
  await apiOf(gateway.url, ADA)("POST", "rooms/chat/events", { event: "message", data: "one" });
  const [upload] = (await apiOf(gateway.url, ADA)("POST", "files", formWith("notes.txt", "Notes"))).body.items;
  await writeFile(join(gateway.workspaceOf(id), "session.db"), "mine");
  await shell(await printed("backup.md", "Back up a cluster"));
  await gateway.connect("later~bob");
  await client.runTurn(id, "After the backup");
  await apiOf(gateway.url, ADA)("DELETE", `sessions/${id}`);

  await shell(await printed("backup.md", "Restore one tenant"));
  const { archive } = await new TransferClient(await startTestGateway({ withTokens: true, dataDir: join(cwd, "scratch-data") })).export();
  expect(countsOf(await new TransferClient(gateway).import(archive))).toMatchObject({ sessions: "1 done" });

  await gateway.close();
  await shell(await printed("backup.md", "Restore a cluster"));
  expect(await credits(1)).toBe("acme|2.5|24.5\nglobex|0|3\n");
  const restored = await start();
  expect((await restored.cluster.storage.registries()).toSorted()).toEqual(["acme", "globex"]);
  expect((await apiOf(restored.url, ADA)("GET", "rooms/chat/events")).body.items).toMatchObject([{ data: "one" }]);
  expect(await (await restored.request("GET", `/api/v1/files/${upload.id}/content`, { token: ADA })).text()).toBe("Notes");
  expect(await readFile(join(restored.workspaceOf(id), "session.db"), "utf8")).toBe("mine");
  expect(await readdir(join(cluster.filesDir, "sessions", id))).not.toContain("session.db");
  const later = await restored.connect(ADA);
  expect(await later.join(id, { afterSeq: 1, epoch })).toMatchObject({ resume: "reset" });
  await later.runTurn(id, "After the restore");
  expect(await credits(0)).toBe("5|22\n");
});

test("a role that only owns DATABASE_SCHEMA backs up and restores, and a restore that fails changes nothing", async () => {
  const [cluster, other] = [await startTestCluster({ hasTables: false }), await startTestCluster()];
  await cluster.query(`
    ALTER DATABASE ${new URL(cluster.databaseUrl).pathname.slice(1)} OWNER TO current_user;
    CREATE SCHEMA "team-1" AUTHORIZATION ${OWNER}; CREATE TABLE "team-1".orders AS SELECT 1`);
  const env = { ...cluster.env, DATABASE_SCHEMA: "team-1" };
  const data = await locateData(env, undefined);
  await expect(locateData(env, "scratch")).rejects.toThrow("Leave out one of them");
  await expect(locateData({ ...env, FILES_DIR: "" }, undefined)).rejects.toThrow("FILES_DIR: must be set");
  const gateway = await cluster.start({ env });
  const client = await gateway.connect();
  await client.createSession();
  await expect(backupOf("", await locateData({ ...env, DATABASE_SCHEMA: "other" }, undefined))).rejects.toThrow("No gateway has used");
  await expect(backupOf("", { ...data, dataDir: other.filesDir })).rejects.toThrow("Check that it is mounted");
  const { file } = await backupOf("", data);
  await client.createSession();
  const options = { ...data, file, replaces: true, signal: NEVER };
  await expect(restore(options)).rejects.toThrow("Stop them first");
  await expect(restore({ ...options, databaseUrl: other.databaseUrl })).rejects.toThrow("belongs to another database");
  await gateway.close();
  await expect(restore({ ...options, replaces: false })).rejects.toThrow("Pass --replace to delete");
  await cluster.query('ALTER TABLE "team-1".registry_members ADD CONSTRAINT broken CHECK (false) NOT VALID');
  await expect(restore(options)).rejects.toThrow("PostgreSQL rejects a row");
  expect(await cluster.query('SELECT FROM "team-1".registry_sessions')).toHaveLength(2);
  expect((await readdir(cluster.filesDir)).join()).not.toContain("restore");

  await cluster.query('ALTER TABLE "team-1".registry_members DROP CONSTRAINT broken');
  await writeFile(join(cluster.filesDir, "restore-unfinished"), "");
  await expect(cluster.start({ env })).rejects.toThrow("A restore of the cluster is not complete");
  await restore(options);
  expect(await cluster.query('SELECT FROM "team-1".registry_sessions, "team-1".orders')).toHaveLength(1);
  await restore({ ...options, ...(await locateData(other.env, undefined)), replaces: false });
  expect(await other.query("SELECT FROM registry_sessions")).toHaveLength(1);
});
