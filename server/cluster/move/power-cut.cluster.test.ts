import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { NOTHING, SimulatedDisk } from "../../test/power-cut/testing/simulated-disk.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const CLI = fileURLToPath(new URL("../../../clients/cli/diminuendo.js", import.meta.url));

testWith("Linux", "cc")("a power cut right after an import or an export loses nothing", async () => {
  const alone = await startTestGateway();
  const before = await alone.connect();
  const id = await before.createSession();
  await before.join(id);
  const end = await before.runTurn(id, "Hello");
  await alone.close();
  const notesIn = (root: string) => join(new Layout(root).workspace(id), "notes");
  await writeFile(notesIn(alone.dataDir), "mine");
  const cluster = await startTestCluster();
  const moveAndCut = async (command: string, disk: SimulatedDisk, dataDir: string, filesDir: string) => {
    // The disk does not record what the program `sync` does, so it must not be found.
    const env = { ...cluster.env, ...disk.env, FILES_DIR: filesDir, PATH: await temporaryFolder() };
    await promisify(execFile)(process.execPath, [CLI, "cluster", command, "--data-dir", dataDir], { env });
    return disk.cut(NOTHING);
  };

  const [shared, local] = [new SimulatedDisk(await temporaryFolder()), new SimulatedDisk(await temporaryFolder())];
  const filesDir = await moveAndCut("import", shared, alone.dataDir, shared.dataDir);
  const dataDir = await moveAndCut("export", local, local.dataDir, filesDir);
  expect(await readFile(notesIn(dataDir), "utf8")).toBe("mine");
  const after = await (await startTestGateway({ dataDir })).connect();
  await after.join(id, { afterSeq: 0 });
  expect(after.eventsOf(id)).toContainEqual(end);
});
