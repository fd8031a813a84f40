import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { namesIn } from "../../core/util/files.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import { BYTES_TYPE, beginAppending, FilesUser, hashOf, metadata, startFilesGateway } from "./testing/files-gateway.ts";
import { readMetadata } from "./tus-protocol.ts";

test("bytes of a lost connection stay, and a new request takes over from one that hangs", async () => {
  const { ada } = await startFilesGateway();
  const { id } = (await ada.begin(9, metadata({ filename: "../a.txt" }))).body;
  (await beginAppending(ada, id, 0, "one")).sending.destroy();
  const hanging = await beginAppending(ada, id, 3, "two");
  expect(await ada.list()).toEqual([]);
  expect((await ada.append(id, 6, "end")).headers.get("upload-offset")).toBe("9");
  expect(await hanging.status).toBe(409);
  hanging.sending.destroy();
  expect(await ada.list()).toMatchObject([{ id, name: "a.txt", mimeType: "text/plain", hash: hashOf("onetwoend") }]);
  // A client that has missed the last response finds the upload complete.
  const { status, headers } = await ada.ask("HEAD", `/uploads/${id}`);
  const named = ["upload-offset", "upload-length", "tus-resumable", "cache-control", "upload-metadata"].map((name) => headers.get(name));
  expect([status, ...named]).toEqual([200, "9", "9", "1.0.0", "no-store", "filename Li4vYS50eHQ="]);
  expect([(await ada.append(id, 9, "")).status, (await ada.append(id, 9, "x")).status]).toEqual([204, 413]);
  expect((await ada.ask("DELETE", `/uploads/${id}`)).status).toBe(204);
  expect((await ada.content(id)).bytes.toString()).toBe("onetwoend");
});

test("a request that is wrong changes nothing, and only the user who began an upload can see it", async () => {
  const { gateway, ada, member } = await startFilesGateway();
  const { id } = (await ada.begin(6)).body;
  await ada.append(id, 0, "abc");
  const patch = (headers: Record<string, string>) => ada.ask("PATCH", `/uploads/${id}`, Buffer.from("def"), headers);
  const answers = [
    await ada.append(id, 2, "cdef"),
    await ada.append(id, 4, "ef"),
    await ada.append(id, 3, "defg"),
    await patch({ "upload-offset": "3", "content-type": "application/json" }),
    await patch({ "upload-offset": "3" }),
    await patch({ ...BYTES_TYPE }),
    await patch({ ...BYTES_TYPE, "upload-offset": "-1" }),
    await patch({ ...BYTES_TYPE, "upload-offset": "3", "tus-resumable": "0.2.2" }),
  ];
  expect(answers.map(({ status }) => status)).toEqual([409, 409, 413, 415, 415, 400, 400, 412]);
  const late = await beginAppending(ada, id, 3, "d");
  late.sending.end("efg");
  expect(await late.status).toBe(413);
  for (const other of [await member("max", "member"), new FilesUser(gateway.url, "other~ada")]) {
    const tried = [await other.ask("GET", `/uploads/${id}`), await other.append(id, 3, "xyz"), await other.ask("DELETE", `/uploads/${id}`)];
    expect(tried.map(({ status }) => status)).toEqual([404, 404, 404]);
    expect((await other.ask("GET", "/uploads")).body).toEqual({ items: [], nextCursor: null });
  }
  expect((await ada.ask("GET", "/uploads")).body).toMatchObject({ items: [{ id, offset: 3, size: 6 }] });
  await ada.ask("POST", `/uploads/${id}`, Buffer.from("def"), { ...BYTES_TYPE, "upload-offset": "3", "x-http-method-override": "PATCH" });
  expect(await ada.list()).toMatchObject([{ hash: hashOf("abcdef") }]);
});

test("an upload may have the maximum size or none, and is begun once for each key", async () => {
  const { gateway, ada } = await startFilesGateway();
  const forImport = metadata({ purpose: "import" });
  const codeOf = async (size: number, headers = {}) => (await ada.begin(size, headers)).body.code;
  expect([await codeOf(LIMITS.uploadBytes), await codeOf(LIMITS.uploadBytes + 1)]).toEqual([undefined, "FILE_TOO_LARGE"]);
  expect(await codeOf(LIMITS.importUploadBytes, forImport)).toBe("QUOTA_EXCEEDED");
  expect(await codeOf(LIMITS.importUploadBytes + 1, forImport)).toBe("FILE_TOO_LARGE");
  const key = { "idempotency-key": "once" };
  const { id } = (await ada.begin(0, key)).body;
  expect([(await ada.begin(0, key)).body.id, await codeOf(1, key)]).toEqual([id, "CONFLICT"]);
  expect(await ada.list()).toMatchObject([{ id, name: "file", size: 0 }]);
  const { headers } = await gateway.request("OPTIONS", "/api/v1/uploads");
  expect([headers.get("tus-version"), headers.get("tus-max-size")]).toEqual(["1.0.0", String(2 ** 30)]);
});

test("the archive of an import is its uploader's alone, and expires", async () => {
  const { ada, member, clock } = await startFilesGateway();
  const { id } = (await ada.begin(1, metadata({ purpose: "import" }))).body;
  await ada.append(id, 0, "a");
  const max = await member("max", "member");
  const session = await max.ask<{ id: string }>("POST", "/sessions", { agentType: "echo" });
  const turn = await max.ask("POST", `/sessions/${session.body.id}/turns`, { text: "Read it", attachments: [{ fileId: id }] });
  expect([await max.list(), (await max.content(id)).status, turn.status, (await ada.content(id)).status]).toEqual([[], 404, 404, 200]);
  clock.now += LIMITS.unusedUploadTime - 1;
  expect((await ada.content(id)).status).toBe(200);
  clock.now++;
  expect([(await ada.content(id)).status, (await ada.usage()).usedBytes]).toEqual([404, 0]);
});

test("a key without session:read gets no private file of its user, also not by a link that it has signed before", async () => {
  const { gateway, ada } = await startFilesGateway();
  const { id } = (await ada.begin(1, metadata({ purpose: "import" }))).body;
  await ada.append(id, 0, "a");
  const key = (await ada.ask<{ id: string; key: string }>("POST", "/api-keys", { name: "CI", permissions: ["file:read", "session:read"] }))
    .body;
  const program = new FilesUser(gateway.url, key.key);
  const { url } = await program.sign(id);
  const reached = async () => [
    (await program.list()).length,
    (await program.content(id)).status,
    (await fetch(url, { method: "HEAD" })).status,
  ];
  expect(await reached()).toEqual([1, 200, 200]);
  await ada.ask("PATCH", `/api-keys/${key.id}`, { permissions: ["file:read"] });
  expect(await reached()).toEqual([0, 404, 404]);
});

test("a manager frees the quota that others have taken, without reading their files, and an empty request renews nothing", async () => {
  const { ada, member, clock } = await startFilesGateway();
  const max = await member("max", "member");
  const [archive, idle] = [(await max.begin(1, metadata({ purpose: "import" }))).body, (await max.begin(100)).body];
  await max.append(archive.id, 0, "a");
  clock.now += 60_000;
  await max.append(idle.id, 0, "");
  expect((await max.ask("GET", "/uploads?all=true")).status).toBe(403);
  expect((await ada.ask("GET", "/uploads?all=true")).body).toEqual({ items: [{ ...idle, createdBy: "max" }], nextCursor: null });
  expect([(await ada.append(idle.id, 0, "x")).status, (await ada.content(archive.id)).status]).toEqual([404, 404]);
  expect(await ada.list()).toMatchObject([{ id: archive.id }]);
  await ada.ask("DELETE", `/uploads/${idle.id}`);
  await ada.ask("DELETE", `/files/${archive.id}?permanent=true`);
  expect((await ada.usage()).usedBytes).toBe(0);
});

test("an upload survives a restart, and is discarded with its reservation a day after its last data", async () => {
  const first = await startFilesGateway();
  const { clock, gateway } = first;
  const [left, continued] = [(await first.ada.begin(100)).body.id, (await first.ada.begin(4)).body.id];
  await first.ada.append(left, 0, "a");
  clock.now++;
  await first.ada.append(continued, 0, "ab");
  await gateway.close();
  clock.now += LIMITS.resumableUploadTime - 1;
  const { ada } = await startFilesGateway({ dataDir: gateway.dataDir }, clock);
  expect([(await ada.append(left, 1, "b")).status, (await ada.usage()).reservedBytes]).toEqual([404, 4]);
  await until("its bytes are removed", async () => (await namesIn(new Layout(gateway.dataDir).uploads("acme"))).join() === continued);
  await ada.append(continued, 2, "c");
  await ada.append(continued, 3, "d");
  expect(await ada.list()).toMatchObject([{ hash: hashOf("abcd") }]);
});

test.each([
  ["", { name: "file", mimeType: null, purpose: "prompt" }],
  ["name w6QudHh0, type dGV4dC9jc3Y=,is_confidential,", { name: "ä.txt", mimeType: "text/csv" }],
  ["filename w6QudHh0,keep dHJ1ZQ==", { name: "ä.txt", purpose: "keep" }],
  ["filename 5C50eHQ=", null],
  ["filename ,__proto__ YQ==", { name: "file" }],
  ["filename a.txt", null],
  ["filename YQ== YQ==", null],
  ["filename YQ==,filename Yg==", null],
  ["keep eWVz", null],
  ["purpose YQ==", null],
  [`fingerprint ${btoa("a".repeat(255))}`, { fingerprint: "a".repeat(255) }],
  [`fingerprint ${btoa("a".repeat(256))}`, null],
])("the metadata %# is read or rejected", (header, expected) => {
  if (expected === null) expect(() => readMetadata(header)).toThrow("Upload-Metadata must");
  else expect(readMetadata(header)).toMatchObject(expected);
});
