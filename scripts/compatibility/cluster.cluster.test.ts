import { test } from "vitest";
import { importFolder } from "../../server/cluster/move/import-folder.ts";
import { startTestCluster } from "../../server/cluster/testing/test-cluster.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { expectCluster, expectData } from "./expect-data.ts";
import { recordedValues, releasesWith, unpackFolder } from "./releases.ts";

test("the data folder of the first release moves into a cluster whole, and its sessions continue", async () => {
  const dataDir = await temporaryFolder();
  unpackFolder("0.1.0", "folder", dataDir);
  const cluster = await startTestCluster();
  await importFolder({ ...cluster, dataDir, report: () => undefined });
  await expectData((await cluster.start()).url, await recordedValues("0.1.0"));
});

test.each(await releasesWith("database.sql.gz"))("the database of %s opens whole, and its sessions continue", async (version) => {
  const cluster = await startTestCluster({ hasTables: false });
  unpackFolder(version, "files", cluster.filesDir);
  await expectCluster(cluster, version, "database.sql.gz");
});
