import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { restrictedRequest } from "../../core/security/restricted-fetch.ts";
import { EndpointClient } from "./endpoint-client.ts";
import { type Answer, answerWith, Endpoint } from "./testing/endpoint.ts";

const NOW = 1_700_000_000_000;
const never = new AbortController().signal;

function clientOf({ networks = ["127.0.0.1"], answerMs = 5000 } = {}): EndpointClient {
  return new EndpointClient({ open: restrictedRequest(networks), now: () => NOW, answerMs });
}

/** Sends a request to an endpoint that answers in some way. */
async function answered(answer: Answer, options?: Parameters<typeof clientOf>[0]) {
  const endpoint = await Endpoint.start();
  endpoint.answer = answer;
  return clientOf(options).post(endpoint.url, { "x-test": "1" }, "{}", never);
}

test("an answer from 200 to 299 is a success, and no other", async () => {
  const endpoint = await Endpoint.start();
  const client = clientOf();
  for (const status of [200, 202, 204, 299]) {
    endpoint.answer = answerWith(status);
    expect(await client.post(endpoint.url, {}, "{}", never)).toMatchObject({ at: NOW, status, error: null });
  }
  for (const status of [300, 400, 410, 500, 599]) {
    endpoint.answer = answerWith(status);
    expect(await client.post(endpoint.url, {}, "{}", never)).toMatchObject({ status, error: expect.stringContaining(String(status)) });
  }
  const { headers, body } = endpoint.received[0] ?? {};
  expect([headers?.["content-length"], body]).toEqual(["2", "{}"]);
});

test("a redirect is a failure, and is not followed", async () => {
  const inside = await Endpoint.start();
  expect(await answered(answerWith(302, { location: inside.url }))).toMatchObject({
    status: 302,
    error: "The endpoint redirects with status 302. Redirects are not followed.",
  });
  expect(inside.received).toEqual([]);
});

test("a private address is contacted only if it is permitted", async () => {
  const endpoint = await Endpoint.start();
  const answer = await clientOf({ networks: [] }).post(endpoint.url, {}, "{}", never);
  expect(answer).toMatchObject({ status: null, error: expect.stringContaining("private network") });
  expect(endpoint.received).toEqual([]);
});

test("an endpoint that does not answer in time has failed", async () => {
  expect(await answered(() => undefined, { answerMs: 50 })).toMatchObject({
    status: null,
    error: "The endpoint has not answered within 0.05 s.",
  });
  const aborted = AbortSignal.abort(new Error("shutdown"));
  await expect(clientOf().post("http://127.0.0.1:9/", {}, "{}", aborted)).rejects.toThrow("shutdown");
});

test("of an answer without end only the beginning is read", async () => {
  const { promise: closed, resolve } = Promise.withResolvers<void>();
  const flood: Answer = (response) => {
    response.on("close", resolve);
    const write = () => {
      while (!response.destroyed && response.write("ü".repeat(1000)));
      if (!response.destroyed) response.once("drain", write);
    };
    write();
  };
  expect(await answered(flood)).toMatchObject({ status: 200, error: null, response: "ü".repeat(1000) });
  await closed;
  const slow = await answered((response) => void response.write("begun"));
  expect(slow).toMatchObject({ status: 200, response: "begun" });
});

test("failures of the connection are described", async () => {
  expect(await answered((response) => void response.destroy())).toMatchObject({
    error: "The endpoint has closed the connection without an answer.",
  });
  const server = createServer((socket) => void socket.resume().end("no HTTP\r\n\r\n")).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  expect(await clientOf().post(url, {}, "{}", never)).toMatchObject({ error: "The answer of the endpoint is not valid HTTP." });
  server.close();
  await once(server, "close");
  expect(await clientOf().post(url, {}, "{}", never)).toMatchObject({ error: "The endpoint refuses connections." });
});

test("Retry-After is seconds or a date", async () => {
  const retryAt = async (value: string) => (await answered(answerWith(503, { "retry-after": value }))).retryAt;
  expect(await retryAt("120")).toBe(NOW + 120_000);
  expect(await retryAt("Tue, 14 Nov 2023 22:15:20 GMT")).toBe(NOW + 120_000);
  expect(await retryAt("soon")).toBeNull();
  expect((await answered(answerWith(503))).retryAt).toBeNull();
});
