import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { statusOf, until } from "../testing/cluster.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { SettableClock } from "../testing/settable-clock.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

const HOUR = 3_600_000;

test("a new leader whose clock is an hour ahead keeps what has not expired, and lets the rest expire", async () => {
  const folder = await temporaryFolder();
  const nodes: NodeProcess[] = [];
  for (const [name, offset] of [
    ["n1", 0],
    ["n2", HOUR],
    ["n3", HOUR],
  ] as const) {
    const clock = new SettableClock(folder, name);
    clock.set(offset);
    const [first] = nodes;
    const begin = first === undefined ? ["--bootstrap"] : ["--join", first.address];
    const node = new NodeProcess({
      dataDir: join(folder, name),
      env: clock.env,
      args: ["--node-id", name, "--log-level", "warn", ...begin],
    });
    onTestFinished(() => node.kill());
    nodes.push(node);
    await node.start();
    await until(`${name} votes`, async () => (await statusOf(node))?.members.find(({ nodeId }) => nodeId === name)?.voter === true);
  }
  const [first, second] = nodes as [NodeProcess, NodeProcess];
  const put = (node: NodeProcess, key: string, ttlMs: number) =>
    rest(node.address, "PUT", kv("locks", key), { body: { value: 1, cas: 0, ttlMs } });
  expect(await put(first, "long", 60_000)).toMatchObject({ status: 200 });
  expect(await put(first, "brief", 4_000)).toMatchObject({ status: 200 });
  await until("the follower has it", async () => (await rest(second.address, "GET", kv("locks", "long"))).status === 200);
  await first.kill();
  await until("another leads", async () => (await put(second, "new", 60_000)).status === 200);
  expect(await put(second, "long", 60_000)).toMatchObject({ status: 409 });
  await until("the brief one is over", async () => (await put(second, "brief", 60_000)).status === 200);
  expect(await put(second, "new", 60_000)).toMatchObject({ status: 409 });
  await expect.poll(() => second.errors).toContain("clock differs from the time of the store");
});
