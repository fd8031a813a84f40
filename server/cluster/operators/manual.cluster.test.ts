import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { postgresPrograms } from "../../../scripts/cluster/postgres.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { countsOf, TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { ADA, apiOf, GIL } from "../../features/tenants/testing/test-tenants.ts";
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
  const [cluster, scratch, cwd] = [await startTestCluster(), await startTestCluster({ hasTables: false }), await temporaryFolder()];
  const shell = (script: string, SQL = "") => runShell(script, cwd, { ...cluster.env, SCRATCH_URL: scratch.databaseUrl, SQL });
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
  await client.join(id);
  await client.runTurn(id, "Before the backup");
  expect([await credits(0), await credits(1)]).toEqual(["2.5|24.5\n", "acme|2.5|24.5\nglobex|0|3\n"]);

  // Like pgvector, only a superuser can create it.
  await cluster.query("CREATE EXTENSION pageinspect");
  const backUp = await printed("backup.md", "Back up a cluster");
  await expect(shell('pg_dump --file plain.sql "$DATABASE_URL"')).rejects.toThrow("query would be affected by row-level security policy");
  await expect(shell(backUp.replace("PGOPTIONS", "LOST"))).rejects.toMatchObject({ code: 1, stderr: "" });
  await shell(backUp);
  await client.runTurn(id, "After the backup");
  await apiOf(gateway.url, ADA)("DELETE", `sessions/${id}`);

  await shell(await printed("backup.md", "Restore one tenant"));
  const { archive } = await new TransferClient(await startTestGateway({ withTokens: true, dataDir: join(cwd, "scratch-data") })).export();
  expect(countsOf(await new TransferClient(gateway).import(archive))).toEqual({ sessions: "1 done" });

  await gateway.close();
  await shell(await printed("backup.md", "Restore a cluster"));
  expect(await credits(1)).toBe("acme|2.5|24.5\nglobex|0|3\n");
  const later = await (await start()).connect(ADA);
  await later.join(id);
  await later.runTurn(id, "After the restore");
  expect(await credits(0)).toBe("5|22\n");
});

test("a role that only owns DATABASE_SCHEMA backs up, restores and exports its cluster", async () => {
  const [cluster, cwd] = [await startTestCluster({ hasTables: false }), await temporaryFolder()];
  await cluster.query(`
    ALTER DATABASE ${new URL(cluster.databaseUrl).pathname.slice(1)} OWNER TO current_user;
    CREATE SCHEMA "team-1" AUTHORIZATION ${OWNER}; CREATE TABLE public.orders ()`);
  const env = { DATABASE_SCHEMA: "team-1" };
  const shell = (script: string) => runShell(script, cwd, { ...cluster.env, ...env, ADMIN_URL: cluster.adminUrl });
  const gateway = await cluster.start({ env });
  const client = await gateway.connect();
  await client.createSession();
  await shell(await printed("backup.md", "Back up a cluster"));
  await client.createSession();
  await gateway.close();

  await shell((await printed("backup.md", "Restore a cluster", 1)).replace("AUTHORIZATION diminuendo", `AUTHORIZATION ${OWNER}`));
  await expect(shell("DATABASE_SCHEMA=other; diminuendo cluster export --data-dir data")).rejects.toThrow("No gateway has used");
  expect(await shell("diminuendo cluster export --data-dir data")).toContain("Exported 1 session of 1 tenant.");
});
