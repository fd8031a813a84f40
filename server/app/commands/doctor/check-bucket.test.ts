import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { type BucketConfig, readObjects } from "../../../core/config/objects.ts";
import { checkBucket, impatientStore, remedyFor } from "./check-bucket.ts";

test.each([
  [
    "SecondLevelDomainForbidden: Please use virtual hosted style to access.",
    "s3.example",
    "path",
    /^The service needs.*addressing=virtual/,
  ],
  ["AccessDenied: Virtual host domain is required", "s3.example", "path", /^The service needs.*addressing=virtual/],
  ["NoSuchKey: No such key", "files.s3.example", "path", /^Remove "files\."/],
  ["ENOTFOUND: getaddrinfo", "s3.example", "virtual", /files\.s3\.example, use addressing=path/],
  ["Unknown: UnknownError", "s3.example", "path", /^Check the endpoint.*addressing=virtual/],
] as const)("%s has a remedy", (cause, host, addressing, remedy) => {
  expect(remedyFor(cause, { name: "files", endpoint: `https://${host}`, addressing })).toMatch(remedy);
});

/** Starts a bucket that answers the deletion of a missing object as Google Cloud Storage does, and denies or ignores one method. */
async function startBucket({ denied = "", ignored = "" } = {}) {
  const objects = new Map<string, string>();
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://bucket");
    const body = await text(request);
    const fail = (status: number, code: string) => response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
    if (searchParams.has("list-type")) return response.end("<ListBucketResult></ListBucketResult>");
    if (request.method === denied) return fail(403, "AccessDenied");
    if (request.method === ignored) return response.end();
    if (request.method === "PUT") objects.set(pathname, body);
    else if (!objects.has(pathname)) return fail(404, "NoSuchKey");
    if (request.method === "DELETE") objects.delete(pathname);
    return response.end(request.method === "GET" ? objects.get(pathname) : "");
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `s3://key:secret@files/a?region=auto&endpoint=http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { objects, bucket: readObjects({ OBJECTS_URL: url }, []).bucket as BucketConfig };
}

test.each([
  [{}, "ok", "written, read and deleted", 0],
  [{ denied: "PUT" }, "failed", "AccessDenied", 0],
  [{ denied: "GET" }, "failed", "AccessDenied", 0],
  [{ denied: "DELETE" }, "failed", "AccessDenied", 1],
  [{ ignored: "PUT" }, "failed", "cannot be read back", 0],
  [{ ignored: "DELETE" }, "failed", "still exists", 1],
])("a bucket with the faults %j is %s", async (faults, status, message, left) => {
  const { bucket, objects } = await startBucket(faults);
  expect(await checkBucket(bucket)).toMatchObject({ status, message: expect.stringContaining(message) });
  expect(objects.size).toBe(left);
});

test("removing a missing object succeeds, and a denied removal fails", async () => {
  const remove = async (denied: string) => {
    const store = impatientStore((await startBucket({ denied })).bucket);
    await store.remove("acme", "0".repeat(64)).finally(() => store.close());
  };
  await expect(remove("")).resolves.toBeUndefined();
  await expect(remove("DELETE")).rejects.toMatchObject({ code: "OBJECTS_UNAVAILABLE" });
});
