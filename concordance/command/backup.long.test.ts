import { copyFile, mkdir, readdir, readFile, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Cluster } from "../testing/cluster.ts";
import { runCommand } from "../testing/command.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

/** Creates a backup of a node with some entries. */
async function backup(folder: string): Promise<{ file: string; revision: number; args: string[] }> {
  const node = await NodeProcess.start({ dataDir: join(folder, "old"), args: ["--bootstrap", "--log-level", "warn"] });
  onTestFinished(() => node.kill());
  for (const key of ["a", "b", "c"]) await rest(node.address, "PUT", kv("t:x", key), { body: { value: key } });
  await rest(node.address, "DELETE", kv("t:x", "b"));
  const file = join(folder, "backup.db");
  const { code, stdout } = await runCommand(["backup", file, "--url", node.address]);
  expect([code, stdout]).toEqual([0, expect.stringMatching(/^.*backup\.db: revision 4, \d+ records, verified\n$/)]);
  await node.kill();
  const args = ["restore", file, "--data-dir", join(folder, "new"), "--node-id", "r1", "--listen", "127.0.0.1:4109"];
  return { file, revision: 4, args };
}

test("a backup creates another cluster with unchanged entries and a new revision, and other nodes join it", async () => {
  const folder = await temporaryFolder();
  const { file, args, revision } = await backup(folder);
  const restored = await runCommand(args);
  expect(restored).toMatchObject({ code: 0, stderr: "" });
  expect(restored.stdout).toContain(`Start it with: diminuendo concordance --data-dir ${join(folder, "new")} --listen 127.0.0.1:4109\n`);
  // Neither command overwrites files.
  expect(await runCommand(["backup", file])).toMatchObject({ code: 1, stderr: expect.stringContaining("already exists") });
  expect(await runCommand(args)).toMatchObject({ code: 1, stderr: expect.stringContaining("already contains the node r1") });
  const node = await NodeProcess.start({ dataDir: join(folder, "new"), args: ["--log-level", "warn"] });
  onTestFinished(() => node.kill());
  await expect.poll(async () => (await rest(node.address, "GET", "/api/v1/ready")).status).toBe(200);
  const { body } = await rest(node.address, "GET", kv("t:x"));
  expect(body).toMatchObject({
    revision: expect.any(Number),
    items: [
      { key: "a", version: 1 },
      { key: "c", version: 1 },
    ],
  });
  expect((await rest(node.address, "GET", `/api/v1/changes?namespace=t:x&since=${revision}`)).status).toBe(410);
  // The tombstone was restored as well.
  expect((await rest(node.address, "PUT", kv("t:x", "b"), { body: { value: 1 } })).body).toMatchObject({ version: 3 });

  const second = await NodeProcess.start({ dataDir: join(folder, "second"), args: ["--join", node.address, "--log-level", "warn"] });
  onTestFinished(() => second.kill());
  const items = [{ key: "a" }, { key: "b" }, { key: "c" }];
  await expect.poll(async () => (await rest(second.address, "GET", kv("t:x"))).body).toMatchObject({ items });
});

test("rejects a damaged backup", async () => {
  const folder = await temporaryFolder();
  const { file, args } = await backup(folder);
  const whole = join(folder, "whole.db");
  await copyFile(file, whole);
  const bytes = await readFile(whole);
  for (const at of [20, Math.floor(bytes.length / 2), bytes.length - 40]) {
    const flipped = Buffer.from(bytes);
    flipped[at] = (flipped[at] ?? 0) ^ 0xff;
    await writeFile(file, flipped);
    const { code, stderr } = await runCommand(args);
    // Unused bytes of pages do not matter.
    if (code === 0) continue;
    expect([code, stderr]).toEqual([1, expect.stringMatching(/^backup\.db .*\n$/)]);
  }
  await copyFile(whole, file);
  await truncate(file, bytes.length - 1);
  expect(await runCommand(args)).toMatchObject({ code: 1, stderr: expect.stringMatching(/^backup\.db is damaged: .*\n$/) });
  await writeFile(file, "no backup");
  expect(await runCommand(args)).toMatchObject({ code: 1, stderr: "backup.db is not a SQLite file.\n" });
});

test("a failed backup leaves no files, and a restarted survivor serves neither a backup nor entries until it is recovered", async () => {
  const folder = await temporaryFolder();
  const cluster = await Cluster.start({ folder: join(folder, "nodes"), nodes: 2, env: { CONCORDANCE_AGENT_API_KEY: "agent" } });
  onTestFinished(() => cluster.end());
  const url = cluster.addresses.join(",");
  await mkdir(join(folder, "to"));
  const file = join(folder, "to", "backup.db");
  expect(await runCommand(["backup", file, "--url", url, "--api-key", "agent"])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^READ_ONLY: .*\n$/),
  });
  expect(await runCommand(["backup", join(folder, "nowhere", "b.db"), "--url", url])).toMatchObject({ code: 1 });

  const [, survivor] = cluster.nodes as [NodeProcess, NodeProcess];
  const { address } = survivor;
  await expect.poll(() => rest(address, "PUT", kv("t:x", "a"), { body: { value: 1 } })).toMatchObject({ status: 200 });
  await cluster.end();
  await survivor.start();
  const paths = ["/api/v1/snapshot", kv("t:x", "a"), "/api/v1/changes?namespace=t:x&since=0"];
  const [command, ...answers] = await Promise.all([
    runCommand(["backup", file, "--url", address]),
    ...paths.map((path) => rest(address, "GET", path)),
  ]);
  expect(command).toMatchObject({ code: 1, stderr: expect.stringMatching(/^NO_LEADER: .*concordance recover/) });
  for (const answer of answers) expect(answer).toMatchObject({ status: 503, body: { error: { code: "NO_LEADER" } } });
  expect(await readdir(join(folder, "to"))).toEqual([]);

  await survivor.kill();
  const dataDir = join(folder, "new");
  const recovered = await runCommand(["recover", survivor.dataDir, "--data-dir", dataDir, "--node-id", "r1", "--listen", address]);
  expect(recovered).toMatchObject({ code: 0, stderr: "" });
  const node = await NodeProcess.start({ dataDir, args: ["--log-level", "warn"] });
  onTestFinished(() => node.kill());
  expect((await rest(node.address, "GET", `${kv("t:x", "a")}?consistency=linearizable`)).body).toMatchObject({ value: 1 });
});

test("reports missing and invalid options of restore", async () => {
  const options = ["--data-dir", "d", "--node-id", "r1", "--listen", "127.0.0.1:1"];
  for (const at of [0, 2, 4]) {
    const { code, stderr } = await runCommand(["restore", "f", ...options.toSpliced(at, 2)]);
    expect([code, stderr]).toEqual([64, expect.stringContaining(`${options[at]} is required.`)]);
  }
  expect((await runCommand(["restore", "f", ...options.with(3, "a b")])).code).toBe(64);
  expect((await runCommand(["restore", "f", ...options.with(5, "nowhere")])).code).toBe(64);
  expect(await runCommand(["restore", "f", ...options])).toEqual({ code: 1, stdout: "", stderr: "f does not exist.\n" });
});
