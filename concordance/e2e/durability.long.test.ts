import { execFileSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { testWith } from "../../scripts/test/needs.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { Cluster, statusOf, until } from "../testing/cluster.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { Stream } from "../testing/stream.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

/** More concurrent writes would be rejected. */
const WRITERS = 1_000;

/** Writes numbered entries concurrently, and resolves with the acknowledged ones, which it adds to `acknowledged` as they arrive. */
async function writeAll(address: string, count: number, namespace = "t", acknowledged: number[] = []): Promise<number[]> {
  const stream = await Stream.open(address);
  await Promise.all(
    Array.from({ length: WRITERS }, async (_, first) => {
      for (let at = first; at < count; at += WRITERS) {
        const { error } = await stream.call("kv/set", { namespace, key: String(at).padStart(6, "0"), value: at });
        if (error === undefined) acknowledged.push(at);
      }
    }),
  ).catch(() => undefined);
  stream.end();
  return acknowledged;
}

async function keysOf(address: string, namespace = "t"): Promise<Set<number>> {
  const keys = new Set<number>();
  let cursor = "";
  do {
    const { body } = await rest(address, "GET", `${kv(namespace)}?consistency=linearizable${cursor}`);
    const page = body as { items: { value: number }[]; nextCursor: string | null };
    for (const { value } of page.items) keys.add(value);
    cursor = page.nextCursor === null ? "" : `&cursor=${page.nextCursor}`;
  } while (cursor !== "");
  return keys;
}

const sample = useSample();

test("acknowledged writes survive killing all nodes at once during writes", async () => {
  const cluster = await Cluster.start({ folder: await temporaryFolder(), nodes: 3, patient: true });
  onTestFinished(() => cluster.end());
  for (let round = 0; round < sample.size(1, 5); round += 1) {
    const leader = await cluster.leader();
    const acknowledged: number[] = [];
    const written = writeAll(leader.address, 20_000, `t/${round}`, acknowledged);
    const reader = await Stream.open(leader.address);
    await reader.result("watch/subscribe", { namespace: `t/${round}` });
    // The watcher can receive a whole batch before the writer has its first response.
    await reader.find(() => (reader.notifications.length > 500 && acknowledged.length > 0 ? true : undefined));
    await Promise.all(cluster.nodes.map((node) => node.kill()));
    await written;
    const seen = reader.notifications.map(({ params }) => params["value"] as number);
    expect(acknowledged.length).toBeGreaterThan(0);
    await Promise.all(cluster.nodes.map((node) => node.start()));
    const kept = await keysOf((await cluster.leader()).address, `t/${round}`);
    // Changes sent to watchers are as durable as acknowledged writes.
    for (const at of [...acknowledged, ...seen]) expect(kept.has(at)).toBe(true);
  }
});

test("a node that was down beyond the end of the log installs the leader's snapshot and continues", async () => {
  const cluster = await Cluster.start({ folder: await temporaryFolder(), nodes: 3, patient: true });
  onTestFinished(() => cluster.end());
  const leader = await cluster.leader();
  const away = cluster.nodes.find((node) => node !== leader) as NodeProcess;
  const watcher = await Stream.open(away.address);
  await watcher.result("watch/subscribe", { namespace: "t" });
  await away.end("SIGTERM");
  const count = LIMITS.snapshotEntries * 2 + LIMITS.snapshotTrailing;
  expect(await writeAll(leader.address, count)).toHaveLength(count);
  await away.start();
  await until("it has caught up", async () => (await statusOf(away))?.revision === (await statusOf(leader))?.revision);
  expect((await keysOf(away.address)).size).toBe(count);
  // Restart once more from the current files.
  await away.kill();
  await away.start();
  await until("it has caught up", async () => (await statusOf(away))?.revision === (await statusOf(leader))?.revision);
  const backups = await Promise.all(cluster.nodes.map(({ address }) => rest(address, "GET", "/api/v1/snapshot")));
  for (const { bytes } of backups) expect(bytes.equals(backups[0]?.bytes as Buffer)).toBe(true);
});

testWith("prlimit")(
  "a node with a full disk stops serving and reports it; the others continue, and it recovers after a restart with free space",
  async () => {
    const cluster = await Cluster.start({ folder: await temporaryFolder(), nodes: 3, patient: true });
    onTestFinished(() => cluster.end());
    const leader = await cluster.leader();
    const { nodeId } = (await statusOf(leader)) as { nodeId: string };
    const before = await writeAll(leader.address, 100, "t/before");
    expect(before).toHaveLength(100);
    // Limit files to one page, which looks like a full disk to the process.
    execFileSync("prlimit", ["--pid", String(leader.pid), "--fsize=4096:"]);
    const stream = await Stream.open(leader.address);
    const answer = await stream.call("kv/set", { namespace: "t", key: "k", value: "lost or kept" });
    // The write succeeds if the other nodes have stored it before this one fails.
    expect([undefined, "STORAGE_FAILED", "PROPOSAL_TIMEOUT"]).toContain(answer.error?.data.code);
    await until("it says so", async () => (await rest(leader.address, "GET", "/api/v1/ready")).status === 503);
    for (const [method, path, body] of [
      ["GET", kv("t/before"), undefined],
      ["PUT", kv("t", "k"), { value: 1 }],
    ] as const) {
      expect(await rest(leader.address, method, path, { body })).toMatchObject({
        status: 503,
        body: { error: { code: "STORAGE_FAILED" } },
      });
    }
    expect((await statusOf(leader))?.problem).toContain("The disk of this node is full");
    expect((await rest(leader.address, "GET", "/api/v1/health")).status).toBe(200);
    const others = cluster.nodes.filter((node) => node !== leader);
    await until("another leads", async () => {
      const status = await statusOf(others[0] as NodeProcess);
      return status !== null && status.leader !== null && status.leader !== nodeId;
    });
    expect((await rest((others[0] as NodeProcess).address, "PUT", kv("t/after", "k"), { body: { value: 1 } })).status).toBe(200);
    await leader.kill();
    await leader.start();
    await until("it has caught up", async () => (await rest(leader.address, "GET", kv("t/after", "k"))).status === 200);
    expect((await keysOf(leader.address, "t/before")).size).toBe(100);
  },
);

test("a damaged log is rejected at startup with the reason, and stays unchanged", async () => {
  const dataDir = join(await temporaryFolder(), "n1");
  const node = await NodeProcess.start({ dataDir, args: ["--bootstrap", "--log-level", "silent"] });
  onTestFinished(() => node.kill());
  await writeAll(node.address, 200);
  await node.end("SIGTERM");
  const file = join(dataDir, "raft-00000001.wal");
  const whole = await readFile(file);
  const at = whole.indexOf("000123");
  expect(at).toBeGreaterThan(0);
  const damaged = Buffer.from(whole);
  damaged[at] = 0x39;
  await writeFile(file, damaged);
  await expect(node.start()).rejects.toThrow(/exited with 1:\n.*(checksum|damaged)/s);
  await writeFile(file, whole);
  await node.start();
  expect((await keysOf(node.address)).size).toBe(200);
});
