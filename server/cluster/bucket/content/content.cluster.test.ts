import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  CreateMultipartUploadCommand,
  ListMultipartUploadsCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { expect, onTestFinished, test, vi } from "vitest";
import type { FreedStorage, StorageUsage } from "../../../../generated/gateway/types.ts";
import { type BucketConfig, readObjects } from "../../../core/config/objects.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { DATA_BYTES, fillWorkspace } from "../../../features/disk-usage/testing/filled-workspace.ts";
import { entriesOf } from "../../../features/import-export/testing/archives.ts";
import { TransferClient } from "../../../features/import-export/testing/transfer-client.ts";
import { ADA, apiOf, filesWith, formWith, GIL, OPERATOR, whenPurged } from "../../../features/tenants/testing/test-tenants.ts";
import { Objects } from "../../../files/uploads/objects/objects.ts";
import { S3Store } from "../../../files/uploads/objects/s3-store.ts";
import { beginAppending, FilesUser, hashOf } from "../../../files/uploads/testing/files-gateway.ts";
import { sh } from "../../../sessions/restoring/testing/git-work.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { useBucketClusters } from "../../testing/seaweedfs-cluster.ts";
import { restoreContent, storeContent } from "./move-content.ts";

const startCluster = useBucketClusters();
const SKILL = "---\nname: review\ndescription: Reviews\n---\n";

async function open() {
  const cluster = await startCluster();
  const config = readObjects(cluster.env, []).bucket as BucketConfig;
  const { name: Bucket, prefix, region, endpoint, credentials } = config;
  const s3 = new S3Client({ region, endpoint: endpoint ?? "", forcePathStyle: true, ...(credentials && { credentials }) });
  onTestFinished(() => s3.destroy());
  const start = async (GATEWAY_ROLE: string, disk: { dataDir?: string } = {}) => {
    const gateway = await cluster.start({ withTokens: true, config: { operators: ["olga"] }, env: { GATEWAY_ROLE }, ...disk });
    return { ...gateway, files: new FilesUser(gateway.url), ada: new TransferClient(gateway) };
  };
  /** Lists objects and unfinished writes. */
  const keysIn = async (folder: string) => {
    const place = { Bucket, Prefix: `${prefix}${folder}/` };
    const [{ Contents = [] }, { Uploads = [] }] = [
      await s3.send(new ListObjectsV2Command(place)),
      await s3.send(new ListMultipartUploadsCommand(place)),
    ];
    return [...Contents, ...Uploads].map(({ Key }) => Key);
  };
  const addForeign = async (key: string) => {
    await s3.send(new PutObjectCommand({ Bucket, Key: prefix + key, Body: "x" }));
    await s3.send(new CreateMultipartUploadCommand({ Bucket, Key: `${prefix}${key}.large` }));
  };
  return { cluster, start, keysIn, addForeign, bucket: new S3Store({ bucket: config, logger: testLog() }, s3) };
}

test("uploads and skills outlast their front, an outage, and a way through a folder", async () => {
  const { cluster, start, keysIn, bucket } = await open();
  const [a, b] = await Promise.all([start("front"), start("front")]);
  const skill = await a.ada.call<{ id: string; hash: string }>("POST", "skills", formWith("SKILL.md", SKILL));
  const rest = randomBytes(9 * 1024 * 1024);
  const { id } = (await a.files.begin(9 + rest.length)).body;
  await a.files.append(id, 0, "one");
  const hanging = await beginAppending(b.files, id, 3, "two");
  expect([(await a.files.append(id, 6, "six")).status, await hanging.status]).toEqual([204, 409]);
  hanging.sending.destroy();
  await a.close();
  vi.spyOn(S3Client.prototype, "send").mockRejectedValue(new Error("away"));
  expect([(await b.files.append(id, 9, "x")).body.code, await b.ada.refusal("GET", `skills/${skill.id}`)]).toEqual([
    "OBJECTS_UNAVAILABLE",
    "OBJECTS_UNAVAILABLE",
  ]);
  vi.restoreAllMocks();
  expect([(await b.files.append(id, 9, Buffer.alloc(rest.length + 1))).status, await b.files.offset(id)]).toEqual([413, 9]);

  const places = { query: b.cluster.database.query, bucket, layout: new Layout(await temporaryFolder()) };
  await restoreContent(places, "acme");
  await bucket.removeTenant("acme");
  expect([(await b.files.append(id, 9, rest)).status, await b.files.offset(id)]).toEqual([409, 0]);
  await storeContent(places, "acme");
  expect((await b.files.append(id, 9, rest)).status).toBe(204);
  expect(hashOf((await b.files.content(id)).bytes)).toBe(hashOf(Buffer.concat([Buffer.from("onetwosix"), rest])));
  expect((await b.files.content((await b.files.begin(0)).body.id)).status).toBe(200);
  expect(await b.ada.call("GET", `skills/${skill.id}`)).toMatchObject({ text: SKILL });
  await b.ada.call("DELETE", `skills/${skill.id}`);
  for (const folder of ["uploads", "skills", "skill-marks"]) expect(await keysIn(`acme/${folder}`)).toEqual([]);
  expect(await cluster.query("SELECT FROM upload_pieces")).toEqual([]);
  await (await start("front", { dataDir: a.dataDir })).app.opened;
  expect(existsSync(a.cluster.storage.layout.skill("acme", skill.hash))).toBe(false);
});

test("a front searches, measures, exports and purges the files of a worker; an import outlasts its disk", async () => {
  const { start, keysIn, addForeign } = await open();
  const [front, worker] = [await start("front"), await start("worker")];
  const [{ ada }, gil, operator] = [front, new TransferClient(front, GIL), apiOf(front.url, OPERATOR)];
  await operator("POST", "tenants", { id: "acme", name: "Acme" });
  await ada.call("POST", `skills/${(await ada.call("POST", "skills", formWith("SKILL.md", SKILL))).id}/enable`, {});
  const client = await front.connect(ADA);
  const sessionId = await client.createSession();
  const workspace = worker.workspaceOf(sessionId);
  await fillWorkspace(workspace);
  await client.join(sessionId);
  const attachments = [{ name: "a.txt", mimeType: "text/plain", data: Buffer.from("pumpernickel ".repeat(9000)).toString("base64") }];
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Read", attachments }, "ack");
  await client.turnEnd(turnId);
  expect(readFileSync(join(workspace, ".agents/skills/review/SKILL.md"), "utf8")).toBe(SKILL);
  await expect.poll(async () => JSON.stringify(await ada.call("GET", "search?q=pumpernickel"))).toContain(sessionId);
  writeFileSync(join(workspace, "late.txt"), "late");
  sh(workspace, "git branch other $(git -c user.name=A -c user.email=a@example.com commit-tree -m Other HEAD^{tree})");
  const live = await ada.export({ what: "session", sessionId });

  const usage = () => ada.call<StorageUsage>("GET", "storage");
  await expect.poll(usage).toMatchObject({ measuring: false, sessions: [{ id: sessionId, state: "full" }] });
  expect((await ada.call<FreedStorage>("POST", "storage/free", { sessionId })).freedBytes).toBeGreaterThan(DATA_BYTES / 2);
  await worker.close();
  await expect.poll(usage).toMatchObject({ measuring: false, bytes: { workspaces: 0 } });
  expect((await usage()).bytes.history).toBeGreaterThan(DATA_BYTES);
  expect(await (await ada.fetch("GET", `sessions/${sessionId}/export?format=jsonl`)).text()).toContain(attachments[0]?.data);
  const stored = await ada.export({ what: "session", sessionId });
  expect([live.problems, stored.problems]).toEqual([[], []]);
  for (const { archive } of [live, stored]) {
    expect(String((await entriesOf(archive))[`sessions/${sessionId}/session.json`])).toContain("refs/heads/other");
  }

  await addForeign("acme/other/a");
  await addForeign("acme-2/a");
  await operator("POST", "tenants/acme/purge", { name: "Acme" });
  await whenPurged(operator, "acme");
  expect([await keysIn("acme"), (await keysIn("acme-2")).length]).toEqual([[], 2]);
  const importing = gil.import(stored.archive);
  const returned = await start("worker", { dataDir: worker.dataDir });
  const imports = [await importing, await gil.import(live.archive, { copyExisting: true })];
  await expect.poll(() => [front, returned].flatMap(({ dataDir }) => filesWith(dataDir, "acme"))).toEqual([]);
  await returned.close();
  await start("worker");
  for (const { report, problems } of imports) {
    const read = async (path: string) => (await gil.fetch("GET", `sessions/${report?.sessionIds[0]}/files/raw?path=${path}`)).bytes();
    expect([problems, (await read("late.txt")).length, (await read("data")).length]).toEqual([[], 4, DATA_BYTES]);
  }
});

test("the sweep completes a deletion that an outage has prevented, and spares uploads that the database does not know", async () => {
  const { cluster, start, keysIn, addForeign } = await open();
  const first = await start("front");
  await first.app.opened;
  const id = await first.files.upload("deleted");
  await addForeign(`acme/objects/${hashOf("newer").slice(0, 2)}/${hashOf("newer")}`);
  vi.spyOn(S3Client.prototype, "send").mockRejectedValue(new Error("away"));
  await first.files.ask("DELETE", `/files/${id}?permanent=true`);
  vi.restoreAllMocks();
  const stored = async () => {
    const keys = await keysIn("acme/objects");
    return ["deleted", "newer"].filter((text) => keys.some((key) => key?.endsWith(hashOf(text))));
  };
  expect(await stored()).toEqual(["deleted", "newer"]);
  await first.close();
  await cluster.query("DELETE FROM facts WHERE name = 'sweptAt'");
  const sweep = vi.spyOn(Objects.prototype, "sweep");
  onTestFinished(() => sweep.mockRestore());
  await cluster.start({ now: () => Date.now() + 2 * 24 * 60 * 60 * 1000 });
  await expect.poll(() => sweep.mock.settledResults[0]?.type).toBe("fulfilled");
  expect(await stored()).toEqual(["newer"]);
});
