import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, type RestRequest, rest } from "../testing/rest.ts";

let folder: string;
let node: NodeProcess;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "concordance-"));
  node = await NodeProcess.start({ dataDir: join(folder, "n1"), args: ["--bootstrap", "--log-level", "warn"] });
});

afterAll(async () => {
  await node.kill();
  await rm(folder, { recursive: true, force: true });
});

const send = (method: string, key: string, given: RestRequest = {}, query = "") =>
  rest(node.address, method, `${kv("conditions", key)}${query}`, given);
const put = (key: string, value: unknown, headers: Record<string, string> = {}, query = "") =>
  send("PUT", key, { body: { value }, headers }, query);
const storedValue = async (key: string) => ((await send("GET", key)).body as { value?: unknown }).value;

test("of many writes that are based on one version, one is made", async () => {
  const { headers } = await put("raced", 0);
  const writes = await Promise.all(Array.from({ length: 20 }, (_, at) => put("raced", at + 1, { "if-match": headers.etag ?? "" })));
  expect(writes.map(({ status }) => status).sort()).toEqual([200, ...Array<number>(19).fill(412)]);
  expect(await storedValue("raced")).toBe(writes.findIndex(({ status }) => status === 200) + 1);
});

test("writes that only require the entry to exist are all made", async () => {
  await put("shared", 0);
  const writes = await Promise.all(Array.from({ length: 20 }, (_, at) => put("shared", at, { "if-match": "*" })));
  expect(writes.map(({ status }) => status)).toEqual(Array<number>(20).fill(200));
  expect((await send("GET", "shared")).headers.etag).toBe('"21"');
});

test("an entry that was deleted or has expired does not exist", async () => {
  for (const key of ["deleted", "expired"]) {
    await send("PUT", key, { body: { value: 1, ...(key === "expired" ? { expiresAt: 1 } : {}) } });
    if (key === "deleted") await send("DELETE", key);
    for (const listed of ["*", '"1"', '"2"']) {
      expect(await put(key, 2, { "if-match": listed })).toMatchObject({ status: 412, body: { error: { currentVersion: 0 } } });
      expect(await send("DELETE", key, { headers: { "if-match": listed } })).toMatchObject({ status: 412 });
    }
    expect(await send("GET", key, { headers: { "if-match": '"1"', "if-none-match": "*" } })).toMatchObject({ status: 404 });
    expect(await put(key, 2, { "if-none-match": "*" })).toMatchObject({ status: 200, body: { version: 3 } });
  }
});

test("several header lines are one list", async () => {
  await put("lines", 1);
  const lines = (...tags: string[]) => ({ "if-match": tags }) as unknown as Record<string, string>;
  expect(await put("lines", 2, lines('"7"', '"1"'))).toMatchObject({ status: 200 });
  expect(await put("lines", 3, lines('"7"', '"1"'))).toMatchObject({ status: 412 });
  expect(await put("lines", 3, lines("*", '"2"'))).toMatchObject({ status: 400 });
});

test.each(["2", 'w/"2"', '"2', '"1" "2"', '*, "2"', "**", '"a b"'])("the condition %j is rejected", async (listed) => {
  await put("malformed", 1);
  for (const name of ["if-match", "if-none-match"]) {
    for (const method of ["PUT", "DELETE", "GET"]) {
      expect(
        await send(method, "malformed", { headers: { [name]: listed }, ...(method === "PUT" ? { body: { value: 2 } } : {}) }),
      ).toMatchObject({
        status: 400,
        body: { error: { code: "INVALID_REQUEST", details: [{ path: `/headers/${name}` }] } },
      });
    }
  }
  expect(await storedValue("malformed")).toBe(1);
});

test("an empty list includes no entry", async () => {
  await put("unlisted", 1);
  for (const listed of ["", " , "]) {
    expect(await put("unlisted", 2, { "if-match": listed })).toMatchObject({ status: 412 });
    expect(await send("GET", "unlisted", { headers: { "if-none-match": listed } })).toMatchObject({ status: 200, body: { value: 1 } });
  }
});

test("cas in the query is the same condition as in the body, and must not contradict it", async () => {
  await put("cas", 1);
  expect(await put("cas", 2, {}, "?cas=0")).toMatchObject({ status: 409, body: { error: { code: "CAS_CONFLICT", currentVersion: 1 } } });
  expect(await put("cas", 2, {}, "?cas=1")).toMatchObject({ status: 200, body: { version: 2 } });
  expect(await send("PUT", "cas", { body: { value: 3, cas: 2 } }, "?cas=2")).toMatchObject({ status: 200, body: { version: 3 } });
  expect(await send("PUT", "cas", { body: { value: 4, cas: 3 } }, "?cas=2")).toMatchObject({
    status: 400,
    body: { error: { code: "INVALID_REQUEST", details: [{ path: "/query/cas" }] } },
  });
  expect(await put("cas", 4, { "if-match": '"3"' }, "?cas=2")).toMatchObject({ status: 409 });
  expect(await put("cas", 4, { "if-match": '"2"' }, "?cas=3")).toMatchObject({ status: 412 });
  expect(await send("GET", "cas", {}, "?cas=2")).toMatchObject({ status: 409, body: { error: { currentVersion: 3 } } });
  expect(await send("GET", "cas", {}, "?cas=3")).toMatchObject({ status: 200 });
  expect(await storedValue("cas")).toBe(3);
});

test("a client that has the current version receives only its tag", async () => {
  const { etag = "" } = (await put("known", "x")).headers;
  for (const method of ["GET", "HEAD"]) {
    const { status, headers, text } = await send(method, "known", { headers: { "if-none-match": `"0", W/${etag}` } });
    expect([status, headers.etag, headers["content-type"], headers["content-length"], text]).toEqual([304, etag, undefined, undefined, ""]);
  }
  expect(await send("GET", "known", { headers: { "if-none-match": '"0"' } })).toMatchObject({ status: 200, body: { value: "x" } });
  expect(await send("GET", "known", { headers: { "if-match": '"0"', "if-none-match": etag } })).toMatchObject({ status: 412 });
});

test("a batch has no ETag", async () => {
  const operations = [{ op: "set", namespace: "conditions", key: "batch", value: 1 }];
  const send = (headers: Record<string, string>) => rest(node.address, "POST", "/api/v1/batch", { body: { operations }, headers });
  expect(await send({ "if-match": "*" })).toMatchObject({ status: 412, body: { error: { code: "PRECONDITION_FAILED" } } });
  expect(await storedValue("batch")).toBeUndefined();
  expect(await send({ "if-none-match": "*" })).toMatchObject({ status: 200 });
});
