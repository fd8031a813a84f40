import { expect, test } from "vitest";
import { useBucketClusters } from "./testing/seaweedfs-cluster.ts";

const startCluster = useBucketClusters();

test("a gateway does not join with other files than those of its cluster", async () => {
  const [cluster, other] = [await startCluster(), await startCluster()];
  const { OBJECTS_URL = "" } = cluster.env;
  const first = await cluster.start();
  await first.close();
  await expect(cluster.start({ env: { FILES_DIR: cluster.filesDir } })).rejects.toThrow("are in a bucket");
  await expect(cluster.start({ env: { OBJECTS_URL: OBJECTS_URL.replace("?", "-2?") } })).rejects.toThrow("is not the bucket");
  await expect(other.start({ env: { OBJECTS_URL } })).rejects.toThrow("OBJECTS_URL belongs to another database");
  await expect(other.start({ dataDir: first.dataDir })).rejects.toThrow("DATA_DIR belongs to another database");
  await cluster.start();
});
