import { PassThrough } from "node:stream";
import { setImmediate as nextTick } from "node:timers/promises";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { OutputThrottle, readChunks } from "./output-flow.ts";

const BURST = 4 * 1024 * 1024;

test("chunks and the end wait for a pause, also if something else resumes the stream", async () => {
  const stream = new PassThrough();
  const pause = Promise.withResolvers<void>();
  const seen: string[] = [];
  const read = readChunks(stream, (chunk) => (seen.push(String(chunk)) === 1 ? pause.promise : undefined)).then(() => seen.push("end"));
  stream.write("a");
  await nextTick();
  expect(stream.isPaused()).toBe(true);
  stream.end("b").resume();
  await nextTick();
  expect(seen).toEqual(["a"]);
  pause.resolve();
  await read;
  expect(seen).toEqual(["a", "b", "end"]);
});

test("a failure of the reader destroys the stream", async () => {
  const stream = new PassThrough();
  stream.write("a");
  await expect(readChunks(stream, () => Promise.reject(new Error("invalid")))).rejects.toThrow("invalid");
  expect(stream.destroyed).toBe(true);
});

test("output up to the burst is read without waiting", async () => {
  const throttle = new OutputThrottle();
  let timerFired = false;
  setTimeout(() => {
    timerFired = true;
  });
  for (let read = 0; read < BURST; read += BURST / 64) await throttle.read(BURST / 64);
  expect(timerFired).toBe(false);
});

test("output beyond the burst is read at the rate", async () => {
  const throttle = new OutputThrottle();
  const startedAt = performance.now();
  await throttle.read(BURST + LIMITS.agentOutputRate / 5);
  expect(performance.now() - startedAt).toBeGreaterThanOrEqual(190);
});
