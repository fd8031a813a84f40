import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import type { Readiness } from "../../../generated/gateway/types.ts";
import { type BucketConfig, readObjects } from "../../core/config/objects.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { Layout } from "../../core/storage/layout.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { S3Store } from "./objects/s3-store.ts";
import { hashOf, startFilesGateway } from "./testing/files-gateway.ts";
import { testKills } from "./testing/kill-suite.ts";
import { HOST, newBucketUrl, startS3Server } from "./testing/s3-server.ts";
import { openUploads, testStore } from "./testing/store-suite.ts";

let port = 0;
let stop = () => {};

beforeAll(async () => {
  ({ port, stop } = await startS3Server());
});
afterAll(() => stop());

function newUrl(at = port): Promise<string> {
  return newBucketUrl(port, at);
}

async function newBucket(at = port): Promise<BucketConfig> {
  return readObjects({ OBJECTS_URL: await newUrl(at) }, []).bucket as BucketConfig;
}

/** Returns the keys in a list of a bucket. */
async function keysIn({ name }: BucketConfig, query = ""): Promise<string[]> {
  const xml = await (await fetch(`http://${HOST}:${port}/${name}${query}`)).text();
  return [...xml.matchAll(/<Key>(.*?)<\/Key>/g)].map(([, key = ""]) => key);
}

/** Starts a relay to the store, which the test can cut. */
async function startRelay() {
  const sockets = new Set<Socket>();
  let isCut = false;
  const server = createServer((client) => {
    if (isCut) return void client.destroy();
    const store = connect(port, HOST);
    for (const socket of [client, store]) sockets.add(socket.on("error", () => undefined));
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
  return { port: (server.address() as AddressInfo).port, cut };
}

testStore(() => newBucket());
testKills(async () => ({ OBJECTS_URL: await newUrl() }), { resumable: 3 });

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
  expect(await keysIn(bucket)).toEqual([`my files/acme/objects/${hash.slice(0, 2)}/${hash}`]);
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
  await fetch(`http://${HOST}:${port}/${bucket.name}/my files/acme/objects/00/${"0".repeat(64)}?uploads`, { method: "POST" });
  await sweep();
  expect(await keysIn(bucket, "?uploads")).toHaveLength(1);
  clock.now += 25 * 60 * 60 * 1000;
  await sweep();
  expect(await keysIn(bucket, "?uploads")).toEqual([]);
});

test("a reader may pause for longer than the store may", async () => {
  const bucket = await newBucket();
  const path = join(await temporaryFolder(), "content");
  const content = randomBytes(8 * 1024 * 1024);
  await writeFile(path, content);
  const [patient, impatient] = [20_000, 1500].map((patienceMs) => new S3Store({ bucket, log: testLog(), patienceMs })) as [
    S3Store,
    S3Store,
  ];
  for (const store of [patient, impatient]) onTestFinished(() => store.close());
  await patient.put("acme", hashOf(content), path);
  const pieces: Uint8Array[] = [];
  for await (const piece of (await impatient.open("acme", hashOf(content))) ?? []) if (pieces.push(piece) === 1) await delay(1700);
  expect(hashOf(Buffer.concat(pieces))).toBe(hashOf(content));
});
