import { once } from "node:events";
import { cp } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { backupOf, restored } from "../../../app/commands/backup/testing/backup-commands.ts";
import { type BucketConfig, readObjects } from "../../../core/config/objects.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { hashOf } from "../testing/files-gateway.ts";
import { openUploads } from "../testing/store-suite.ts";
import { BucketOwner } from "./bucket-owner.ts";

const DAY = 24 * 60 * 60 * 1000;

type Folder = Awaited<ReturnType<typeof openUploads>>;

/** Starts a bucket in memory, and a live data folder with the files "shared" and "later". Only the first is in its backup. */
async function startLive() {
  const objects = new Map<string, { content: Buffer; time: number }>();
  const clock = { ahead: 0 };
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://bucket");
    const [key, content] = [pathname.slice("/bucket/".length), await buffer(request)];
    if (request.method === "PUT") objects.set(key, { content, time: Date.now() + clock.ahead });
    if (request.method === "DELETE") objects.delete(key);
    if (request.method !== "GET" || searchParams.has("uploads")) return response.end();
    if (objects.has(key)) return response.end(objects.get(key)?.content);
    if (key !== "") return response.writeHead(404).end("<Error><Code>NoSuchKey</Code></Error>");
    const listed = [...objects]
      .filter(([name]) => name.startsWith(searchParams.get("prefix") ?? ""))
      .map(([name, { time }]) => `<Contents><Key>${name}</Key><LastModified>${new Date(time).toISOString()}</LastModified></Contents>`);
    return response.end(`<ListBucketResult>${listed.join("")}</ListBucketResult>`);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  const OBJECTS_URL = `s3://key:secret@bucket?endpoint=http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const bucket = readObjects({ OBJECTS_URL }, []).bucket as BucketConfig;
  const live = await openUploads(bucket);
  const shared = await live.store("shared");
  const { file } = await backupOf(live.storage.layout.root, { bucket });
  await live.store("later");
  return {
    objects,
    live,
    shared,
    open: (root?: string) => openUploads(bucket, root),
    restore: async (into?: string) => openUploads(bucket, (await restored(file, into)).dataDir),
    inBucket: () => ["shared", "later", "new"].filter((text) => [...objects.keys()].some((key) => key.endsWith(hashOf(text)))),
    /** Lets days pass, on each of which some folders are swept. */
    async pass(days: number, ...folders: Folder[]) {
      for (let day = 0; day < days; day++) {
        clock.ahead += DAY;
        for (const folder of folders) {
          folder.clock.now = Date.now() + clock.ahead;
          await folder.sweep();
          await folder.uploads.objects.sweepPurged();
        }
      }
    },
  };
}

const purge = async (folder: Folder, file: { id: string }) => folder.uploads.purge("acme", BY_GATEWAY, await folder.rowOf(file));

test("a restored copy deletes nothing of the live folder, and the live folder nothing of the copy", async () => {
  const { live, shared, restore, pass, inBucket } = await startLive();
  const copy = await restore();
  await Promise.all([copy.store("new"), live.store("new").then((file) => purge(live, file))]);
  await copy.uploads.delete("acme", BY_GATEWAY, await copy.rowOf(shared));
  await pass(LIMITS.deletedFileTime / DAY + 9, copy, live);
  expect([await copy.uploads.row("acme", shared.id), await copy.stored("new")]).toEqual([null, "new"]);
  await copy.uploads.removeTenant("acme");
  expect(inBucket()).toEqual(["shared", "later"]);
  await purge(live, shared);
  expect(inBucket()).toEqual(["later"]);
});

test("a copy by cp does not pass for its original", async () => {
  const { live, shared, open, inBucket } = await startLive();
  const root = await temporaryFolder();
  await live.close();
  await cp(live.storage.layout.root, root, { recursive: true });
  await purge(await open(root), shared);
  expect(inBucket()).toEqual(["shared", "later"]);
});

test("a restored copy spares an original that is too old to mark the bucket", async () => {
  const { objects, shared, restore, inBucket } = await startLive();
  for (const key of objects.keys()) if (key.startsWith(".owner/")) objects.delete(key);
  await purge(await restore(), shared);
  expect(inBucket()).toEqual(["shared", "later"]);
});

test("an empty folder deletes nothing, even once it owns the bucket", async () => {
  const { open, pass, inBucket } = await startLive();
  const empty = await open();
  await empty.store("new");
  await pass(10, empty);
  expect(inBucket()).toEqual(["shared", "later", "new"]);
});

test("after a disaster, the restored folder takes the bucket over, and completes its deletions", async () => {
  const { shared, restore, pass, inBucket } = await startLive();
  const successor = await restore();
  await Promise.all([purge(successor, shared), successor.store("new")]);
  await pass(6, successor);
  expect(inBucket()).toEqual(["shared", "later"]);
  await pass(1, successor);
  expect(inBucket()).toEqual(["later", "new"]);
});

test("a tenant that is purged before the takeover leaves the bucket then", async () => {
  const { restore, pass, inBucket } = await startLive();
  const successor = await restore();
  successor.gate.set("acme", "purged");
  await successor.uploads.removeTenant("acme");
  await pass(7, successor);
  expect(inBucket()).toEqual([]);
});

test("a folder that is restored in place still owns its bucket", async () => {
  const { live, shared, restore, inBucket } = await startLive();
  await live.close();
  await purge(await restore(live.storage.layout.root), shared);
  expect(inBucket()).toEqual(["later"]);
});

test("folders that mark a prefix at the same moment do not both own it, and leave it free for the next attempt", async () => {
  const marked = new Set<string>();
  const marks = {
    list: () => [...marked].map((hash) => ({ hash, storedAt: 0 })),
    put: async (_tenantId: string, id: string) => marked.add(id),
    remove: async (_tenantId: string, id: string) => marked.delete(id),
  };
  const claim = (id: string) => {
    const identify = async () => ({ id, suspectsOwner: false });
    return new BucketOwner(stub({ marks, identify, now: () => 0, logger: { warn: () => undefined } })).isOwner();
  };
  expect(await Promise.all([claim("one"), claim("other")])).toEqual([false, false]);
  expect([await claim("other"), await claim("one")]).toEqual([true, false]);
});
