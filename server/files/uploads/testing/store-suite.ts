import { randomBytes, randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { buffer, text } from "node:stream/consumers";
import { Upload as TusUpload } from "tus-js-client";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { BucketConfig } from "../../../core/config/objects.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import { TenantGate } from "../../../core/platform/tenant-gate.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { Storage } from "../../../core/storage/storage.ts";
import { reuseThread } from "../../../core/storage/testing/reused-threads.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import type { FileRow } from "../file-rows.ts";
import { FileSweep } from "../file-sweep.ts";
import { ResumableUploads } from "../resumable-uploads.ts";
import { type NewFile, Uploads } from "../uploads.ts";
import { ADA, hashOf, startFilesGateway } from "./files-gateway.ts";

const DAY = 24 * 60 * 60 * 1000;
const TENANT = "acme";

/** Opens the files of a data folder, by default a new one, without a gateway, so that the test decides when they are swept. */
export async function openUploads(bucket: BucketConfig | null, root?: string) {
  const { storage } = await Storage.open({
    root: root ?? (await temporaryFolder()),
    migrations: MIGRATIONS,
    openDatabases: 10,
    onFault: () => undefined,
    startThread: reuseThread,
  });
  const clock = { now: Date.now() };
  const warnings: string[] = [];
  const logger = testLog(({ msg }) => warnings.push(msg));
  const options = { storage, bucket, gate: new TenantGate(), logger, now: () => clock.now };
  const uploads = new Uploads({ ...options, quotaOf: async () => Number.MAX_SAFE_INTEGER });
  const sweeper = new FileSweep({ ...options, uploads, resumable: new ResumableUploads(storage, uploads, options.now) });
  let closing: Promise<unknown> | undefined;
  const close = async () => {
    closing ??= Promise.all([uploads.objects.close(), storage.close()]);
    await closing;
  };
  onTestFinished(close);
  for (const tenantId of [TENANT, "acme2"]) await uploads.transact(tenantId, []);
  const store = (content: string, file: Partial<NewFile> = {}, tenantId = TENANT) =>
    uploads.store(tenantId, BY_GATEWAY, new Blob([content]).stream(), { name: "a.txt", createdBy: "ada", ...file });
  const rowOf = async ({ id }: { id: string }) => (await uploads.row(TENANT, id)) as FileRow;
  /** Returns the stored content with the hash of a text; null if there is none. */
  const stored = (content: string, tenantId = TENANT) => text(uploads.read(tenantId, { hash: hashOf(content) })).catch(() => null);
  return { uploads, storage, clock, warnings, store, rowOf, stored, sweep: () => sweeper.sweep(TENANT), gate: options.gate, close };
}

/** Tests that every object store has to pass. @param newBucket returns an empty bucket; null for the disk */
export function testStore(newBucket: () => Promise<BucketConfig | null>): void {
  test("tus-js-client uploads in parts, stops, and resumes; the file is read whole, in ranges, and by a link", async () => {
    const { gateway, ada } = await startFilesGateway({ config: { bucket: await newBucket() } });
    // More than one part of S3.
    const content = randomBytes(17 * 1024 * 1024);
    const offsets: number[] = [];
    const send = (uploadUrl: string | null) =>
      new Promise<string>((resolve, reject) => {
        const upload = new TusUpload(content, {
          ...{ endpoint: `${gateway.url}/api/v1/uploads/`, uploadUrl, headers: { authorization: `Bearer ${ADA}` }, retryDelays: null },
          ...{ chunkSize: 6 * 1024 * 1024, metadata: { filename: "Größe 😀.bin", filetype: "application/x-noise" } },
          onChunkComplete(_size, offset) {
            offsets.push(offset / 1024 / 1024);
            if (uploadUrl === null) upload.abort().then(() => resolve(upload.url ?? ""), reject);
          },
          onSuccess: () => resolve(upload.url ?? ""),
          onError: reject,
        });
        upload.start();
      });
    const url = await send(await send(null));
    const id = url.split("/").at(-1) ?? "";
    expect(offsets).toEqual([6, 12, 17]);
    const hash = hashOf(content);
    expect(await ada.list()).toMatchObject([{ id, name: "Größe 😀.bin", mimeType: "application/x-noise", size: content.length, hash }]);
    expect(hashOf((await ada.content(id)).bytes)).toBe(hash);
    expect((await ada.content(id, { range: "bytes=16777210-16777220" })).bytes).toEqual(content.subarray(16777210, 16777221));
    expect((await ada.content(id, { "if-none-match": `"${hash}"` })).status).toBe(304);
    const linked = await fetch((await ada.sign(id)).url, { headers: { range: "bytes=-3" } });
    expect([linked.status, Buffer.from(await linked.arrayBuffer())]).toEqual([206, content.subarray(-3)]);
    expect(linked.headers.get("content-disposition")).toContain(`filename*=UTF-8''${encodeURIComponent("Größe 😀.bin")}`);
    const empty = await ada.content(await ada.upload(""));
    expect([empty.status, empty.bytes.length]).toEqual([200, 0]);
  });

  test("images of a prompt are in the conversation, small ones embedded and large ones linked, also after their files are gone", async () => {
    const { gateway, ada } = await startFilesGateway({ config: { bucket: await newBucket() } });
    const pictures = [100, 100_000].map((size) => Buffer.concat([Buffer.from("\x89PNG\r\n", "latin1"), randomBytes(size)]));
    const ids = await Promise.all(pictures.map((picture) => ada.upload(picture, "a.png")));
    const client = await gateway.connect(ADA);
    const sessionId = await client.createSession();
    await client.join(sessionId);
    await client.request({ type: "run_turn", sessionId, text: "Look", attachments: ids.map((fileId) => ({ fileId })) }, "ack");
    const { attachments: [small, large] = [] } = await client.next("turn_started");
    for (const id of ids) expect((await ada.ask("DELETE", `/files/${id}?permanent=true`)).status).toBe(204);
    expect(small).toMatchObject({ mimeType: "image/png", data: pictures[0]?.toString("base64") });
    const shown = await gateway.request("GET", large?.url ?? "", { token: ADA });
    expect(hashOf(Buffer.from(await shown.arrayBuffer()))).toBe(hashOf(pictures[1] ?? ""));
  });

  test("a stored stream keeps its ID and time, is stored once, and can be read as a local file", async () => {
    const { uploads, store } = await openUploads(await newBucket());
    const given = { id: randomUUID(), createdAt: 1000 };
    const file = await store("first", given);
    expect(file).toEqual({
      id: given.id,
      name: "a.txt",
      mimeType: "text/plain",
      size: 5,
      hash: hashOf("first"),
      createdBy: "ada",
      createdAt: "1970-01-01T00:00:01.000Z",
    });
    expect(await store("second", given)).toEqual(file);
    expect(await uploads.withLocalFile(TENANT, file, (path) => readFile(path, "utf8"))).toBe("first");
    expect(await buffer(uploads.read(TENANT, file, { first: 1, last: 2 }))).toEqual(Buffer.from("ir"));
  });

  test("content stays until its last file is removed, which the sweep does when the time to restore it is over", async () => {
    const { uploads, clock, store, rowOf, stored, sweep } = await openUploads(await newBucket());
    const [one, two] = [await store("same"), await store("same")];
    await store("archive", { expiresAt: clock.now + LIMITS.deletedFileTime + 1 });
    await uploads.purge(TENANT, BY_GATEWAY, await rowOf(one));
    await uploads.delete(TENANT, BY_GATEWAY, await rowOf(two));
    clock.now += LIMITS.deletedFileTime;
    await sweep();
    expect([await stored("same"), await stored("archive"), (await uploads.usage(TENANT)).usedBytes]).toEqual(["same", "archive", 4]);
    clock.now++;
    await sweep();
    expect([await stored("same"), await stored("archive"), await uploads.rows(TENANT, ["TRUE"], 1)]).toEqual([null, null, []]);
  });

  test("content that a kill has left is removed after a day, but not that of files which the registry has lost", async () => {
    const { uploads, clock, store, stored, sweep } = await openUploads(await newBucket());
    await Promise.all([store("orphan"), store("forgot"), store("used")]);
    await uploads.objects.note(TENANT, hashOf("orphan"));
    await uploads.transact(
      TENANT,
      ["files", "objects"].map((table) => ({ sql: `DELETE FROM ${table} WHERE size = 6`, params: [] })),
    );
    clock.now += DAY - 60_000;
    await sweep();
    expect(await stored("orphan")).toBe("orphan");
    clock.now = Date.now() + DAY + 60_000;
    await sweep();
    expect([await stored("orphan"), await stored("forgot"), await stored("used")]).toEqual([null, "forgot", "used"]);
  });

  test("a file that is uploaded while the last copy of its content is swept keeps its content", async () => {
    const { uploads, clock, store, rowOf, stored, sweep, warnings } = await openUploads(await newBucket());
    const expire = async (content: string) => {
      await uploads.delete(TENANT, BY_GATEWAY, await rowOf(await store(content)));
      clock.now += LIMITS.deletedFileTime + 1;
    };
    // A whole sweep runs between storing the content and recording the file.
    await expire("between");
    await uploads.withLocalFile(TENANT, { hash: hashOf("between") }, (path) =>
      uploads.objects.add(TENANT, [{ hash: hashOf("between"), path }], sweep),
    );
    expect(await stored("between")).toBe("between");
    // The upload begins when the sweep has found the content unused, and is about to remove it.
    await expire("behind");
    const rows = uploads.rows.bind(uploads);
    let uploading: Promise<unknown> | undefined;
    uploads.rows = async (tenantId, condition, limit) => {
      const found = await rows(tenantId, condition, limit);
      if (condition.includes(hashOf("behind")) && uploading === undefined) {
        uploading = store("behind");
        // It has to wait for the removal. If it does not, it gets the time to finish.
        await Promise.race([uploading, new Promise((resolve) => setTimeout(resolve, 100))]);
      }
      return found;
    };
    await sweep();
    expect(await uploading).toMatchObject({ size: 6 });
    expect([await stored("behind"), warnings]).toEqual(["behind", []]);
  });

  test("removing a tenant removes its content, and not that of a tenant whose ID begins alike", async () => {
    const { uploads, store, stored } = await openUploads(await newBucket());
    await Promise.all([store("a"), store("b"), store("a", {}, "acme2")]);
    expect([await uploads.removeTenant(TENANT), await uploads.removeTenant(TENANT)]).toEqual([2, 0]);
    expect([await stored("a"), await stored("a", "acme2")]).toEqual([null, "a"]);
  });
}
