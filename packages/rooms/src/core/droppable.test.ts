import { expect, test, vi } from "vitest";
import { DropWindow } from "./drop-window.ts";
import { connect, enter, RecordingTransport, testRooms } from "./testing/test-rooms.ts";

const BOARD = { id: "board", name: "Board", events: [{ name: "message" }, { name: "*", droppable: true }] };

test("a burst keeps its messages and its newest cursors; a replay has no cursors, and their removal causes no reset", async () => {
  const rooms = testRooms();
  const open = await rooms.define(BOARD).channel.open();
  const [live, late] = [connect(rooms, "ada"), connect(rooms, "bob")];
  const { epoch } = await enter(live.client, "board");
  await Promise.all(["cursor", "message", "cursor", "cursor"].map((event) => rooms.trigger("board", { event, data: "x".repeat(60_000) })));
  expect(live.transport.events).toMatchObject([{ seq: 2 }, { seq: 4 }]);
  open.removed = { "*": 1 };
  expect(await enter(late.client, "board", { afterSeq: 0, epoch })).toMatchObject({ resume: "continued" });
  expect(late.transport.events).toMatchObject([{ seq: 2 }]);
});

test("a message does not wait for the hook of a cursor", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  const hook = Promise.withResolvers<void>();
  const rooms = testRooms({ hooks: { beforeEach: ({ event }) => (event === "cursor" ? hook.promise : undefined) } });
  rooms.define(BOARD);
  const cursor = rooms.trigger("board", { event: "cursor", data: 1 });
  await rooms.trigger("board", { event: "message", data: 1 });
  hook.resolve();
  expect(await cursor).toMatchObject({ seq: 2 });
});

test("the window grows while a client confirms in time, and shrinks while it is late", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  let tripMs = 10;
  const confirmRead = () => new Promise<void>((resolve) => setTimeout(resolve, tripMs));
  const window = DropWindow.of(Object.assign(new RecordingTransport(), { confirmRead }));
  const kibibytes: number[] = [];
  for (tripMs of [...Array<number>(6).fill(10), ...Array<number>(9).fill(100)]) {
    kibibytes.push(window.take(Array(1000).fill(1024)));
    window.sent();
    await vi.runAllTimersAsync();
  }
  expect(kibibytes).toEqual([16, 32, 64, 128, 256, 256, 256, 128, 64, 32, 16, 8, 4, 2, 2]);
});
