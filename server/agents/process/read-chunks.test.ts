import { PassThrough } from "node:stream";
import { setImmediate as nextTick } from "node:timers/promises";
import { expect, test } from "vitest";
import { readChunks } from "./read-chunks.ts";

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
