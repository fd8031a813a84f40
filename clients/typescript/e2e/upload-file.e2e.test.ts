import { createHash, randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { RestClient } from "../src/index.ts";
import { all } from "../src/testing/test-client.ts";

const MIB = 1024 * 1024;
const retry = { minDelayMs: 1, maxDelayMs: 5 };

test("a large file arrives whole although requests are cut off and responses are lost", async () => {
  const { url } = await useGateway();
  const content = randomBytes(16 * MIB + 1);
  let parts = 0;
  const unreliable: typeof fetch = async (address, request = {}) => {
    if (request.method !== "PATCH") return fetch(address, request);
    const fate = parts++ % 3;
    const body = request.body as Blob;
    const response = await fetch(address, { ...request, body: fate === 0 ? body.slice(0, body.size >> 1) : body });
    if (fate === 2) return response;
    throw new TypeError("fetch failed");
  };
  const file = await new RestClient({ url, retry, fetch: unreliable }).uploadFile(new File([content], "Größe.bin"), { keep: true });
  expect(file).toMatchObject({ name: "Größe.bin", hash: createHash("sha256").update(content).digest("hex") });
  expect([parts > 3, file.expiresAt]).toEqual([true, undefined]);
});

test("an upload that is cancelled or given up frees its quota, unless it has a key to be continued by", async () => {
  const { url } = await useGateway();
  const file = new File([new Uint8Array(2 * MIB)], "a");
  const rest = new RestClient({ url, retry });
  const cancellation = new AbortController();
  const onProgress = () => cancellation.abort(new Error("cancelled"));
  await expect(rest.uploadFile(file, { resumeKey: "a", signal: cancellation.signal, onProgress })).rejects.toThrow("cancelled");
  const withoutParts: typeof fetch = (address, request) =>
    request?.method === "PATCH" ? Promise.reject(new TypeError()) : fetch(address, request);
  const failing = new RestClient({ url, retry, fetch: withoutParts });
  const progress: number[] = [];
  const options = { patienceMs: 0, onProgress: (sent: number) => progress.push(sent) };
  await expect(failing.uploadFile(file, options)).rejects.toThrow("cannot be reached");
  expect((await rest.files.usage()).body.usedBytes).toBe(0);
  await expect(failing.uploadFile(file, { ...options, resumeKey: "a" })).rejects.toThrow("cannot be reached");
  const [left] = await all(rest.uploads.list());
  expect((await rest.uploadFile(file, { ...options, resumeKey: "b" })).id).not.toBe(left?.id);
  expect((await rest.uploadFile(file, { ...options, resumeKey: "a" })).id).toBe(left?.id);
  expect(progress.slice(-3)).toEqual([0, MIB, 2 * MIB]);
});
