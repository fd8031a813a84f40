import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import type { ObjectStore } from "../../../core/storage/file-store/object-store.ts";
import { apiOf } from "../../../features/tenants/testing/test-tenants.ts";
import { SetupFiles } from "../../../sessions/reduction/setup-files.ts";
import { writeSetup } from "../../../sessions/reduction/setup-record.ts";
import { FIRST_COMMIT, filesOf, gitStateOf, sh } from "../../../sessions/restoring/testing/git-work.ts";
import { startCuttingProxy } from "../../testing/cutting-proxy.ts";
import { useBucketClusters } from "../../testing/seaweedfs-cluster.ts";
import type { ClusterGateway } from "../../testing/test-cluster.ts";
import { NotOwnerError, readRow, writeRow } from "./state-rows.ts";

const startCluster = useBucketClusters();
const filesAt = ({ cluster }: ClusterGateway) => cluster.storage.files.sessions;
const objectsAt = ({ cluster }: ClusterGateway) => cluster.storage.files.objectsIn("sessions") as ObjectStore;

/** Starts a gateway whose way to the bucket can be cut, with a session whose repository is stored. */
async function startSession() {
  const cluster = await startCluster();
  const url = new URL(cluster.env["OBJECTS_URL"] ?? "");
  const bucket = await startCuttingProxy(url.searchParams.get("endpoint") ?? "");
  onTestFinished(bucket.close);
  url.searchParams.set("endpoint", bucket.url);
  const first = await cluster.start({ env: { OBJECTS_URL: url.href } });
  const client = await first.connect();
  const id = await client.createSession();
  const workspace = ({ cluster }: ClusterGateway) => cluster.storage.layout.workspace(id);
  await client.join(id);
  await client.runTurn(id, "One");
  sh(
    workspace(first),
    `${FIRST_COMMIT}; echo stashed > a; git stash -q; echo staged > a; git add a; echo .env > .gitignore; echo 1 > .env`,
  );
  await client.runTurn(id, "Two");
  await expect.poll(() => cluster.query("SELECT FROM session_files WHERE unstored_in IS NULL AND bytes > 0")).toHaveLength(1);
  const continueOn = async (dataDir?: string) => {
    const gateway = await cluster.start(dataDir === undefined ? {} : { dataDir });
    const joined = await gateway.connect();
    await joined.join(id, { afterSeq: 0 });
    return {
      gateway,
      client: joined,
      api: apiOf(gateway.url, "dev"),
      losses: () => joined.eventsOf(id).filter(({ type }) => type === "files_lost"),
    };
  };
  const stateAt = (gateway: ClusterGateway) => [
    gitStateOf(workspace(gateway)),
    filesOf(workspace(gateway)),
    sh(workspace(gateway), "git stash list"),
  ];
  return { cluster, bucket, first, client, id, workspace, stateAt, continueOn };
}

test("a session continues on another disk, waits for a missing object, and is deleted everywhere", async () => {
  const { cluster, first, id, workspace, stateAt, continueOn } = await startSession();
  const before = stateAt(first);
  await first.close();
  const front = await cluster.start({ env: { GATEWAY_ROLE: "front" } });
  const read = (tenantId: string) =>
    filesAt(front).read(tenantId, id, (layout) => readFile(join(layout.workspace(id), "a"), "utf8"), ["workspace/a"]);
  expect(await read("dev")).toBe("staged\n");
  await expect(read("other")).rejects.toThrow("ENOENT");
  const objects = objectsAt(front);
  const [{ hash } = { hash: "" }] = await Array.fromAsync(objects.list("dev"));
  await writeFile(join(cluster.filesDir, hash), await buffer((await objects.open("dev", hash)) as AsyncIterable<Uint8Array>));
  await objects.remove("dev", hash);

  const { gateway, client, api, losses } = await continueOn();
  expect(await client.refusal({ type: "list_files", sessionId: id })).toBe("OBJECTS_UNAVAILABLE");
  expect(await client.runTurn(id, "Three")).toMatchObject({ type: "turn_error", message: expect.stringContaining("missing or damaged") });
  await objects.put("dev", hash, join(cluster.filesDir, hash));
  expect(await client.runTurn(id, "Four")).toMatchObject({ finalText: "Four" });
  expect([stateAt(gateway), losses()]).toEqual([before, []]);

  // Neither a gateway that is gone nor one without the claim can change the row.
  const { query } = front.cluster.database;
  const row = await readRow(query, "dev", id);
  for (const { cluster } of [first, front]) {
    await expect(writeRow(query, [cluster.id, "dev", id], row, { ...row, revision: "late" })).rejects.toThrow(NotOwnerError);
  }

  expect((await api("DELETE", `sessions/${id}`)).status).toBe(204);
  await expect.poll(() => Array.fromAsync(objects.list("dev"))).toEqual([]);
  expect(await cluster.query("SELECT FROM session_files")).toEqual([]);
  await cluster.start({ dataDir: first.dataDir });
  await expect.poll(() => [first, gateway].filter((one) => existsSync(workspace(one)))).toEqual([]);
});

test.each(["its own", "another"])("changes that the bucket has missed, and a start on %s disk", async (disk) => {
  const { cluster, bucket, first, client, id, workspace, stateAt, continueOn } = await startSession();
  const stored = stateAt(first);
  bucket.cut();
  sh(workspace(first), "echo late > late; git add -A; git commit -qm Late");
  const { turnId, seq } = await client.runTurn(id, "Three");
  await expect.poll(async () => (await fetch(`${first.url}/metrics`)).text()).toContain("unstored_sessions 1");
  const unstored = stateAt(first);
  await first.close();
  // The session would wait for its disk for 30 seconds.
  await cluster.query("UPDATE gateways SET last_beat_at = now() - interval '1 minute'");

  const next = await continueOn(disk === "another" ? undefined : first.dataDir);
  const end = await next.client.runTurn(id, "Four");
  if (disk !== "another") return expect([stateAt(next.gateway), next.losses()]).toEqual([unstored, []]);
  expect([stateAt(next.gateway), next.losses()]).toMatchObject([stored, [{ storedAt: expect.any(Number) }]]);
  expect(end).toMatchObject({ finalText: expect.stringContaining("lost its machine") });
  expect(await next.client.runTurn(id, "Five")).toMatchObject({ finalText: "Five" });
  await expect.poll(async () => (await next.api("GET", "inbox")).body.items).toMatchObject([{ kind: "filesLost" }]);
  expect((await next.api("GET", `sessions/${id}/changes`)).status).toBe(200);
  expect((await next.api("POST", `sessions/${id}/fork`, {})).status).toBe(201);
  const { body: fork } = await next.api("POST", `sessions/${id}/fork`, { seq });
  await next.client.join(fork.id);
  expect(await next.client.runTurn(fork.id, "Forked")).toMatchObject({ finalText: expect.stringContaining("lost its machine") });
  expect((await next.client.ask({ type: "rewind_session", sessionId: id, turnId })).type).not.toBe("error");
  await next.gateway.close();

  // The disk returns with a copy that is outdated now.
  const last = await continueOn(first.dataDir);
  await last.client.runTurn(id, "Six");
  expect([stateAt(last.gateway), last.losses().length]).toEqual([stored, 1]);
});

test("the output of the set-up command is stored only once it is edited, and unused chunks and copies go", async () => {
  const { cluster, first, client, id, workspace, continueOn } = await startSession();
  const { layout } = first.cluster.storage;
  const install = async () =>
    sh(workspace(first), "for f in node_modules .venv; do mkdir $f; echo built > $f/a; echo $f >> .gitignore; done");
  await writeSetup(layout, id, { command: "true", processId: id });
  await new SetupFiles(layout, id).during(install, () => true);
  await writeSetup(layout, id, { command: "true", report: "" });
  await writeFile(join(workspace(first), "large"), randomBytes(17 * 1024 * 1024));
  for (const command of ["true", "rm large", "echo edited > .venv/a; echo new > new"]) {
    sh(workspace(first), command);
    await filesAt(first).store("dev", id);
  }
  const [size] = await filesAt(first).sizes("dev", [{ id }]);
  expect(size?.totalBytes).toBeGreaterThan(0);
  expect(size?.totalBytes).toBeLessThan(100_000);
  await client.close();
  await first.close();

  const again = await cluster.start({ dataDir: first.dataDir });
  await filesAt(again).tidy(0);
  expect(existsSync(workspace(again))).toBe(true);
  await cluster.query("UPDATE unused_segments SET remove_at = now()");
  await filesAt(again).tidy(Date.now());
  expect(existsSync(workspace(again))).toBe(false);
  const { state } = await readRow(again.cluster.database.query, "dev", id);
  expect(await Array.fromAsync(objectsAt(again).list("dev"))).toHaveLength(state?.segments.length ?? 0);
  await again.close();
  const { gateway } = await continueOn(first.dataDir);
  expect(sh(workspace(gateway), "test ! -e node_modules && cat .venv/a new")).toBe("edited\nnew\n");
  expect(await new SetupFiles(layout, id).isDue()).toBe(true);
});
