import { setImmediate as tick } from "node:timers/promises";
import { afterEach, expect, test, vi } from "vitest";
import { createDialogueClient } from "../client/index.ts";
import { createRateLimiter, defineEvent, Ok } from "../index.ts";
import { testClient } from "../testing/acceptance-client.ts";
import { FaultyNetwork } from "../testing/faulty-network.ts";
import { Peer } from "../testing/peer.ts";
import { testDialogue } from "../testing/test-dialogue.ts";

const rooms = { open: { name: "Open", events: [defineEvent("*", { history: { enabled: true, limit: 1 } })] } };
const stopTime = () => vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });

afterEach(() => void vi.useRealTimers());

/** A hook that stops the time and never ends, when it is called with true. */
function stuckHook<Value>(answer: () => Value) {
  const { promise: called, resolve } = Promise.withResolvers<void>();
  const hook = (isStuck: boolean) => {
    if (!isStuck) return answer();
    stopTime();
    resolve();
    return new Promise<never>(() => {});
  };
  return { hook, called };
}

/** Advances the time to a limit, and checks that something happens then and not before. */
async function expectAfter(ms: number, hasHappened: () => boolean): Promise<void> {
  await tick();
  await vi.advanceTimersByTimeAsync(ms - 1);
  expect(hasHappened()).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(hasHappened()).toBe(true);
  vi.useRealTimers();
}

test("authenticate has 5 s", async () => {
  const { hook, called } = stuckHook(() => Ok({ jwt: { sub: "ada" } }));
  const { url, errors } = await testDialogue({ rooms, hooks: { socket: { authenticate: () => hook(true) } } });
  const ada = new Peer(url, {}, { reconnection: false });
  const lost = new Promise((resolve) => ada.socket.once("disconnect", resolve));
  await called;
  await expectAfter(5000, () => errors.length > 0);
  await lost;
  expect(ada.socket.active).toBe(true);
});

test("beforeJoin has 2 s, and other rooms do not wait for it", async () => {
  const { hook, called } = stuckHook(() => Ok());
  const beforeJoin = ({ roomId }: { roomId: string }) => hook(roomId === "stuck");
  const { connect, errors } = await testDialogue({ rooms: { ...rooms, stuck: rooms.open }, hooks: { clients: { beforeJoin } } });
  const ada = await connect("ada");
  const reply = ada.request("join", { roomId: "stuck" });
  await called;
  await ada.join("open");
  await expectAfter(2000, () => errors.length > 0);
  expect(await reply).toMatchObject({ code: "INTERNAL" });
});

test("beforeEach has 200 ms, for which later events wait", async () => {
  const { hook, called } = stuckHook(() => Ok({ data: 2 } as never));
  const { dialogue } = await testDialogue({ rooms, hooks: { events: { beforeEach: ({ message }) => hook(message.data === 1) } } });
  const sent = [dialogue.trigger("open", "count", 1), dialogue.trigger("open", "count", 2)];
  let isRejected = false;
  void sent[0]?.then(() => {
    isRejected = true;
  });
  await called;
  await expectAfter(200, () => isRejected);
  expect(await Promise.all(sent)).toMatchObject([{ isErr: true }, { value: { seq: 1 } }]);
});

test("other hooks have 5 s, after which they are logged", async () => {
  const { hook, called } = stuckHook(() => undefined);
  const { dialogue, errors } = await testDialogue({ rooms, hooks: { events: { afterEach: () => hook(true) } } });
  expect(await dialogue.trigger("open", "count", 1)).toMatchObject({ isOk: true });
  await called;
  await expectAfter(5000, () => errors.length > 0);
  expect(errors).toMatchObject([{ atFunction: "afterEach" }]);
});

test("requests of a client have 5 s, and connect has 10 s", async () => {
  const { url } = await testDialogue({ rooms });
  const network = await FaultyNetwork.to(() => url);
  const client = testClient({ url: network.url, auth: { token: "ada" } });
  const room = await client.join("open");
  network.stall();
  const codes: string[] = [];
  const note = (call: Promise<unknown>) => call.catch(({ code }) => codes.push(code));
  stopTime();
  const calls = [
    client.join("other"),
    client.listRooms(),
    client.createRoom({ id: "a", name: "A" }),
    client.deleteRoom("a"),
    room.getHistory("x"),
  ];
  calls.forEach(note);
  await expectAfter(5000, () => codes.length > 0);
  expect(codes.splice(0)).toEqual(calls.map(() => "TIMEOUT"));

  network.down();
  const late = createDialogueClient({ url: network.url, autoConnect: false });
  stopTime();
  note(late.connect());
  await expectAfter(10_000, () => codes.length > 0);
  expect(codes).toEqual(["TIMEOUT"]);
  late.disconnect();
});

test("a rate limiter admits its number within any period, for each key", () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const limiter = createRateLimiter({ maxRequests: 2, windowMs: 1000 });
  expect([limiter.isAllowed("ada"), limiter.remaining("ada"), limiter.remaining("ben")]).toEqual([true, 1, 2]);
  vi.advanceTimersByTime(999);
  expect([limiter.isAllowed("ada"), limiter.isAllowed("ada"), limiter.isAllowed("ben")]).toEqual([true, false, true]);
  vi.advanceTimersByTime(1);
  expect([limiter.isAllowed("ada"), limiter.isAllowed("ada")]).toEqual([true, false]);
  limiter.clear();
  expect(limiter.remaining("ada")).toBe(2);
});
