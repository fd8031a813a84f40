import { Readable } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { rejection } from "../testing/test-client.ts";
import { RestClient } from "./rest-client.ts";

const URL = "http://gateway.example";
const EVENT = Buffer.from('data: {"type":"activity_synced","note":"é"}\n\n');

function streaming(body: unknown): Response {
  return Object.defineProperty(new Response(null, { headers: { "content-type": "text/event-stream" } }), "body", { value: body });
}

test("a fetch without a streaming body fails a stream at once, and says so", async () => {
  const fetch = vi.fn(async () => streaming(undefined));
  expect((await rejection(new RestClient({ url: URL, fetch }).followActivity().next())).message).toContain("no streaming body");
  expect(fetch).toHaveBeenCalledOnce();
});

test("a body may be a stream of Node, whose pieces split a character", async () => {
  const fetch = async () => streaming(Readable.from([...EVENT].map((byte) => Buffer.from([byte]))));
  expect((await new RestClient({ url: URL, fetch }).followActivity().next()).value).toMatchObject({ note: "é" });
});

test("a fetch that ignores its signal does not outlast the time limit", async () => {
  const rest = new RestClient({ url: URL, fetch: () => new Promise(() => undefined), requestTimeoutMs: 20 });
  expect((await rejection(rest.me.read())).name).toBe("RequestTimeoutError");
  expect((await rejection(rest.followActivity().next())).name).toBe("RequestTimeoutError");
});

test("a stream that has started outlasts an outage beyond the time limit, and warns of it once", async () => {
  vi.useFakeTimers();
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  onTestFinished(() => {
    vi.useRealTimers();
    warn.mockRestore();
  });
  let isAway = false;
  const fetch = async () => (isAway ? new Response(null, { status: 502 }) : streaming(Readable.from([EVENT])));
  const loop = new RestClient({ url: URL, fetch }).followActivity();
  await loop.next();
  isAway = true;
  const next = loop.next();
  await vi.advanceTimersByTimeAsync(600_000);
  isAway = false;
  await vi.advanceTimersByTimeAsync(30_000);
  expect((await next).done).toBe(false);
  expect(warn.mock.calls).toEqual([[expect.stringContaining("HTTP 502")]]);
});
