import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "vitest";
import { locateData } from "../../server/app/commands/backup/run-command.ts";
import { useBucketClusters } from "../../server/cluster/testing/seaweedfs-cluster.ts";
import { expectCluster } from "./expect-data.ts";
import { RECORDED_KEYS, releasesWith, unpackFolder } from "./releases.ts";

const startCluster = useBucketClusters();

test.each(await releasesWith("bucket.sql.gz"))(
  "the objects of %s open whole on an empty disk, and its sessions continue",
  async (version) => {
    const cluster = await startCluster({ hasTables: false });
    const { transfer } = await locateData(cluster.env, undefined);
    unpackFolder(version, "files", cluster.filesDir);
    for (const key of await readdir(cluster.filesDir, { recursive: true })) {
      const [tenantId = "", folder = "", , name] = key.split("/");
      if (name !== undefined) await transfer?.bucket.in(folder).put(tenantId, name, join(cluster.filesDir, key));
    }
    await expectCluster(cluster, version, "bucket.sql.gz", { ENCRYPTION_KEYS: RECORDED_KEYS });
  },
);
