import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { locateData } from "../../../app/commands/backup/run-command.ts";
import { backupOf, diminuendo, newArchive, restored } from "../../../app/commands/backup/testing/backup-commands.ts";
import { apiOf, formWith } from "../../../features/tenants/testing/test-tenants.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { exportFolder } from "../../move/export-folder.ts";
import { startFaultyBucket } from "../../testing/faulty-bucket.ts";
import { useBucketClusters } from "../../testing/seaweedfs-cluster.ts";

const startCluster = useBucketClusters();

/** Starts a front, and a worker with a session whose file `late` a read-only bucket has rejected. */
async function startOutage() {
  const cluster = await startCluster();
  const bucket = await startFaultyBucket(cluster.env["OBJECTS_URL"] ?? "");
  const env = { OBJECTS_URL: bucket.url, GATEWAY_ROLE: "worker", DRAIN_TIME: "1000" };
  const [front, worker] = await Promise.all([cluster.start({ env: { ...env, GATEWAY_ROLE: "front" } }), cluster.spawn(env)]);
  const api = apiOf(front.url, "dev");
  const { id } = (await api("POST", "sessions", { agentType: "echo" })).body;
  const save = (name: string) => api("PUT", `sessions/${id}/files/raw?path=${name}`, name, { "content-type": "application/octet-stream" });
  await expect.poll(async () => (await save("early")).status).toBe(200);
  // The first write to a new SeaweedFS can take long enough for a warning.
  await expect.poll(async () => (await api("GET", `sessions/${id}`)).body).not.toHaveProperty("hasUnstoredFiles");
  const { lastSeq } = (await api("GET", `sessions/${id}`)).body;
  const reports = async (url = front.url) => {
    const { items } = (await apiOf(url, "dev")("GET", `sessions/${id}/events?afterSeq=${lastSeq}`)).body as { items: { type: string }[] };
    const types = items.map(({ type }) => type).filter((type) => type.startsWith("files_"));
    // A store in the background can warn just before the change does.
    return types.filter((type, at) => type !== types[at - 1]);
  };
  bucket.state = "read-only";
  expect([(await save("late")).status, await reports()]).toEqual([200, ["files_unstored"]]);
  return { cluster, bucket, env, front, worker, api, id, reports };
}

test("the session and the list of gateways warn, and a drain fails until the bucket has the files", async () => {
  const { cluster, bucket, front, worker, api, id, reports } = await startOutage();
  const client = await front.connect();
  expect((await client.join(id)).session.hasUnstoredFiles).toBe(true);
  const end = await client.runTurn(id, "Hello");
  expect(client.eventsOf(id).filter(({ type, seq }) => type === "files_unstored" && seq < end.seq)).toHaveLength(1);
  const run = (...args: string[]) => diminuendo("", [...args, "--url", front.url]);
  expect((await run("gateways", "list")).errors).toContain(id);
  for (const args of [
    ["show", id],
    ["rewind", id, "--yes"],
  ])
    expect((await run("sessions", ...args)).errors).toContain("only on one disk");

  const failure = { code: 1, errors: expect.stringMatching(`keeps running.*${id}`) };
  const drains = [run("drain", await cluster.idOf(worker)), diminuendo(worker.dataDir, ["drain"])];
  expect([await Promise.all(drains), worker.hasEnded]).toMatchObject([[failure, failure], false]);

  bucket.state = "working";
  expect(await worker.ended()).toBe(0);
  await cluster.start();
  await expect.poll(() => reports()).toEqual(["files_unstored", "files_stored"]);
  expect((await api("GET", `sessions/${id}`)).body).not.toHaveProperty("hasUnstoredFiles");
  expect((await api("GET", `sessions/${id}/files/raw?path=late`)).body).toBe("late");
});

test.each(["on its host", "through the API"])("a drain %s accepts the loss by a flag, and names the session", async (how) => {
  const { cluster, front, worker, id } = await startOutage();
  const args = how === "on its host" ? [] : [await cluster.idOf(worker), "--url", front.url];
  expect(await diminuendo(worker.dataDir, ["drain", ...args, "--accept-loss"])).toMatchObject({
    code: 0,
    errors: expect.stringContaining(id),
  });
  expect(await worker.ended()).toBe(0);
});

test("a backup and an export fail unless the loss is accepted, and their sessions then report it", async () => {
  const { cluster, bucket, front, worker, id, reports } = await startOutage();
  const [file, env] = [await newArchive(), { ...cluster.env, OBJECTS_URL: bucket.url }];
  bucket.state = "absent";
  expect(await diminuendo(await temporaryFolder(), ["backup", file], { env })).toMatchObject({
    code: 1,
    errors: expect.stringContaining(id),
  });
  expect(existsSync(file)).toBe(false);
  const data = await locateData(cluster.env, undefined);
  const backup = await backupOf("", { ...data, acceptsLoss: true });
  expect(backup.unstored).toEqual([id]);

  expect(await worker.end("SIGTERM")).toBe(0);
  expect(worker.output.at(-1)).toMatch(new RegExp(`${id}.*only on this disk`));
  await front.close();
  const exported = await temporaryFolder();
  const move = { ...data, ...cluster, dataDir: exported, filesDir: exported, report: vi.fn() };
  await expect(exportFolder(move)).rejects.toThrow(id);
  await exportFolder({ ...move, acceptsLoss: true });
  for (const dataDir of [(await restored(backup.file)).dataDir, exported]) {
    const gateway = await startTestGateway({ dataDir });
    expect(await reports(gateway.url)).toEqual(["files_unstored", "files_lost"]);
    expect(["early", "late"].map((name) => existsSync(join(gateway.workspaceOf(id), name)))).toEqual([true, false]);
  }
});

test("a session and its turn wait for the disk that has its files, whose worker starts without the bucket", async () => {
  const { cluster, bucket, env, front, worker, api, id, reports } = await startOutage();
  const other = await cluster.start({ env });
  await worker.kill();
  await cluster.declareGone(worker);
  await expect.poll(async () => (await api("POST", `sessions/${id}/turns`, { text: "Hello" })).body.turnId).toBeDefined();
  expect([(await api("GET", `sessions/${id}`)).body.hasUnstoredFiles, existsSync(other.workspaceOf(id))]).toEqual([true, false]);
  expect((await diminuendo("", ["gateways", "list", "--url", front.url])).errors).toMatch(new RegExp(`has ended.*${id}`));

  bucket.state = "absent";
  await worker.restart();
  expect((await fetch(`${worker.url}/ready`)).status).toBe(200);
  await expect
    .poll(async () => (await api("GET", `sessions/${id}/events`)).body.items)
    .toContainEqual(expect.objectContaining({ type: "turn_complete" }));
  expect((await api("GET", `sessions/${id}/files/raw?path=late`)).body).toBe("late");
  bucket.state = "working";
  await expect.poll(async () => (await reports()).at(-1)).toBe("files_stored");
  expect(await reports()).not.toContain("files_lost");
});

test("a repeated request is replayed while its change exists, and runs again once that is lost with a disk", async () => {
  const { cluster, bucket, env, worker, api, id, reports } = await startOutage();
  const path = `sessions/${id}/files/raw?path=early`;
  const restore = async (key: string) => {
    const { status, headers } = await api(
      "POST",
      `sessions/${id}/files/restore`,
      { path: "early", iteration: 1 },
      { "idempotency-key": key },
    );
    return [status, headers.get("idempotency-replayed"), headers.get("change-seq")];
  };
  const [executed, replayed] = [
    [202, null, null],
    [202, "true", null],
  ];
  bucket.state = "working";
  expect(await restore("stored")).toEqual(executed);
  await api("PUT", path, "edited", { "content-type": "application/octet-stream", "if-match": "*" });
  await expect.poll(async () => (await reports()).at(-1)).toBe("files_stored");
  bucket.state = "read-only";
  expect([await restore("lost"), await restore("lost")]).toEqual([executed, replayed]);

  await worker.kill();
  await cluster.declareGone(worker);
  // Sessions no longer wait for its disk.
  await cluster.query("UPDATE gateways SET last_beat_at = now() - interval '1 hour' WHERE gone");
  bucket.state = "working";
  await cluster.start({ env });
  await expect.poll(async () => (await api("GET", path)).body).toBe("edited");
  expect([await restore("stored"), await restore("lost"), await restore("lost")]).toEqual([replayed, executed, replayed]);
  expect((await api("GET", path)).body).toBe("early");
});

test.each([
  ["ends a turn that the agent has started", true, ["files_unstored", "turn_stopped"]],
  ["is answered", false, ["files_unstored"]],
])("archiving %s only when the files are stored, or with a warning", async (_name, hasTurn, expected) => {
  const [cluster, agents] = [await startCluster(), new ScriptedAgents()];
  const bucket = await startFaultyBucket(cluster.env["OBJECTS_URL"] ?? "");
  const gateway = await cluster.start({ catalogue: agents.catalogue, env: { OBJECTS_URL: bucket.url } });
  const client = await gateway.connect();
  const id = await client.createSession("scripted");
  await client.join(id);
  const first = client.runTurn(id, "One");
  (await agents.next()).complete();
  const { seq: afterSeq } = await first;
  if (hasTurn) {
    agents.becomeActive();
    await agents.next();
  }
  bucket.state = "read-only";
  await writeFile(join(gateway.workspaceOf(id), "late"), "late");
  const { session } = await client.request({ type: "archive_session", sessionId: id }, "session_archived");
  const types = client
    .eventsOf(id)
    .flatMap(({ type, seq }) => (seq > afterSeq && /^(files_unstored|turn_stopped)$/.test(type) ? type : []));
  expect([session.hasUnstoredFiles, [...new Set(types)]]).toEqual([true, expected]);
});

test("gateways that start without the bucket mark it at its first use, and never write to another one", async () => {
  const [cluster, other] = [await startCluster(), await startCluster()];
  const [own, wrong] = await Promise.all([cluster, other].map(({ env }) => startFaultyBucket(env["OBJECTS_URL"] ?? "")));
  const statuses: number[] = [];
  for (const bucket of [own ?? expect.fail(), wrong ?? expect.fail()]) {
    bucket.state = "absent";
    const gateway = await cluster.start({ env: { OBJECTS_URL: bucket.url } });
    bucket.state = "working";
    statuses.push((await apiOf(gateway.url, "dev")("POST", "files", formWith("notes.txt", bucket.url))).status);
  }
  expect(statuses).toEqual([201, 503]);
  await expect(cluster.start({ env: { OBJECTS_URL: wrong?.url ?? "" } })).rejects.toThrow("is not the bucket that the other gateways use");
});
