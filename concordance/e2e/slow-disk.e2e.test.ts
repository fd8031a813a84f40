import { expect, onTestFinished, test } from "vitest";
import { Cluster, statusOf, until } from "../testing/cluster.ts";
import { kv, rest } from "../testing/rest.ts";
import { delayCommits, SLOWABLE_DISK } from "../testing/slow-disk.ts";
import { Stream } from "../testing/stream.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

const DELAY_MS = 60_000;
const WRITES = 20;

test("clients do not wait for the leader's disk, another node takes over, and a crash loses no write", async () => {
  const cluster = await Cluster.start({ folder: await temporaryFolder(), nodes: 3, patient: true, env: SLOWABLE_DISK });
  onTestFinished(() => cluster.end());
  const leader = await cluster.leader();
  const stream = await Stream.open(leader.address);
  delayCommits(leader.pid, DELAY_MS);
  onTestFinished(() => delayCommits(leader.pid, 0));
  // At once and on an open connection, because the leader rejects writes while it hands over.
  await Promise.all(Array.from({ length: WRITES }, (_, at) => stream.result("kv/set", { namespace: "t", key: `${at}`, value: at })));
  // Not even one commit has ended on the leader.
  const status = await statusOf(leader);
  const own = status?.members.find(({ nodeId }) => nodeId === status.nodeId);
  expect((status?.commitIndex ?? 0) - (own?.matchIndex ?? 0)).toBeGreaterThanOrEqual(WRITES);
  const others = cluster.nodes.filter((node) => node !== leader);
  await until("another node leads", async () =>
    (await Promise.all(others.map((node) => statusOf(node)))).some((status) => status?.role === "leader"),
  );
  expect((await rest(leader.address, "PUT", kv("t", "0"), { body: { value: 0 } })).status).toBe(200);
  delayCommits(leader.pid, 0);
  await leader.kill();
  await leader.start();
  const { revision } = (await statusOf(await cluster.leader())) ?? {};
  await until("it has caught up", async () => (await statusOf(leader))?.revision === revision);
  const { body } = await rest(leader.address, "GET", kv("t"));
  expect((body as { items: unknown[] }).items).toHaveLength(WRITES);
});

test("the cluster keeps its leader, which confirms reads, while the disks of all followers hang", async () => {
  const cluster = await Cluster.start({ folder: await temporaryFolder(), nodes: 3, patient: true, env: SLOWABLE_DISK });
  onTestFinished(() => cluster.end());
  const leader = await cluster.leader();
  expect((await rest(leader.address, "PUT", kv("t", "k"), { body: { value: "old" } })).status).toBe(200);
  const followers = cluster.nodes.filter((node) => node !== leader);
  for (const { pid } of followers) {
    delayCommits(pid, DELAY_MS);
    onTestFinished(() => delayCommits(pid, 0));
  }
  const write = rest(leader.address, "PUT", kv("t", "k"), { body: { value: "new" } });
  // Its outcome is unknown when the cluster ends.
  write.catch(() => undefined);
  await until("only the leader has written it", async () => {
    const status = await statusOf(leader);
    const own = status?.members.find(({ nodeId }) => nodeId === status.nodeId);
    return (own?.matchIndex ?? 0) > (status?.commitIndex ?? 0);
  });
  for (let read = 0; read < 10; read += 1) {
    const { status, body } = await rest(leader.address, "GET", `${kv("t", "k")}?consistency=linearizable`);
    expect({ status, body }).toMatchObject({ status: 200, body: { value: "old" } });
  }
  for (const follower of followers) await until("it responds", async () => (await statusOf(follower))?.role === "follower");
});

test("a single node that restarts serves only once it has applied its log", async () => {
  const cluster = await Cluster.start({ folder: await temporaryFolder(), nodes: 1, patient: true, env: SLOWABLE_DISK });
  onTestFinished(() => cluster.end());
  const node = await cluster.leader();
  await rest(node.address, "PUT", kv("t", "k"), { body: { value: "kept" } });
  await node.kill();
  const started = node.start();
  // It applies its log when it has written the first entry of its term.
  delayCommits(node.pid, 200);
  onTestFinished(() => delayCommits(node.pid, 0));
  await started;
  expect((await rest(node.address, "GET", kv("t", "k"))).body).toMatchObject({ value: "kept" });
});
