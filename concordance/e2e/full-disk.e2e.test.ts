import { spawnSync } from "node:child_process";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { testWith } from "../../scripts/test/needs.ts";
import { statusOf, until } from "../testing/cluster.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, type RestAnswer, rest } from "../testing/rest.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

/** Runs a command that alone sees a small disk at a folder. */
const onSmallDisk = (folder: string) => [
  ...["unshare", "--user", "--map-root-user", "--mount"],
  ...["sh", "-c", `mount -t tmpfs -o size=24m tmpfs '${folder}' && exec "$@"`, "sh"],
];

/** Waits until a write succeeds. A node exits instead of continuing if its bundle was built again meanwhile, and its log says so. */
function untilWritten(node: NodeProcess, write: () => Promise<RestAnswer>): Promise<void> {
  return until("it serves", async () => {
    expect(node.isUp, node.errors).toBe(true);
    return (await write().catch(() => null))?.status === 200;
  });
}

testWith("user namespaces")("a node whose disk is full says so, and continues by itself when there is room", async () => {
  const disk = join(await temporaryFolder(), "disk");
  await mkdir(disk);
  const args = ["--bootstrap", "--log-level", "warn"];
  const node = await NodeProcess.start({ dataDir: join(disk, "n1"), args, wrapper: onSmallDisk(disk) });
  onTestFinished(() => node.kill());
  const put = (value: string) => rest(node.address, "PUT", kv("t", "k"), { body: { value } });
  await put("kept");
  const filling = `/proc/${node.pid}/root${disk}/filling`;
  await writeFile(filling, Buffer.alloc(24 * 1024 * 1024)).catch((error: NodeJS.ErrnoException) => expect(error.code).toBe("ENOSPC"));
  // The log has some room of its own.
  await until("a write fails", async () => (await put("x".repeat(100_000))).status === 503);
  expect((await statusOf(node))?.problem).toBe("The disk of this node is full. The node continues by itself when there is room.");
  await rm(filling);
  await untilWritten(node, () => put("more"));
  expect((await rest(node.address, "GET", kv("t", "k"))).body).toMatchObject({ value: "more" });
});

/** Limits the size of the files that a process writes, which needs no privileges. Null ends the limit. */
const limitFiles = (pid: number, bytes: number | null) =>
  spawnSync("prlimit", ["--pid", `${pid}`, `--fsize=${bytes ?? "unlimited"}:`]).status;

testWith("prlimit")("a node that may not write more says so, and continues by itself when it may", async () => {
  const node = await NodeProcess.start({ dataDir: join(await temporaryFolder(), "n1"), args: ["--bootstrap", "--log-level", "warn"] });
  onTestFinished(() => node.kill());
  const put = (value: string) => rest(node.address, "PUT", kv("t", "k"), { body: { value } });
  await put("kept");
  expect(limitFiles(node.pid, 256 * 1024)).toBe(0);
  await until("a write fails", async () => (await put("x".repeat(100_000))).status === 503);
  expect((await statusOf(node))?.problem).toBe("The disk of this node is full. The node continues by itself when there is room.");
  expect(limitFiles(node.pid, null)).toBe(0);
  await untilWritten(node, () => put("more"));
  expect((await rest(node.address, "GET", kv("t", "k"))).body).toMatchObject({ value: "more" });
});

testWith("prlimit")("a node does not start on a full disk, and starts once there is room", async () => {
  const dataDir = join(await temporaryFolder(), "n1");
  const args = ["--bootstrap", "--log-level", "warn"];
  const onFullDisk = NodeProcess.start({ dataDir, args, wrapper: ["prlimit", `--fsize=${64 * 1024}:`] });
  await expect(onFullDisk).rejects.toThrow(`The disk of ${dataDir} is full. Make room, then start the node again.`);
  const node = await NodeProcess.start({ dataDir, args });
  onTestFinished(() => node.kill());
  expect((await rest(node.address, "PUT", kv("t", "k"), { body: { value: 1 } })).status).toBe(200);
});
