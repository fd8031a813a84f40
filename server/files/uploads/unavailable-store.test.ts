import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import type { Readiness } from "../../../generated/gateway/types.ts";
import type { BucketConfig } from "../../core/config/objects.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { ON_DISK } from "../../core/util/small-files.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { Objects } from "./objects/objects.ts";
import { S3Store } from "./objects/s3-store.ts";
import { ADA, hashOf, startFilesGateway } from "./testing/files-gateway.ts";

/** Returns a bucket at a server that treats each connection in a way. */
async function bucketAt(treat: (socket: Socket) => void): Promise<BucketConfig> {
  const server = createServer((socket) => treat(socket.on("error", () => undefined))).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    name: "files",
    prefix: "",
    endpoint,
    addressing: "path",
    region: "us-east-1",
    credentials: { accessKeyId: "test", secretAccessKey: "a-secret" },
  };
}

test("while the store is unreachable, uploads fail with 503 and take no quota, and sessions continue", async () => {
  const lines: string[] = [];
  const config = { bucket: await bucketAt((socket) => socket.destroy()) };
  const { gateway, ada } = await startFilesGateway({ config, logLevel: "warn", logTo: (line) => lines.push(line) });
  const failed = await ada.post("a");
  expect([failed.status, failed.body.code, failed.headers.get("retry-after")]).toEqual([503, "OBJECTS_UNAVAILABLE", "2"]);
  expect(failed.body.detail).not.toContain("127.0.0.1");
  expect([await ada.list(), (await ada.usage()).usedBytes]).toEqual([[], 0]);
  const client = await gateway.connect(ADA);
  const sessionId = await client.createSession();
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Hello" }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_complete" });
  const { status, checks } = (await (await gateway.request("GET", "/ready")).json()) as Readiness;
  expect([status, checks.find(({ name }) => name === "object store")]).toMatchObject(["ok", { status: "failed", required: false }]);
  expect(lines.join()).toContain("object store request failed");
  expect(lines.join()).not.toContain("a-secret");
});

test("a purge fails if the store confirms deletions and keeps the objects", async () => {
  const object = `<Key>acme/objects/${hashOf("a")}</Key><Size>1</Size><LastModified>2026-01-01T00:00:00Z</LastModified>`;
  const list = `<ListBucketResult><Contents>${object}</Contents></ListBucketResult>`;
  const bucket = await bucketAt((socket) => socket.once("data", () => socket.end(`HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n${list}`)));
  const store = new S3Store({ bucket, logger: testLog() });
  onTestFinished(() => store.close());
  await expect(store.removeTenant("acme")).rejects.toThrow("still lists deleted objects");
  const objects = new Objects(
    stub({
      layout: new Layout(await temporaryFolder()),
      bucket,
      files: { objectsIn: () => store, isOwner: async () => true, keys: ON_DISK },
      gateways: ALONE,
    }),
  );
  await expect(objects.removeAll("acme")).rejects.toThrow("still lists deleted objects");
});

test.each([
  ["never answers", ""],
  ["stops in the middle of an object", "HTTP/1.1 200 OK\r\ncontent-length: 10\r\n\r\nhalf"],
])("a store that %s counts as unavailable", async (_, answer) => {
  const bucket = await bucketAt((socket) => socket.once("data", () => socket.write(answer)));
  const store = new S3Store({ bucket, logger: testLog(), timeoutMs: 50 });
  onTestFinished(() => store.close());
  const read = async () => text((await store.open("acme", hashOf("a"))) as AsyncIterable<Uint8Array>);
  await expect(read()).rejects.toMatchObject({ code: "OBJECTS_UNAVAILABLE" });
});
