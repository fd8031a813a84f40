import { expect, onTestFinished, test, vi } from "vitest";
import { FileSweep } from "../files/uploads/file-sweep.ts";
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

test("a copy of the database does not sweep the bucket of its original", async () => {
  const cluster = await startCluster();
  const original = await cluster.start();
  await original.app.opened;
  expect(await original.cluster.storage.files.isOwner()).toBe(true);
  // Like a restore from a dump: the same rows, in a new table.
  await original.cluster.database.transaction(async (query) => {
    await query("CREATE TABLE copied (LIKE cluster INCLUDING ALL)");
    await query("INSERT INTO copied TABLE cluster");
    await query("DROP TABLE cluster");
    await query("ALTER TABLE copied RENAME TO cluster");
  });
  await original.close();
  const sweptAt = "FROM facts WHERE name = 'sweptAt'";
  await cluster.query(`DELETE ${sweptAt}`);
  const sweep = vi.spyOn(FileSweep.prototype, "sweepAll");
  onTestFinished(() => sweep.mockRestore());
  await (await cluster.start()).app.opened;
  expect([await cluster.query(`SELECT ${sweptAt}`), sweep.mock.calls]).toEqual([[{}], []]);
});
