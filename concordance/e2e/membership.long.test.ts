import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { freePort } from "../../scripts/test/free-port.ts";
import { Cluster, statusOf, until } from "../testing/cluster.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { Stream } from "../testing/stream.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

async function started(nodes = 3): Promise<{ cluster: Cluster; folder: string }> {
  const folder = await temporaryFolder();
  const cluster = await Cluster.start({ folder, nodes, patient: true });
  onTestFinished(() => cluster.end());
  // A node reports its vote before that is committed. Until then, other changes are rejected as pending.
  const probe = () => rest(cluster.addresses[0] ?? "", "POST", "/api/v1/cluster/remove", { body: { nodeId: "nobody" } });
  await expect.poll(probe).toMatchObject({ body: { error: { code: "UNKNOWN_MEMBER" } } });
  return { cluster, folder };
}

test("a new node replaces a dead one once that is removed, receives all data, and the cluster tolerates another failure", async () => {
  const { cluster, folder } = await started();
  const [first, , third] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  for (let at = 0; at < 50; at += 1) await rest(first.address, "PUT", kv("t", String(at)), { body: { value: at } });
  await third.kill();
  const args = ["--node-id", "early", "--join", first.address, "--advertise", third.address];
  const early = NodeProcess.start({ dataDir: join(folder, "early"), args });
  await expect(early).rejects.toThrow(`The cluster already has a member at ${third.address}: n3. Remove it first`);
  const removed = await rest(first.address, "POST", "/api/v1/cluster/remove", { body: { nodeId: "n3" } });
  expect((removed.body as { members: { nodeId: string }[] }).members.map(({ nodeId }) => nodeId)).toEqual(["n1", "n2"]);
  const fourth = await cluster.add("n4");
  const { body } = await rest(fourth.address, "GET", `${kv("t")}?consistency=linearizable`);
  expect((body as { items: object[] }).items).toHaveLength(50);
  const leader = await cluster.leader();
  await leader.kill();
  const successor = await cluster.leader();
  await until(
    "writes continue",
    async () => (await rest(successor.address, "PUT", kv("t", "after"), { body: { value: 1 } })).status === 200,
  );
});

test("the leader can be removed: another node takes over, and it stops serving", async () => {
  const { cluster } = await started();
  const leader = await cluster.leader();
  const { nodeId } = (await statusOf(leader)) as { nodeId: string };
  const other = cluster.nodes.find((node) => node !== leader) as NodeProcess;
  expect((await rest(other.address, "POST", "/api/v1/cluster/remove", { body: { nodeId } })).status).toBe(200);
  await until("another leads", async () => {
    const status = await statusOf(other);
    return status?.leader !== null && status?.leader !== nodeId;
  });
  expect((await rest(other.address, "PUT", kv("t", "k"), { body: { value: 1 } })).status).toBe(200);
  await until("it knows", async () => (await rest(leader.address, "GET", "/api/v1/ready")).status === 503);
});

test("a running member cannot be given an address at which it is not", async () => {
  const { cluster } = await started();
  const [first, second] = cluster.nodes as [NodeProcess, NodeProcess];
  const before = cluster.addresses;
  for (const address of [first.address, `127.0.0.1:${await freePort()}`]) {
    const { status, body } = await rest(first.address, "POST", "/api/v1/cluster/join", { body: { nodeId: "n2", address } });
    expect({ status, body }).toMatchObject({
      status: 400,
      body: { error: { code: "INVALID_REQUEST", details: [{ path: "/body/address" }] } },
    });
  }
  expect((await statusOf(first))?.members.map(({ address }) => address)).toEqual(before);
  expect((await rest(second.address, "PUT", kv("t", "k"), { body: { value: 1 } })).status).toBe(200);
  // It may be given one in advance while it does not run.
  await second.kill();
  const next = `127.0.0.1:${await freePort()}`;
  const join = () => rest(first.address, "POST", "/api/v1/cluster/join", { body: { nodeId: "n2", address: next } });
  await until("it is known to be down", async () => (await join()).status === 200);
});

test("a removed node stays out when it is restarted as before, until it is added again", async () => {
  const { cluster } = await started();
  const [first, , third] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  await third.end("SIGTERM");
  await rest(first.address, "POST", "/api/v1/cluster/remove", { body: { nodeId: "n3" } });
  await rest(first.address, "PUT", kv("t", "k"), { body: { value: "while it was away" } });
  await third.start();
  await until("it says why", async () => (await statusOf(third))?.problem?.includes("was removed from the cluster") === true);
  expect(third.errors).toContain("concordance join n3 HOST:PORT");
  expect((await rest(third.address, "GET", kv("t", "k"))).status).toBe(503);
  expect((await statusOf(first))?.members.map(({ nodeId }) => nodeId)).toEqual(["n1", "n2"]);
  await rest(first.address, "POST", "/api/v1/cluster/join", { body: { nodeId: "n3", address: third.address } });
  await until("it has caught up", async () => (await rest(third.address, "GET", kv("t", "k"))).status === 200);
  await until("it has a vote again", async () => {
    const status = await statusOf(first);
    return status?.members.find(({ nodeId }) => nodeId === "n3")?.voter === true;
  });
});

test("a learner receives all data but has no vote", async () => {
  const { cluster, folder } = await started(1);
  const [first] = cluster.nodes as [NodeProcess];
  const learner = await NodeProcess.start({
    dataDir: join(folder, "n4"),
    args: ["--node-id", "n4", "--join", first.address, "--learner", "--log-level", "warn"],
  });
  onTestFinished(() => learner.kill());
  await rest(first.address, "PUT", kv("t", "k"), { body: { value: 1 } });
  await until("it has caught up", async () => (await rest(learner.address, "GET", kv("t", "k"))).status === 200);
  expect((await statusOf(first))?.members.at(-1)).toMatchObject({ nodeId: "n4", role: "learner", voter: false });
});

test("concurrent membership changes are applied one by one or rejected", async () => {
  const { cluster } = await started();
  const [first] = cluster.nodes as [NodeProcess];
  const stream = await Stream.open(first.address);
  const learners = [];
  for (const nodeId of ["a", "b", "c", "d"]) learners.push({ nodeId, address: `127.0.0.1:${await freePort()}`, learner: true });
  const answers = await Promise.all(learners.map((learner) => stream.call("cluster/join", learner)));
  const codes = answers.map(({ error }) => error?.data.code ?? "OK");
  expect(codes).toContain("OK");
  for (const code of codes) expect(["OK", "CHANGE_PENDING"]).toContain(code);
  const members = (await statusOf(first))?.members.map(({ nodeId }) => nodeId) ?? [];
  expect(members.slice(3)).toEqual(["a", "b", "c", "d"].filter((_, at) => codes[at] === "OK"));
  stream.end();
});
