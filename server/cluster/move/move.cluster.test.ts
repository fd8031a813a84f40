import { execFile } from "node:child_process";
import { mkdir, readdir, readFile, readlink, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { exportFolder } from "./export-folder.ts";
import { importFolder } from "./import-folder.ts";

const CLI = fileURLToPath(new URL("../../../clients/cli/diminuendo.js", import.meta.url));

function diminuendo(args: readonly string[], env: Record<string, string>): Promise<{ code: unknown; stdout: string; stderr: string }> {
  return new Promise((resolve) => {
    execFile(process.execPath, [CLI, ...args], { env }, (error, stdout, stderr) => resolve({ code: error?.code ?? 0, stdout, stderr }));
  });
}

async function eventsOf(gateway: TestGateway, id: string, epoch: string) {
  const client = await gateway.connect("acme~ada");
  expect(await client.join(id, { afterSeq: 0, epoch })).toMatchObject({ resume: "continued", epoch });
  return { client, events: client.eventsOf(id) };
}

test("a data folder goes into a cluster and back with its events, epochs, turns, members and files", async () => {
  const alone = await startTestGateway({ withTokens: true });
  const first = await alone.connect("acme~ada");
  await alone.connect("other~bob");
  const id = await first.createSession();
  const { epoch } = await first.join(id);
  const { turnId = "" } = await first.request({ type: "run_turn", sessionId: id, text: "Hello ü", clientTurnId: "once" }, "ack");
  await first.turnEnd(turnId);
  await alone.close();
  const workspace = new Layout(alone.dataDir).workspace(id);
  await writeFile(join(workspace, "session.db"), "mine");
  await symlink("../outside", join(workspace, "link"));

  const cluster = await startTestCluster({ hasTables: false });
  expect(await diminuendo(["cluster", "import", "--data-dir", alone.dataDir], cluster.env)).toMatchObject({
    code: 0,
    stdout: "Imported 1 session of 2 tenants. Start the gateways with DATABASE_URL and FILES_DIR.\n",
  });
  expect(await readdir(new Layout(cluster.filesDir).session(id))).not.toContain("session.db");
  const gateway = await cluster.start({ withTokens: true });
  const { client, events } = await eventsOf(gateway, id, epoch);
  expect(events).toEqual(first.eventsOf(id));
  const again = { type: "run_turn", sessionId: id, text: "Hello ü", clientTurnId: "once" };
  expect(await client.request(again, "ack")).toMatchObject({ turnId, duplicate: true });
  await client.runTurn(id, "In the cluster");
  await gateway.connect("acme~cy");

  const move = { ...cluster, dataDir: await temporaryFolder(), report: () => undefined };
  await expect(exportFolder(move)).rejects.toThrow("Gateways are using the database (1). Stop them first.");
  await gateway.close();
  await expect(importFolder({ ...move, dataDir: alone.dataDir })).rejects.toThrow("A cluster has used this database.");
  await expect(exportFolder({ ...move, dataDir: alone.dataDir })).rejects.toThrow("is not empty");
  expect(await exportFolder(move)).toEqual({ tenants: 2, sessions: 1 });

  const back = await startTestGateway({ withTokens: true, dataDir: move.dataDir });
  const exported = await eventsOf(back, id, epoch);
  expect(exported.events).toEqual(client.eventsOf(id));
  expect(await exported.client.request(again, "ack")).toMatchObject({ turnId, duplicate: true });
  const members = JSON.stringify(await exported.client.ask({ type: "manage_members", action: "list" })).match(/"userId":"\w+"/g);
  expect(members?.sort()).toEqual(['"userId":"ada"', '"userId":"cy"']);
  const files = new Layout(move.dataDir).workspace(id);
  expect([await readFile(join(files, "session.db"), "utf8"), await readlink(join(files, "link"))]).toEqual(["mine", "../outside"]);
});

test("queued turns run after an import, in the order and with the texts that they had last", async () => {
  const alone = await startTestGateway({ catalogue: new ScriptedAgents().catalogue });
  const client = await alone.connect();
  const sessionId = await client.createSession("scripted");
  await client.join(sessionId);
  const turnIds: string[] = [];
  for (const text of ["running", "a", "b", "c"]) {
    turnIds.push((await client.request({ type: "run_turn", sessionId, text, whenBusy: "queue" }, "ack")).turnId ?? "");
    if (text === "running") await client.next("turn_started");
  }
  const path = `/api/v1/sessions/${sessionId}/queue`;
  expect((await alone.request("PATCH", `${path}/${turnIds[3]}`, { body: { text: "c!", position: 1 } })).ok).toBe(true);
  expect((await alone.request("DELETE", `${path}/${turnIds[1]}`)).ok).toBe(true);
  await alone.close();

  const cluster = await startTestCluster();
  await importFolder({ ...cluster, dataDir: alone.dataDir, report: () => undefined });
  const gateway = await cluster.start({ catalogue: new ScriptedAgents().catalogue });
  await gateway.app.opened;
  expect(gateway.cluster.claims.has(`session/${sessionId}`)).toBe(true);
  const later = await gateway.connect();
  await later.join(sessionId, { afterSeq: 0 });
  expect(await later.next("turn_started", ({ turnId }) => turnId === turnIds[3])).toMatchObject({ text: "c!" });
  expect((await later.join(sessionId)).queuedTurns).toMatchObject([{ text: "b" }]);
});

test("an import says what is wrong, and changes nothing", async () => {
  const cluster = await startTestCluster();
  const running = await startTestGateway();
  const move = { ...cluster, dataDir: running.dataDir, report: () => undefined };
  await expect(importFolder(move)).rejects.toThrow("Another gateway is using this data folder.");
  await expect(importFolder({ ...move, dataDir: await temporaryFolder() })).rejects.toThrow("There is no data of a gateway in");
  const id = await (await running.connect()).createSession();
  await running.close();
  const layout = new Layout(running.dataDir);
  await mkdir(layout.session(id), { recursive: true });
  await writeFile(layout.sessionDatabase(id), "not a database, but long enough to have a header of one hundred bytes".repeat(3));
  await expect(importFolder(move)).rejects.toThrow(`The session ${id} cannot be read`);
  expect(await cluster.query("SELECT FROM registry_sessions UNION ALL SELECT FROM log")).toEqual([]);
  expect(await diminuendo(["cluster", "import"], {})).toMatchObject({ code: 78, stderr: expect.stringContaining("Set DATABASE_URL") });
});
