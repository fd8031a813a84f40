import { randomBytes, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { createLogger } from "../../../core/observability/logger.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { DiskStore } from "../../../files/uploads/objects/disk-store.ts";
import type { S3Store } from "../../../files/uploads/objects/s3-store.ts";
import { commitFiles, createRepository, git } from "../../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { Database } from "../../database/database.ts";
import { startTestCluster } from "../../testing/test-cluster.ts";
import { bucketMirrors } from "./bucket-mirrors.ts";
import { restoreMirrors, storeMirrors } from "./folder-transfer.ts";
import { packsIn } from "./mirror-packs.ts";
import { readRefs } from "./mirror-refs.ts";

const NEVER = new AbortController().signal;
const LARGE = 200_000;

async function setUp() {
  const database = new Database({ url: (await startTestCluster()).databaseUrl, name: "test", connections: 2 });
  onTestFinished(() => database.close());
  const objects = new DiskStore(new Layout(await temporaryFolder()));
  const bucket: S3Store = stub({ in: () => objects });
  const origin = await createRepository({ large: randomBytes(LARGE) });
  /** @param id null for a worker without a fence */
  const worker = async (id: string | null = null) => {
    const layout = new Layout(await temporaryFolder());
    const [files, path] = [
      bucketMirrors(stub({ id, layout, database, bucket, logger: createLogger("silent") })),
      layout.mirror("acme", "shop"),
    ];
    const fetchOnly = async () => {
      await mkdir(layout.mirrors("acme"), { recursive: true });
      if (existsSync(path)) await git(path, "-c", "fetch.unpackLimit=1", "fetch", "--prune", origin, "+refs/heads/*:refs/heads/*");
      else await git(origin, "clone", "--bare", "--no-local", "--template=", origin, path);
    };
    return { layout, files, path, fetchOnly, fetch: () => files.update("acme", "shop", fetchOnly, NEVER) };
  };
  const count = async () => (await Array.fromAsync(objects.list("acme"))).length;
  return { query: database.query, objects, bucket, origin, worker, count, one: await worker(), two: await worker() };
}

test("workers store each object once, and keep those that the remote has lost", async () => {
  const { query, origin, worker, count, one, two } = await setUp();
  await git(origin, "branch", "größe");
  await Promise.all([one.fetch(), two.fetch()]);
  expect(await count()).toBe(2);
  const lost = await commitFiles(origin, { lost: "by a forced push" });
  await Promise.all([one.fetch(), two.fetch()]);
  expect(await count()).toBe(4);
  await git(origin, "reset", "--hard", "HEAD^");
  await git(origin, "branch", "-m", "größe", "größe/neu");
  for (let round = 0; round < 11; round++) {
    await commitFiles(origin, { round: String(round) });
    await one.fetch();
  }
  expect((await one.files.sizes("acme")).get("shop")).toBeLessThan(LARGE * 1.1);
  await one.files.sweep("acme", Number.POSITIVE_INFINITY);
  expect(await count()).toBe(26);
  await query("UPDATE mirror_packs SET replaced_at = replaced_at - interval '2 days'");
  await one.files.sweep("acme", Number.POSITIVE_INFINITY);
  expect(await count()).toBe(4);

  for (const { files, path } of [two, await worker()]) {
    await files.restore("acme", "shop");
    expect(await packsIn(path)).toEqual(await packsIn(one.path));
    expect(await git(path, "show-ref", "--head")).toBe(await git(origin, "show-ref", "--head"));
    expect(await git(path, "fsck")).toBe(`dangling commit ${lost}`);
  }
  expect([await two.files.defaultBranch("acme", "shop"), await two.files.defaultBranch("globex", "shop")]).toEqual(["main", null]);
  await two.files.remove("acme", "shop");
  expect(await count()).toBe(0);
  await one.files.store("acme", "shop");
  expect(await count()).toBe(2);
});

test("a fetch needs no bucket, and storing does not wait for a fetch", async () => {
  const { objects, origin, one, two } = await setUp();
  await one.fetch();
  const commit = await commitFiles(origin, { late: "yes" });
  const put = vi.spyOn(objects, "put").mockRejectedValue(new Error("away"));
  await one.files.store("acme", "shop");
  await one.fetch();
  await expect(one.files.store("acme", "shop")).rejects.toThrow("away");
  put.mockRestore();
  await one.files.update("acme", "shop", () => one.files.store("acme", "shop"), NEVER);

  vi.spyOn(objects, "open").mockResolvedValueOnce(new Blob(["other"]).stream());
  await expect(two.files.restore("acme", "shop")).rejects.toThrow("damaged");
  expect(existsSync(two.path)).toBe(false);
  await two.files.restore("acme", "shop");
  expect(await git(two.path, "rev-parse", "HEAD^{commit}")).toBe(commit);
});

test.each(["a new fetch", "a worker that has it"])("a lost pack is replaced by %s", async (source) => {
  const { objects, origin, worker, one, two } = await setUp();
  const dropped = await commitFiles(origin, { dropped: "by a forced push" });
  await one.fetch();
  await git(origin, "reset", "--hard", "HEAD^");
  for await (const { hash } of objects.list("acme")) await objects.remove("acme", hash);
  const three = await worker();
  if (source === "a new fetch") await two.fetch().then(() => three.files.restore("acme", "shop"));
  else await expect(three.files.restore("acme", "shop")).rejects.toThrow("missing");
  await one.files.store("acme", "shop");
  await three.files.restore("acme", "shop");
  expect(await git(three.path, "show", `${dropped}:dropped`)).toBe("by a forced push");
  await git(three.path, "fsck");
});

test("commands store and restore a mirror with loose objects, and a gateway that is gone cannot change it", async () => {
  const { query, objects, bucket, origin, worker, one, two } = await setUp();
  await one.fetchOnly();
  await git(one.path, "tag", "-m", "Loose", "v1");
  await git(one.path, "symbolic-ref", "refs/namespaces/origin/HEAD", "refs/heads/main");
  await storeMirrors({ query, bucket, layout: one.layout }, "acme");
  const gone = await worker(randomUUID());
  await git(origin, "branch", "unseen");
  await gone.fetch();
  await gone.files.remove("acme", "shop");
  await restoreMirrors({ query, bucket, layout: two.layout }, "acme");
  expect(await readRefs(two.path)).toEqual(await readRefs(one.path));
  expect(await git(two.path, "fsck")).toBe("");
  for await (const { hash } of objects.list("acme")) await objects.remove("acme", hash);
  const { layout } = await worker();
  expect(await restoreMirrors({ query, bucket, layout }, "acme")).toEqual([expect.stringContaining("mirrors/shop is missing")]);
});
