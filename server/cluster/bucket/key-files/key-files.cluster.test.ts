import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writeHomeFile } from "../../../agents/home/home-files.ts";
import { readConfig } from "../../../core/config/environment.ts";
import { ON_DISK } from "../../../core/util/small-files.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { useBucketClusters } from "../../testing/seaweedfs-cluster.ts";
import type { ClusterGateway } from "../../testing/test-cluster.ts";
import { restoreKeyFiles, storeKeyFiles } from "./move-key-files.ts";

const startCluster = useBucketClusters();

const keyNamed = (id: string, byte: number) => `${id}:${Buffer.alloc(32, byte).toString("base64")}`;
const keysOf = ({ cluster }: ClusterGateway) => cluster.storage.files.keys;
const at = ({ cluster }: ClusterGateway, ...names: string[]) => join(cluster.storage.layout.files, ...names);

test("gateways agree on a secret, which only a rotated key opens, and which is on no disk", async () => {
  const cluster = await startCluster();
  const start = (ENCRYPTION_KEYS: string, more = {}) => cluster.start({ env: { ENCRYPTION_KEYS, ...more } });
  expect(() => readConfig({ ...cluster.env, DEV_MODE: "false", ENCRYPTION_KEYS: "" })).toThrow("ENCRYPTION_KEYS: must be set");
  const first = await Promise.all([start(""), start("")]);
  const [secret, other] = await Promise.all(first.map((one, index) => keysOf(one).create(at(one, "api-keys/secret"), `secret ${index}`)));
  expect(other).toBe(secret);
  await first[0].request("PUT", "/api/v1/credentials/TOKEN", { body: { value: "a stored value" } });
  expect(["api-keys", "encryption-keys"].filter((name) => existsSync(at(first[0], name)))).toEqual([]);
  await Promise.all(first.map(({ close }) => close()));

  const rotating = await start(keyNamed("new", 1));
  const rotation = await rotating.request("POST", "/api/v1/credentials/rotate", { body: { allTenants: true } });
  expect(await rotation.json()).toMatchObject({ reencrypted: 5, unreadable: 0 });
  expect(JSON.stringify(await cluster.query("SELECT * FROM key_files"))).not.toContain(secret);
  await expect(start(keyNamed("new", 2))).rejects.toThrow('"new" has another value; api-keys/secret of the cluster');

  const [folder, { query }] = [await temporaryFolder(), rotating.cluster.database];
  const ring = readConfig({ ENCRYPTION_KEYS: keyNamed("new", 1) });
  await expect(restoreKeyFiles(query, folder, readConfig({}))).rejects.toThrow("cannot be decrypted");
  await restoreKeyFiles(query, folder, ring);
  await storeKeyFiles(query, folder, ring);
  expect(await keysOf(rotating).read(at(rotating, "api-keys/secret"))).toBe(secret);

  await keysOf(rotating).write(at(rotating, "sandbox-defaults"), "compatible\n");
  await cluster.declareGone(rotating);
  await expect(keysOf(rotating).write(at(rotating, "audiences.json"), "{}")).rejects.toThrow();
  const last = await start(keyNamed("last", 3), { LOST_ENCRYPTION_KEYS: "new" });
  expect(await keysOf(last).read(at(last, "audiences.json"))).toBeNull();
  expect(await keysOf(last).create(at(last, "api-keys/secret"), "another")).toBe("another");
  expect(await ON_DISK.read(at(last, "sandbox-defaults"))).toBe("compatible\n");
});

test("copies of sign-ins get the newest tokens and end with their rows, also on a gateway that was down", async () => {
  const cluster = await startCluster();
  const [one, two] = await Promise.all([cluster.start(), cluster.start()]);
  const all = ["sign-ins/a@1", "sign-ins/b@1", "sign-ins/c@1", "tenants/acme/sign-ins/ada/a@1", "sign-ins/a@1.tenants/acme"] as const;
  const [outdated, unstored, removed] = all;
  const tokensAt = (gateway: ClusterGateway) => Promise.all(all.map((folder) => ON_DISK.read(at(gateway, folder, ".agent/token"))));
  const refresh = (gateway: ClusterGateway, folder: string, token: string) => writeHomeFile(at(gateway, folder), ".agent/token", token);
  for (const folder of all) await keysOf(one).addFolder(at(one, folder), new Map([[".agent/token", "first"]]));
  expect(await tokensAt(two)).toEqual(all.map(() => "first"));
  for (let count = 1; count <= 20; count++) await refresh(two, outdated, `token ${count}`);
  await expect.poll(() => tokensAt(one)).toContain("token 20");

  await two.close();
  for (const folder of all) await refresh(two, folder, "of two");
  await refresh(one, outdated, "of one");
  await expect.poll(() => keysOf(one).read(at(one, outdated, ".agent/token"))).toBe("of one");
  await keysOf(one).remove(at(one, removed));
  await one.cluster.dropTenant("acme");
  await ON_DISK.write(at(two, "sessions/killed/home.json"), JSON.stringify({ signIns: ["token"] }));
  await ON_DISK.write(at(two, "sessions/killed/home/token"), "first");
  const again = await cluster.start({ dataDir: two.dataDir });
  expect(await ON_DISK.list(at(again, "sessions/killed/home"))).toEqual([]);
  await one.cluster.sync();
  for (const gateway of [one, again]) expect(await tokensAt(gateway)).toEqual(["of one", "of two", null, null, null]);
  await keysOf(one).remove(at(one, unstored));
  expect(await ON_DISK.list(at(again, "sign-ins"))).toEqual(["a@1"]);
  await expect(keysOf(one).write(at(one, "tenants/acme/host-grants.json"), "[]")).rejects.toThrow("purged");
});
