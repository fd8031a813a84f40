import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { OPCODE, RawClient } from "../../test/fixtures/raw-socket.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { Heartbeat } from "./heartbeat.ts";

/** The longest time between two looks at who is silent, in ms. */
const TICK = 500;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "performance"] });
});

afterEach(() => {
  vi.useRealTimers();
});

/** Resolves when both sides have read what was written before, because a later request has made a round trip. */
const arrived = async (gateway: TestGateway) => (await gateway.request("GET", "/health")).text();

const heartbeats = (client: RawClient) => client.heard().events.filter(({ type }) => type === "heartbeat").length;

test("a connection that is silent is closed when the limit is reached, and not before, whenever it came", async () => {
  const gateway = await startTestGateway();
  for (const head of [0, 400, 14_700, 29_900]) {
    vi.advanceTimersByTime(head);
    const client = await RawClient.connect(gateway.url);
    await client.hear("connected");
    vi.advanceTimersByTime(LIMITS.silenceTimeout - 1);
    await arrived(gateway);
    expect(client.heard().closeCode).toBeNull();
    vi.advanceTimersByTime(TICK + 1);
    await expect.poll(() => client.heard().closeCode, { interval: 5 }).toBe(CLOSE_CODES.SLOW_CONSUMER);
    client.socket.destroy();
  }
});

test.each([
  ["a pong", { opcode: OPCODE.pong }],
  ["a message", { payload: '{"type":"ping"}' }],
  ["a frame that is no message", { payload: "{" }],
])("%s breaks the silence, once for as long as the limit", async (_name, frame) => {
  const gateway = await startTestGateway();
  const client = await RawClient.connect(gateway.url);
  await client.hear("connected");
  vi.advanceTimersByTime(LIMITS.silenceTimeout - 1);
  client.send(frame);
  await arrived(gateway);
  vi.advanceTimersByTime(LIMITS.silenceTimeout - 1);
  await arrived(gateway);
  expect(client.heard().closeCode).toBeNull();
  vi.advanceTimersByTime(TICK + 1);
  await expect.poll(() => client.heard().closeCode, { interval: 5 }).toBe(CLOSE_CODES.SLOW_CONSUMER);
});

test("a heartbeat comes once in every interval, however often the silence is looked at", async () => {
  const gateway = await startTestGateway();
  const client = await RawClient.connect(gateway.url);
  await client.hear("connected");
  for (let count = 1; count <= 5; count++) {
    vi.advanceTimersByTime(LIMITS.heartbeatInterval);
    client.send({ opcode: OPCODE.pong });
    await arrived(gateway);
    await expect.poll(() => heartbeats(client), { interval: 5 }).toBe(count);
  }
});

/** A heartbeat with its own clock, and a connection that it watches over. */
function watched() {
  const clock = { now: 0 };
  const connection = {
    lastReceivedAt: 0,
    takesHeartbeats: true,
    closed: 0,
    forgive(ms: number) {
      connection.lastReceivedAt += ms;
    },
    sendFrame: () => undefined,
    close: () => void connection.closed++,
  };
  const heartbeat = new Heartbeat(
    () => 0,
    () => clock.now,
  );
  heartbeat.add(connection);
  heartbeat.start();
  /** Lets time pass, and at its end one tick come. */
  const tick = (ms: number) => {
    clock.now += ms;
    vi.advanceTimersByTime(TICK);
  };
  return { clock, connection, tick };
}

test("a standstill of the gateway is no silence of its clients", async () => {
  const { connection, tick } = watched();
  tick(TICK);
  tick(80_000);
  await setImmediate();
  expect(connection.closed).toBe(0);
  for (let silent = 2 * TICK; silent < LIMITS.silenceTimeout - TICK; silent += TICK) tick(TICK);
  await setImmediate();
  expect(connection.closed).toBe(0);
  tick(TICK);
  await setImmediate();
  expect(connection.closed).toBeGreaterThan(0);
});

test("what has arrived is read before anyone is closed for silence", async () => {
  const { clock, connection, tick } = watched();
  for (let silent = 0; silent < LIMITS.silenceTimeout - TICK; silent += TICK) tick(TICK);
  await setImmediate();
  tick(TICK);
  connection.lastReceivedAt = clock.now;
  await setImmediate();
  expect(connection.closed).toBe(0);
});
