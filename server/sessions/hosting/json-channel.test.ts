import { once } from "node:events";
import type { Socket } from "node:net";
import { PassThrough } from "node:stream";
import { setImmediate as nextTick } from "node:timers/promises";
import { expect, test } from "vitest";
import { JsonChannel } from "./json-channel.ts";

const HOUR = 3_600_000;

function loopback() {
  const socket = new PassThrough();
  const writes: unknown[] = [];
  return { socket, writes, channel: new JsonChannel(socket as unknown as Socket, (values) => writes.push(values)) };
}

test("the first values are written at once, later ones share a write, and an urgent one takes them along in order", async () => {
  const { socket, writes, channel } = loopback();
  for (const value of [1, 2]) channel.sendSoon(value, HOUR);
  await once(socket, "data");
  channel.sendSoon(3, HOUR);
  await nextTick();
  channel.sendSoon(4);
  await once(socket, "data");
  expect(writes.map(String)).toEqual(["1,2", "3,4"]);
});

test("a value may be split at any byte", async () => {
  const { socket, writes } = loopback();
  await nextTick();
  for (const byte of Buffer.from('"ä😀"\n')) socket.write(Buffer.of(byte));
  await once(socket.end(), "end");
  expect(writes).toEqual([["ä😀"]]);
});
