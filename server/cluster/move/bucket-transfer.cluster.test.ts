import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { restore } from "../../app/commands/backup/restore.ts";
import { locateData } from "../../app/commands/backup/run-command.ts";
import { backupOf, diminuendo, NEVER } from "../../app/commands/backup/testing/backup-commands.ts";
import { checkCluster } from "../../app/commands/doctor/check-cluster.ts";
import { ADA, apiOf, formWith, GIL } from "../../features/tenants/testing/test-tenants.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { useBucketClusters } from "../testing/seaweedfs-cluster.ts";
import type { ClusterGateway } from "../testing/test-cluster.ts";
import { exportFolder } from "./export-folder.ts";
import { importFolder } from "./import-folder.ts";

const startCluster = useBucketClusters();

test("files and keys go from a shared folder to a bucket, through a backup, and through a data folder to another bucket", async () => {
  const cluster = await startCluster();
  const shared = { FILES_DIR: cluster.filesDir, OBJECTS_URL: "" };
  const old = await cluster.start({ withTokens: true, env: shared });
  const client = await old.connect(ADA);
  const id = await client.createSession();
  await client.join(id);
  await client.runTurn(id, "Hello");
  await writeFile(join(old.workspaceOf(id), "a.txt"), "mine");
  const [upload] = (await apiOf(old.url, ADA)("POST", "files", formWith("notes.txt", "Notes"))).body.items;
  const { key: token } = (await apiOf(old.url, ADA)("POST", "api-keys", { name: "CI", permissions: ["session:read", "file:read"] })).body;
  const fileAt = async (gateway: ClusterGateway) => {
    expect((await gateway.request("GET", `/api/v1/sessions/${id}/files`, { token })).status).toBe(200);
    return readFile(join(gateway.workspaceOf(id), "a.txt"), "utf8");
  };
  const uploadAt = async (gateway: ClusterGateway) =>
    (await gateway.request("GET", `/api/v1/files/${upload.id}/content`, { token })).text();
  await old.close();

  await expect(cluster.start()).rejects.toThrow("diminuendo cluster move-files");
  const env = { ...cluster.env, DATA_DIR: await temporaryFolder() };
  expect(await diminuendo("", ["cluster", "move-files"], { env: { ...env, FILES_DIR: cluster.filesDir } })).toMatchObject({
    code: 0,
    output: "Moved the files of 1 session of 1 tenant. Start the gateways without FILES_DIR.\n",
  });
  const moved = await cluster.start({ withTokens: true });
  expect([await fileAt(moved), await uploadAt(moved)]).toEqual(["mine", "Notes"]);
  expect((await checkCluster(old.cluster.config)).at(-1)).toMatchObject({ check: "files", status: "failed" });
  expect((await checkCluster(moved.cluster.config)).at(-1)).toMatchObject({ check: "files", status: "ok" });

  const data = await locateData(env, undefined);
  const { file, manifest } = await backupOf("", { ...data, bucket: moved.cluster.config.filesBucket });
  expect(manifest).toMatchObject({ problems: [], includesKeys: false });
  await writeFile(join(moved.workspaceOf(id), "a.txt"), "later");
  await apiOf(moved.url, GIL)("POST", "files", formWith("later.txt", "Later"));
  await moved.close();
  await restore({ ...data, file, replaces: true, signal: NEVER });
  expect(await Array.fromAsync(data.transfer?.bucket.list("globex") ?? expect.fail())).toEqual([]);
  const restored = await cluster.start({ withTokens: true, dataDir: moved.dataDir });
  expect([await fileAt(restored), await uploadAt(restored)]).toEqual(["mine", "Notes"]);
  await restored.close();

  const [other, dataDir] = [await startCluster(), await temporaryFolder()];
  const folder = { dataDir, filesDir: dataDir, report: vi.fn() };
  await exportFolder({ ...data, ...cluster, ...folder });
  const importWith = async (variables: object) =>
    importFolder({ ...(await locateData({ ...other.env, ...variables }, undefined)), ...other, ...folder });
  await expect(importWith({ ENCRYPTION_KEYS: "" })).rejects.toThrow("ENCRYPTION_KEYS: must be set");
  await importWith({});
  expect(folder.report).toHaveBeenCalledWith(expect.stringContaining("The bucket lacks uploaded files of the tenant acme (1)."));

  // A new installation has generated another key with the same name.
  const keys = { includesKeys: true, keyVariable: other.env["ENCRYPTION_KEYS"] ?? "" };
  const withKeys = await backupOf("", { ...(await locateData(other.env, undefined)), ...keys });
  const fresh = await startCluster();
  const target = await locateData({ ...env, ...fresh.env, ENCRYPTION_KEYS: `test:${Buffer.alloc(32).toString("base64")}` }, undefined);
  await restore({ ...target, file: withKeys.file, replaces: false, signal: NEVER });
  expect(await readFile(join(target.dataDir, "encryption-keys.env"), "utf8")).toBe(`ENCRYPTION_KEYS=${keys.keyVariable}\n`);
  expect(await fileAt(await fresh.start({ withTokens: true }))).toBe("mine");
});
