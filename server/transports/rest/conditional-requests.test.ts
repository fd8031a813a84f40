import { expect, test } from "vitest";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

test("a read is answered by its conditions", async () => {
  const gateway = await useGateway();
  const path = `/api/v1/sessions/${await (await gateway.connect()).createSession()}`;
  const ask = (headers: Record<string, string>, method = "GET") => gateway.request(method, path, { headers });
  const fresh = await ask({});
  const etag = fresh.headers.get("etag") ?? "";
  for (const listed of [etag, `W/${etag}`, `"0", ${etag}`, "*"]) {
    for (const method of ["GET", "HEAD"]) {
      const known = await ask({ "if-none-match": listed }, method);
      expect([listed, known.status, await known.text()]).toEqual([listed, 304, ""]);
      expect(known.headers.get("etag")).toBe(etag);
      expect(known.headers.get("vary")).toBe(fresh.headers.get("vary"));
      expect(known.headers.has("content-type")).toBe(false);
    }
    expect((await ask({ "if-match": listed })).status).toBe(200);
  }
  expect((await ask({ "if-none-match": '"0"' })).status).toBe(200);
  expect(await (await ask({ "if-match": '"0"' })).json()).toMatchObject({ status: 409, code: "VERSION_CONFLICT" });
  // If-Match comes first.
  expect((await ask({ "if-match": '"0"', "if-none-match": etag })).status).toBe(409);
  expect((await ask({ "if-match": etag, "if-none-match": etag })).status).toBe(304);
});
