import { rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { SettableClock } from "../testing/settable-clock.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

const HOUR = 3_600_000;

const lock = (node: NodeProcess, key: string, ttlMs: number) =>
  rest(node.address, "PUT", kv("locks", key), { body: { value: "mine", cas: 0, ttlMs } });
const held = async (node: NodeProcess, key: string) => (await rest(node.address, "GET", kv("locks", key))).status === 200;

async function nodeWithClock() {
  const folder = await temporaryFolder();
  const clock = new SettableClock(folder, "n1");
  const node = new NodeProcess({ dataDir: join(folder, "n1"), env: clock.env, args: ["--log-level", "info"] });
  onTestFinished(() => node.kill());
  await node.start("--bootstrap");
  /** Sets the clock, and waits until the node has noticed. */
  const set = async (offsetMs: number) => {
    clock.set(offsetMs, node);
    await expect.poll(() => differenceOf(node)).toBe(offsetMs / HOUR);
  };
  return { node, clock, set };
}

/** Returns the reported difference of the clocks in hours. */
async function differenceOf(node: NodeProcess): Promise<number> {
  const { body } = await rest(node.address, "GET", "/api/v1/cluster/status");
  return Math.round((body as { clockDifferenceMs: number }).clockDifferenceMs / HOUR) + 0;
}

test("an entry lives as long as promised, whatever happens to the clock", async () => {
  const { node, clock, set } = await nodeWithClock();
  const keys = ["before"];
  await lock(node, "before", 60_000);
  for (const offset of [HOUR, -HOUR, 0]) {
    await set(offset);
    const key = `while ${offset}`;
    keys.push(key);
    expect(await lock(node, key, 60_000)).toMatchObject({ status: 200 });
    expect(await lock(node, `brief ${offset}`, 200)).toMatchObject({ status: 200 });
    await expect.poll(() => held(node, `brief ${offset}`)).toBe(false);
  }
  // A restarted node knows the time, too.
  clock.set(HOUR);
  await node.end("SIGTERM");
  await node.start();
  await expect.poll(() => rest(node.address, "GET", "/api/v1/ready")).toMatchObject({ status: 200 });
  for (const key of keys) {
    expect([key, await held(node, key)]).toEqual([key, true]);
    expect(await lock(node, key, 60_000)).toMatchObject({ status: 409 });
  }
  await expect.poll(() => node.errors).toMatch(/"differenceMs":3(599|600)\d{3},"msg":"clock differs from the time of the store/);
});

test("the time for which the machine was down counts towards the life of an entry", async () => {
  const { node, clock } = await nodeWithClock();
  await lock(node, "long", 2 * HOUR);
  await lock(node, "brief", HOUR / 2);
  await node.kill();
  // After a restart of the machine, the file belongs to another boot.
  await rm(join(node.dataDir, "clock.json"), { force: true });
  clock.set(HOUR);
  await node.start();
  await expect.poll(() => rest(node.address, "GET", "/api/v1/ready")).toMatchObject({ status: 200 });
  expect(await held(node, "brief")).toBe(false);
  expect(await lock(node, "long", 60_000)).toMatchObject({ status: 409 });
  expect(await lock(node, "brief", 60_000)).toMatchObject({ status: 200 });
});
