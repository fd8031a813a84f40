import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { statusOf, until } from "../testing/cluster.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { releasedVersion } from "../testing/released-version.ts";
import { kv, rest } from "../testing/rest.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

const HOUR = 3_600_000;
const WRITERS = 4;
const ARGS = ["--log-level", "warn", "--election-ms", "1000", "--heartbeat-ms", "100"];

const hasVote = async (node: NodeProcess, id: string) => {
  const status = await statusOf(node);
  return status?.leader != null && status.members.some(({ nodeId, voter }) => nodeId === id && voter);
};

/** Clients that write without a pause. `end` returns the last acknowledged value of each key. */
function startWriting(nodes: readonly NodeProcess[]) {
  const acknowledged = new Map<string, number>();
  let isOver = false;
  const write = async (key: string) => {
    for (let value = 1; !isOver; value += 1) {
      const up = nodes.filter(({ isUp }) => isUp);
      const node = up[value % up.length];
      if (node === undefined) continue;
      const answer = await rest(node.address, "PUT", kv("t", key), { body: { value } }).catch(() => null);
      if (answer?.status === 200) acknowledged.set(key, value);
      await delay(50);
    }
  };
  const writers = Array.from({ length: WRITERS }, (_, at) => write(`k${at}`));
  const end = async () => {
    isOver = true;
    await Promise.all(writers);
    return acknowledged;
  };
  return { acknowledged, end };
}

test("a cluster of version 0.1.0 is upgraded node by node under load, also after a new node has joined it", async () => {
  const [folder, released] = await Promise.all([temporaryFolder(), releasedVersion()]);
  const create = (id: string, options: { entry?: string } = {}) => {
    const node = new NodeProcess({ dataDir: join(folder, id), args: ["--node-id", id, ...ARGS], ...options });
    onTestFinished(() => node.kill());
    return node;
  };
  const nodes: NodeProcess[] = [];
  for (const id of ["n1", "n2", "n3"]) {
    const node = create(id, { entry: released });
    await node.start(...(nodes[0] === undefined ? ["--bootstrap"] : ["--join", nodes[0].address]));
    nodes.push(node);
    await until(`${id} has a vote`, () => hasVote(node, id));
  }
  const first = nodes[0] as NodeProcess;
  expect((await rest(first.address, "PUT", kv("locks", "l"), { body: { value: "mine", ttlMs: HOUR / 2 } })).status).toBe(200);
  await rest(first.address, "PUT", kv("t", "large"), { body: { value: "x".repeat(500_000) } });
  const load = startWriting(nodes);

  const fourth = create("n4");
  await fourth.start("--join", first.address);
  nodes.push(fourth);
  await until("the new node has a vote", () => hasVote(fourth, "n4"));
  await rest(first.address, "POST", "/api/v1/cluster/transfer", { body: { nodeId: "n4" } });

  for (const [at, id] of ["n1", "n2", "n3"].entries()) {
    const old = nodes[at] as NodeProcess;
    await old.end("SIGTERM");
    const upgraded = create(id);
    await upgraded.start("--listen", old.address);
    nodes[at] = upgraded;
    const before = new Map(load.acknowledged);
    await until(`writes continue with the new ${id}`, async () =>
      [...before].every(([key, value]) => (load.acknowledged.get(key) ?? 0) > value),
    );
    await until(`${id} has caught up`, async () => {
      const status = await statusOf(upgraded);
      return (
        status?.leader != null && (status.appliedIndex ?? 0) > 0 && (await rest(upgraded.address, "GET", kv("t", "large"))).status === 200
      );
    });
  }

  const acknowledged = await load.end();
  expect(acknowledged.size).toBe(WRITERS);
  const entries = async ({ address }: NodeProcess) => (await rest(address, "GET", `${kv("t")}?consistency=linearizable`)).body;
  const expected = await entries(fourth);
  for (const node of nodes) expect(await entries(node)).toEqual(expected);
  for (const [key, value] of acknowledged) {
    const { body } = await rest(fourth.address, "GET", kv("t", key));
    // The last write may have taken effect without an answer.
    expect((body as { value: number }).value).toBeGreaterThanOrEqual(value);
  }
  expect((await rest(first.address, "GET", kv("locks", "l"))).body).toMatchObject({ value: "mine" });
});
