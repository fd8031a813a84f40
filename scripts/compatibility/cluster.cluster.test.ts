import { test } from "vitest";
import { importFolder } from "../../server/cluster/move/import-folder.ts";
import { startTestCluster } from "../../server/cluster/testing/test-cluster.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { useSample } from "../test/sample.ts";
import { expectCluster, expectData } from "./expect-data.ts";
import { recordedValues, releasesWith, unpackFolder } from "./releases.ts";

test("the data folder of the first release moves into a cluster whole, and its sessions continue", async () => {
  const dataDir = await temporaryFolder();
  unpackFolder("0.1.0", "folder", dataDir);
  const cluster = await startTestCluster();
  await importFolder({ ...cluster, dataDir, report: () => undefined });
  await expectData((await cluster.start()).url, await recordedValues("0.1.0"));
});

/** The formats of releases. Those between them take turns. */
const OF_RELEASES = ["cluster-2", "cluster-7", "cluster-13"];
const others = (await releasesWith("database.sql.gz")).filter((version) => !OF_RELEASES.includes(version));

test.each([...OF_RELEASES, ...useSample().oneIn(9, others)])(
  "the database of %s opens whole, and its sessions continue",
  async (version) => {
    const cluster = await startTestCluster({ hasTables: false });
    unpackFolder(version, "files", cluster.filesDir);
    await expectCluster(cluster, version, "database.sql.gz");
  },
);
