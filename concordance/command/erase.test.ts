import { readdirSync, readFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runCommand } from "../testing/command.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { eraseNamespace } from "./erase.ts";

const filesWith = (folder: string, text: string) => readdirSync(folder).filter((name) => readFileSync(join(folder, name)).includes(text));

async function start(dataDir: string): Promise<NodeProcess> {
  const node = await NodeProcess.start({ dataDir, args: ["--bootstrap", "--log-level", "warn"] });
  onTestFinished(() => node.kill());
  return node;
}

test("erase leaves nothing of a namespace in the files, and keeps the cluster, its revision and all other changes", async () => {
  const folder = await temporaryFolder();
  const [dataDir, before] = [join(folder, "node"), join(folder, "before")];
  const node = await start(dataDir);
  for (const namespace of ["t:gone", "t:gone-2", "t:gone/below"]) {
    await rest(node.address, "PUT", kv(namespace, "key"), { body: { value: namespace === "t:gone-2" ? "kept" : "zqvalue" } });
  }
  await rest(node.address, "DELETE", kv("t:gone", "key"));
  const status = (await rest(node.address, "GET", "/api/v1/cluster/status")).body as { clusterId: string; revision: number };
  await expect(eraseNamespace(dataDir, "t:gone")).rejects.toMatchObject({ code: "in_use" });
  await node.kill();
  await cp(dataDir, before, { recursive: true });
  expect(filesWith(dataDir, "zqvalue")).not.toEqual([]);

  expect(await runCommand(["erase", "t:gone", "--data-dir", dataDir])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("3 records"),
  });
  // An interruption leaves the new state and the new file of the log beside the old one.
  await cp(join(before, "raft-00000001.wal"), join(dataDir, "raft-00000001.wal"));
  expect(await eraseNamespace(dataDir, "t:gone")).toBe(0);
  expect([...filesWith(dataDir, "zqvalue"), ...filesWith(dataDir, "below")]).toEqual([]);

  const { address } = await start(dataDir);
  expect((await rest(address, "PUT", kv("t:gone-2", "key"), { body: { value: "new" } })).body).toMatchObject({
    version: 2,
    revision: status.revision + 1,
  });
  const { body } = await rest(address, "GET", `/api/v1/changes?namespace=t:gone-2&since=0&clusterId=${status.clusterId}`);
  expect(body).toMatchObject({ changes: [{ value: "kept" }, { value: "new" }] });
});

test("erase creates nothing in a folder without a node", async () => {
  const folder = await temporaryFolder();
  await expect(eraseNamespace(folder, "t:gone")).rejects.toThrow("is not the data folder of a node");
  expect(readdirSync(folder)).toEqual([]);
});
