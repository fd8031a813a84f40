import { expect, onTestFinished, test, vi } from "vitest";
import { EventFormat } from "../../../packages/rooms/src/core/events.ts";
import { Rooms } from "../../../packages/rooms/src/core/rooms.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { registerSession } from "../../core/storage/testing/test-storage.ts";
import { Quota } from "../../files/uploads/quota.ts";
import { HistoryQuota } from "./history-quota.ts";
import { openTestLogs, storing } from "./testing/test-logs.ts";

/** Size of an event with a name of one letter, the data 0 and a number of one digit. */
const SIZE = new EventFormat("chat").write(1, 0, { event: "a", from: "system", data: 0 }, "0", undefined).length;
const EXCEEDED = "QUOTA_EXCEEDED";

/** A tenant with a quota, and a room that stores two events `a`, no `t`, and one other. */
async function open(quotaBytes: number) {
  const { storage, logs } = await openTestLogs(() => 0);
  // Creates the registry of the tenant.
  await registerSession(storage);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const quota = new Quota(storage, Date.now, async () => quotaBytes);
  const rooms: Rooms = new Rooms({ storage: logs, admitStored: (target, bytes, event) => history.admit(target, bytes, event) });
  const restart = () => new HistoryQuota({ tenantId: "acme", quota, rooms, logs, logger: testLog() });
  const history = restart();
  const room = rooms.define({ id: "chat", name: "Chat", events: [storing("a", 2), { name: "t" }, storing("*", 1)] });
  const send = (event: string, data = 0, roomId = "chat") =>
    rooms.trigger(roomId, { event, data }).then(
      ({ seq }) => seq,
      (error: { code: string }) => error.code,
    );
  const close = async () => {
    await history.close();
    await rooms.close();
  };
  return { quota, rooms, room, history, restart, send, close, used: async () => (await quota.usage("acme")).roomHistoryBytes };
}

test("events fill the quota to the byte, also when they arrive together, and then only replace history of their size", async () => {
  const { history, send, used, close } = await open(3 * SIZE);
  expect(await send("a")).toBe(1);
  expect(await Promise.all([send("x"), send("a", 10), send("a")])).toEqual([2, EXCEEDED, 3]);
  expect([await send("a", 10), await send("y", 10)]).toEqual([EXCEEDED, EXCEEDED]);
  expect([await send("a"), await send("y"), await send("t", 10), await send("a", 0, "inbox:ada")]).toEqual([4, 5, 6, 1]);
  await history.settle();
  expect(await used()).toBe(3 * SIZE);
  // The longer number of the tenth event is not held against it.
  for (const seq of [7, 8, 9, 10]) expect(await send("a")).toBe(seq);
  await close();
  expect(await used()).toBe(3 * SIZE + 1);
});

test("an event that replaces a smaller one of its own name needs only the difference", async () => {
  const { send, close } = await open(3 * SIZE + 3);
  for (const [event, data] of [
    ["x", 0],
    ["a", 0],
    ["a", 10],
  ] as const)
    await send(event, data);
  expect([await send("y", 1000), await send("a", 1000), await send("a", 100)]).toEqual([EXCEEDED, EXCEEDED, 4]);
  await close();
});

test("a room is measured a second after an event, again after a failure, and counts nothing once it is deleted", async () => {
  const { quota, rooms, room, history, send, used, close } = await open(9 * SIZE);
  await send("a");
  const counting = vi.spyOn(quota, "countLogs").mockRejectedValueOnce(new Error("Away."));
  await history.settle();
  expect(await used()).toBe(0);
  await history.settle();
  expect(await used()).toBe(SIZE);
  await send("a");
  const measured = Promise.withResolvers<ReadonlyMap<string, number>>();
  counting.mockImplementationOnce(async (_tenantId, sizes) => measured.resolve(sizes));
  vi.advanceTimersByTime(1000);
  expect([...(await measured.promise).values()]).toEqual([2 * SIZE]);
  await rooms.forget("chat");
  history.markChanged(room);
  await close();
  expect(await used()).toBe(0);
});

test("after a crash, the sizes of rooms with new events, without a size, and that are gone are corrected", async () => {
  const { quota, rooms, room, history, restart, send, used, close } = await open(9 * SIZE);
  await send("a");
  await history.settle();
  const { logId } = room.channel;
  await quota.countLogs("acme", new Map(Object.entries({ [logId]: 1, gone: 5 })));
  const next = restart();
  await next.settle();
  expect(await used()).toBe(SIZE);
  await rooms.prune("chat");
  await quota.countLogs("acme", new Map([[logId, 0]]));
  await next.reconcile();
  expect(await used()).toBe(SIZE);
  await close();
});
