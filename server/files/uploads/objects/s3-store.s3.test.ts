import { randomBytes } from "node:crypto";
import dns from "node:dns";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import type { Readiness } from "../../../../generated/gateway/types.ts";
import { checkBucket } from "../../../app/commands/doctor/check-bucket.ts";
import { type BucketConfig, readObjects } from "../../../core/config/objects.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { until } from "../../../test/fixtures/concordance-process.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { hashOf, startFilesGateway } from "../testing/files-gateway.ts";
import { testKills } from "../testing/kill-suite.ts";
import { DOMAIN, HOST, type S3Server, startS3Server } from "../testing/s3-server.ts";
import { openUploads, testStore } from "../testing/store-suite.ts";
import { S3Store } from "./s3-store.ts";

let s3: S3Server;

beforeAll(async () => {
  s3 = await startS3Server();
  return s3.stop;
});

function bucketOf(url: string): BucketConfig {
  return readObjects({ OBJECTS_URL: url }, []).bucket as BucketConfig;
}

async function newBucket(port?: number): Promise<BucketConfig> {
  return bucketOf(await s3.newBucketUrl(port));
}

async function keysIn({ name, prefix }: BucketConfig): Promise<unknown[]> {
  return (await s3.client.listObjectsV2({ Bucket: name, Prefix: `${prefix}acme/` })).Contents?.map(({ Key }) => Key) ?? [];
}

async function unfinishedIn({ name }: BucketConfig): Promise<unknown[]> {
  return (await s3.client.listMultipartUploads({ Bucket: name })).Uploads ?? [];
}

/** Starts a relay to the store, which the test can cut. */
async function startRelay() {
  const sockets = new Set<Socket>();
  const sent: Buffer[] = [];
  let isCut = false;
  const server = createServer((client) => {
    if (isCut) return void client.destroy();
    const store = connect(s3.port, HOST);
    for (const socket of [client, store]) sockets.add(socket.on("error", () => undefined));
    client.on("data", (piece: Buffer) => sent.push(piece));
    client.pipe(store).pipe(client);
  }).listen(0, HOST);
  await once(server, "listening");
  const cut = (value = true) => {
    isCut = value;
    for (const socket of sockets) socket.destroy();
  };
  onTestFinished(() => {
    server.close();
    cut();
  });
  return { port: (server.address() as AddressInfo).port, cut, sent: () => Buffer.concat(sent).toString("latin1") };
}

testStore(() => newBucket());
testKills(async () => ({ OBJECTS_URL: await s3.newBucketUrl() }), { resumable: 3 });

test("files from before the bucket stay readable while it is unreachable, and move into it under their paths", async () => {
  const before = await startFilesGateway();
  const { dataDir } = before.gateway;
  const id = await before.ada.upload("old");
  await before.gateway.close();
  const relay = await startRelay();
  const bucket = await newBucket(relay.port);
  relay.cut();
  const cutOff = await startFilesGateway({ dataDir, config: { bucket } });
  expect((await cutOff.ada.content(id)).bytes.toString()).toBe("old");
  await cutOff.gateway.close();
  relay.cut(false);
  const { ada } = await startFilesGateway({ dataDir, config: { bucket } });
  const hash = hashOf("old");
  await until("the object has left the disk", () => !existsSync(new Layout(dataDir).object("acme", hash)));
  expect(await keysIn(bucket)).toEqual([`my filés+/acme/objects/${hash.slice(0, 2)}/${hash}`]);
  expect((await ada.content(id)).bytes.toString()).toBe("old");
});

test("an upload that the store has missed is finished by its last byte, and downloads work again", async () => {
  const relay = await startRelay();
  const { ada } = await startFilesGateway({ config: { bucket: await newBucket(relay.port) } });
  const earlier = await ada.upload("earlier");
  const { id } = (await ada.begin(5)).body;
  relay.cut();
  const failed = await ada.content(earlier);
  expect([failed.status, failed.body.code, failed.headers.get("content-disposition")]).toEqual([503, "OBJECTS_UNAVAILABLE", null]);
  expect((await ada.append(id, 0, "hello")).status).toBe(503);
  expect(await ada.offset(id)).toBe(4);
  relay.cut(false);
  expect((await ada.append(id, 4, "o")).headers.get("upload-offset")).toBe("5");
  expect([(await ada.content(id)).bytes.toString(), (await ada.content(earlier)).bytes.toString()]).toEqual(["hello", "earlier"]);
});

test("a bucket that does not exist is reported by /ready, and one that exists is not", async () => {
  const bucket = await newBucket();
  for (const [name, status] of [
    [bucket.name, "ok"],
    ["missing", "failed"],
  ] as const) {
    const { gateway } = await startFilesGateway({ withTokens: false, config: { bucket: { ...bucket, name } } });
    const statusOf = async () => {
      const { checks } = (await (await gateway.request("GET", "/ready")).json()) as Readiness;
      return checks.find((check) => check.name === "object store")?.status;
    };
    await expect.poll(statusOf).toBe(status);
  }
});

test("parts that a kill has left in the bucket are removed after a day", async () => {
  const bucket = await newBucket();
  const { clock, sweep } = await openUploads(bucket);
  const place = { Bucket: bucket.name, Key: `${bucket.prefix}acme/objects/00/${"0".repeat(64)}` };
  const { UploadId } = await s3.client.createMultipartUpload(place);
  await s3.client.uploadPart({ ...place, UploadId, PartNumber: 1, Body: "part" });
  await sweep();
  expect(await unfinishedIn(bucket)).toHaveLength(1);
  // Exactly a day, so that an upload without a time would stay.
  clock.now = Date.now() + 24 * 60 * 60 * 1000;
  await sweep();
  expect(await unfinishedIn(bucket)).toEqual([]);
});

test("a reader may pause for longer than the store may", async () => {
  const bucket = await newBucket();
  const path = join(await temporaryFolder(), "content");
  const content = randomBytes(8 * 1024 * 1024);
  await writeFile(path, content);
  const [patient, impatient] = [20_000, 1500].map((timeoutMs) => new S3Store({ bucket, logger: testLog(), timeoutMs })) as [
    S3Store,
    S3Store,
  ];
  for (const store of [patient, impatient]) onTestFinished(() => store.close());
  await patient.put("acme", hashOf(content), path);
  const pieces: Uint8Array[] = [];
  for await (const piece of (await impatient.open("acme", hashOf(content))) ?? []) if (pieces.push(piece) === 1) await delay(1700);
  expect(hashOf(Buffer.concat(pieces))).toBe(hashOf(content));
});

test.each([
  ["the path by default", ""],
  ["the host name", "&addressing=virtual"],
])("requests have the bucket in %s, and no checksums that compatible services reject", async (_, option) => {
  // Not every system resolves names below localhost.
  const { lookup } = dns;
  const resolver = vi.spyOn(dns, "lookup").mockImplementation((_host, ...rest) => lookup(HOST, ...rest));
  onTestFinished(() => resolver.mockRestore());
  const relay = await startRelay();
  const bucket = bucketOf((await s3.newBucketUrl(relay.port)).replace(HOST, DOMAIN) + option);
  const { store, stored } = await openUploads(bucket);
  for (const content of ["one part", "two parts".repeat(2_000_000)]) {
    await store(content);
    expect((await stored(content)) === content).toBe(true);
  }
  expect(await keysIn(bucket)).toHaveLength(2);
  expect(await checkBucket(bucket)).toMatchObject({ status: "ok" });
  expect(new Set(relay.sent().match(/(?<=\r\nhost: )[^:]+/gi))).toEqual(new Set([option === "" ? DOMAIN : `${bucket.name}.${DOMAIN}`]));
  expect(relay.sent().match(/x-amz-(sdk-)?checksum|x-amz-trailer|aws-chunked/gi)).toBeNull();
});

test("doctor names the remedy for a wrong secret and for a missing bucket", async () => {
  const bucket = await newBucket();
  expect(await checkBucket({ ...bucket, credentials: { accessKeyId: "test", secretAccessKey: "wrong" } })).toMatchObject({
    message: expect.stringContaining("SignatureDoesNotMatch"),
    remedy: expect.stringContaining("Correct the key and the secret"),
  });
  expect((await checkBucket({ ...bucket, name: "missing" })).remedy).toContain("Create the bucket");
});
