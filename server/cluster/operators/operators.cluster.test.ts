import { mkdir, rename, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { Readiness } from "../../../generated/gateway/types.ts";
import { checkCluster } from "../../app/commands/doctor/check-cluster.ts";
import { checkSizes } from "../../app/commands/doctor/check-sizes.ts";
import { runInCluster } from "../../app/commands/operator/in-cluster.ts";
import { monitoredMetrics } from "../../features/gateways/testing/monitored-metrics.ts";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { landingClient, SHOP } from "../../repositories/landings/testing/test-landings.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { startCuttingProxy } from "../testing/cutting-proxy.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("operators see the gateways, their claims, and where the sessions of a lost one went", async () => {
  const cluster = await startTestCluster();
  const [lost, other] = await Promise.all([cluster.start(), cluster.start()]);
  // One of them has a claim while it sweeps after its start.
  await Promise.all([lost.app.opened, other.app.opened]);
  const operator = apiOf(other.url, "dev");
  const pages = async (path: string) => {
    const items = [];
    for (let cursor = ""; ;) {
      const { body } = await operator("GET", `${path}${path.includes("?") ? "&" : "?"}limit=1${cursor}`);
      items.push(...body.items);
      if (body.nextCursor === null) return items;
      cursor = `&cursor=${body.nextCursor}`;
    }
  };
  const client = await lost.connect();
  const ids = [await client.createSession(), await client.createSession()].sort();
  const gateways = await pages("gateways");
  expect(gateways.map(({ id }) => id).sort()).toEqual([lost.cluster.id, other.cluster.id].sort());
  const listed = gateways.find(({ id }) => id === lost.cluster.id);
  expect(listed).toMatchObject({ address: lost.cluster.peerServer.address, owns: [{ kind: "session", count: 2 }] });
  expect(listed.name).toMatch(new RegExp(`:${lost.app.address.port}$`));
  const gateway = { id: listed.id, name: listed.name };
  expect(await pages(`claims?gatewayId=${listed.id}`)).toEqual(ids.map((id) => ({ kind: "session", id, tenantId: "dev", owner: gateway })));

  lost.cluster.peerServer.close();
  expect((await operator("GET", `gateways/${listed.id}`)).body).not.toHaveProperty("runningTurns");
  expect((await operator("POST", `gateways/${listed.id}/drain`)).body.code).toBe("CONFLICT");
  await cluster.declareGone(lost);
  const receivers = [{ id: other.cluster.id, count: 2 }];
  await expect.poll(() => pages("takeovers")).toMatchObject([{ gateway, cause: "lost", receivers }]);
  expect(await pages(`takeovers/${listed.id}/moves`)).toMatchObject(ids.map((id) => ({ id, to: { id: other.cluster.id } })));
  expect((await operator("GET", `gateways/${listed.id}`)).status).toBe(404);
  expect((await operator("GET", `takeovers/${crypto.randomUUID()}/moves`)).status).toBe(404);
  const metrics = await (await other.request("GET", "/metrics")).text();
  expect(metrics).toMatch(/^diminuendo_cluster_gateways 1$/m);
  expect(metrics).toMatch(/^diminuendo_disk_free_bytes\{folder="files"\} \d/m);
  expect(monitoredMetrics().filter((name) => !metrics.includes(`# TYPE ${name} `))).toEqual([]);
  await mkdir(other.workspaceOf(ids[0] ?? ""), { recursive: true });
  await writeFile(join(other.workspaceOf(ids[0] ?? ""), "notes.txt"), "text");
  expect((await checkSizes({ dataDir: other.dataDir, cluster: other.cluster.config }))[1]?.message).toContain(ids[0]);
});

test("/ready and doctor report a database that is away, and a shared folder that is not mounted", async () => {
  const cluster = await startTestCluster();
  const proxy = await startCuttingProxy(cluster.databaseUrl);
  onTestFinished(() => proxy.restore());
  const gateway = await cluster.start({ env: { DATABASE_URL: proxy.url } });
  const unready = async () => {
    const { checks } = (await (await gateway.request("GET", "/ready")).json()) as Readiness;
    return checks.flatMap(({ name, required, status }) => (required && status === "failed" ? name : []));
  };
  const failed = async () =>
    (await checkCluster(gateway.cluster.config)).flatMap(({ check, status }) => (status === "failed" ? check : []));
  await expect.poll(unready).toEqual([]);
  expect(await failed()).toEqual([]);

  await rename(join(cluster.filesDir, "cluster-id"), join(cluster.filesDir, "other"));
  expect(await unready()).toContain("shared folder");
  expect(await failed()).toEqual(["files"]);
  await rename(join(cluster.filesDir, "other"), join(cluster.filesDir, "cluster-id"));

  proxy.cut();
  await expect.poll(unready).toEqual(["database"]);
  expect(await failed()).toEqual(["database"]);
  expect((await gateway.request("GET", "/health")).status).toBe(200);
  proxy.restore();
  await expect.poll(unready).toEqual([]);
});

test("commands of operators change the shared data, and after a restore clients start over", async () => {
  const cluster = await startTestCluster({ hasTables: false });
  const run = (name: string, argument = "", env = {}) => runInCluster({ ...cluster.env, ...env }, { name, argument, tenantId: "dev" });
  await expect(run("list")).rejects.toThrow("No gateway has used this database.");
  const before = await cluster.start();
  const client = await before.connect();
  const sessionId = await client.createSession();
  const { epoch } = await client.join(sessionId);
  const { seq } = await client.runTurn(sessionId, "Hello");
  await run("grant", "250");
  await expect(run("grant", "much")).rejects.toThrow("is not an amount of credits");
  await expect(run("grant", "1", { PEER_KEY: "other" })).rejects.toThrow("It has another PEER_KEY.");
  await before.close();
  await expect(run("list")).rejects.toThrow("No gateway of this cluster is running.");

  expect((await run("restored")).json).toEqual({ sessions: 1 });
  const after = await cluster.start();
  const again = await after.connect();
  expect(await again.join(sessionId, { afterSeq: seq, epoch })).toMatchObject({ resume: "reset" });
  expect((await apiOf(after.url, "dev")("GET", "billing/ledger")).body.items).toMatchObject([{ amount: "250" }]);
  expect((await run("journal")).text).toContain("cluster.restored");
});

test("the open landings of a restored database are held", async () => {
  const cluster = await startTestCluster();
  const options = { config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } };
  const before = await cluster.start(options);
  const api = landingClient(before);
  const repository = await api.post("/repositories", { kind: "folder", location: await createRepository(SHOP), testCommand: "true" });
  const session = async () => (await api.post("/sessions", { agentType: "echo", source: { repositoryId: repository.id } })).id;
  const id = await session();
  await api.land(id, { task: "Work", skipReview: true, after: [await session()] });
  await before.close();
  for (const _repetition of [1, 2]) await runInCluster(cluster.env, { name: "restored", argument: "", tenantId: "dev" });
  const again = landingClient(await cluster.start(options));
  expect(await again.latest(id)).toMatchObject({ state: "held", reason: "blocked", steps: [{ kind: "approved" }, { kind: "held" }] });
  await expect.poll(() => again.call("GET", `/sessions/${id}`)).toMatchObject({ landing: { state: "held" } });
});

test("the doctor warns while only fronts run", async () => {
  const cluster = await startTestCluster();
  const gateway = await cluster.start();
  const checks = async () => (await checkCluster(gateway.cluster.config)).map(({ check }) => check);
  expect(await checks()).not.toContain("workers");
  await cluster.query("UPDATE gateways SET role = 'front'");
  expect(await checks()).toContain("workers");
});
