import { afterEach, expect, test, vi } from "vitest";
import { rejection } from "../testing/test-client.ts";
import { RestClient } from "./rest-client.ts";

const url = "http://gateway.example";
const silent = () => new Promise<Response>(() => undefined);
const failing = () => Promise.reject(new TypeError("fetch failed"));

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

test.each([
  ["a silent address", 1, () => new RestClient({ url, fetch: silent }).me.read()],
  ["a stream", 1, () => new RestClient({ url, fetch: failing }).followActivity().next()],
  ["many retries", 1, () => new RestClient({ url, fetch: failing, maxRetries: 6 }).me.read()],
  ["a request that fails soon", 0, () => new RestClient({ url, fetch: failing }).me.read()],
  ["a client with a listener", 0, () => new RestClient({ url, fetch: silent, onRetry: vi.fn() }).me.read()],
])("%s: %i warnings within 5 seconds, and none later", async (_, count, call) => {
  vi.useFakeTimers();
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  const failed = rejection(call());
  for (const ms of [5000, 60_000]) {
    await vi.advanceTimersByTimeAsync(ms);
    expect(warn.mock.calls).toEqual(Array(count).fill([expect.stringContaining(url)]));
  }
  await failed;
});

test("requests name the SDK, except in a browser", async () => {
  const fetch = vi.fn<typeof globalThis.fetch>(async () => Response.json({}));
  await new RestClient({ url, fetch }).me.read();
  vi.stubGlobal("location", new URL("https://app.example"));
  await new RestClient({ url, fetch }).me.read();
  const names = fetch.mock.calls.map(([, init]) => new Headers(init?.headers).get("user-agent"));
  expect(names).toEqual([expect.stringMatching(/^diminuendo-typescript\//), null]);
});
