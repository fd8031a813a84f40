import { setImmediate as nextTick } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { textFrames } from "../../../packages/event-log/text-frame.ts";
import { EventStream } from "./event-stream.ts";

function open() {
  const onEnd = vi.fn(async () => undefined);
  const stream = new EventStream(onEnd);
  const reader = stream[Symbol.asyncIterator]();
  return { stream, onEnd, read: async (): Promise<unknown> => (await reader.next()).value };
}

test("events have their seq as id, other messages have none, and nothing follows the end", async () => {
  const { stream, read } = open();
  stream.write(textFrames(['{"type":"a"}', '{"type":"b"}']), 7);
  stream.deliverMessage(textFrames(['{"type":"c"}']));
  stream.leave();
  stream.push("late");
  expect(await read()).toBe(
    'id: 6\nevent: a\ndata: {"type":"a"}\n\nid: 7\nevent: b\ndata: {"type":"b"}\n\nevent: c\ndata: {"type":"c"}\n\n',
  );
  expect(await read()).toBeUndefined();
});

test("only what is unread counts against the buffer, and a stream that exceeds it ends without the rest", async () => {
  const { stream, onEnd, read } = open();
  const full = "x".repeat(LIMITS.sendBufferBytes);
  stream.push(full);
  expect(await read()).toHaveLength(full.length);
  stream.push(full);
  expect(onEnd).not.toHaveBeenCalled();
  stream.push("x");
  expect(onEnd).toHaveBeenCalledOnce();
  expect(await read()).toBeUndefined();
});

test("a stream is drained when its client asks for more, or when it ends", async () => {
  const { stream, read } = open();
  const drained = vi.fn();
  await stream.drained();
  stream.push("a");
  void stream.drained().then(drained);
  await read();
  await nextTick();
  expect(drained).not.toHaveBeenCalled();
  const next = read();
  await nextTick();
  expect(drained).toHaveBeenCalledOnce();
  stream.push("b");
  await next;
  stream.push("c");
  expect(stream.isBehind).toBe(true);
  void stream.drained().then(drained);
  await stream.end();
  await nextTick();
  expect([drained.mock.calls.length, stream.isBehind]).toEqual([2, false]);
});
