import { beforeAll } from "vitest";
import { startS3Server } from "../../files/uploads/testing/s3-server.ts";
import { startTestCluster, type TestCluster, type TestClusterOptions } from "./test-cluster.ts";

/** Starts SeaweedFS for a file, unless `TEST_OBJECTS_URL` names a bucket. Returns a function that creates a cluster without a shared folder. */
export function useBucketClusters(): (options?: TestClusterOptions) => Promise<TestCluster> {
  let objectsUrl = process.env["TEST_OBJECTS_URL"];
  beforeAll(async () => {
    if (objectsUrl) return;
    const server = await startS3Server();
    objectsUrl = await server.newBucketUrl();
    return server.stop;
  });
  return (options) => startTestCluster({ ...options, objectsUrl });
}
