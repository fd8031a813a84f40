import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { payloads } from "../../../packages/event-log/text-frame.ts";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { PortWatcher } from "./port-watcher.ts";

/** A writer and a reader have joined all sessions but `unwatched`, which only the reader has. */
function watched(sessions: Record<string, number[]>, countSockets = () => Number.NaN) {
  const ports = new Map(Object.entries(sessions));
  const told: string[] = [];
  const asked: string[] = [];
  const subscriber = (name: string, membership: object | null) => {
    const waiting: string[] = [];
    const deliverMessage = (frame: Buffer) => {
      for (const { sessionId, ports: numbers } of [...payloads(frame)].map((json) => JSON.parse(json))) {
        waiting.push(`${name} ${sessionId} [${numbers}]`);
      }
    };
    return { membership, deliverMessage, flush: () => told.push(...waiting.splice(0)) };
  };
  const others = [subscriber("reader", memberWithout("session:write")), subscriber("nobody", null)];
  const hosts = {
    get sessionIds() {
      return new Set(ports.keys());
    },
    isUnisolated: (id: string) => id === "machine",
    async portsOf(id: string) {
      asked.push(id);
      return ports.get(id) ?? [];
    },
  };
  const participants = (id: string) => (id === "unwatched" ? others : [subscriber("writer", memberWithout()), ...others]);
  const askedWithin = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    return asked.splice(0).sort();
  };
  return { ports, told, askedWithin, watcher: new PortWatcher(stub(hosts), stub({ participants }), countSockets) };
}

test("only those who may write in a session learn its lowest ports, in order and once for each change", async () => {
  const many = Array.from({ length: LIMITS.sessionPorts + 1 }, (_, index) => index + 1);
  const { ports, told, watcher } = watched({ s: [8080, 900, 8080], none: [], unwatched: many.toReversed() });
  expect(await watcher.refresh("unwatched")).toEqual(many.slice(0, -1));
  for (const id of ["s", "s", "none"]) await watcher.refresh(id);
  ports.set("s", []);
  for (const id of ["s", "s"]) await watcher.refresh(id);
  watcher.stop();
  ports.set("s", [1]);
  expect(await watcher.refresh("s")).toEqual([1]);
  expect(told).toEqual(["writer s [900,8080]", "writer s []"]);
});

test("each second the ports of watched sessions are read, also once more after their hosts have ended", async () => {
  vi.useFakeTimers();
  const { ports, told, askedWithin, watcher } = watched({});
  watcher.start();
  expect(await askedWithin(1000)).toEqual([]);
  ports.set("machine", [1]).set("sandbox", [2]).set("unwatched", [3]);
  expect([await askedWithin(1000), await askedWithin(999)]).toEqual([["machine", "sandbox"], []]);
  ports.clear();
  expect(await askedWithin(1)).toEqual(["machine", "sandbox"]);
  expect(told).toEqual(["writer machine [1]", "writer sandbox [2]", "writer machine []", "writer sandbox []"]);
  ports.set("other", []);
  expect(await askedWithin(1000)).toEqual(["other"]);
  watcher.stop();
  watcher.start();
  expect([vi.getTimerCount(), await askedWithin(5000)]).toEqual([0, []]);
});

test("ports on the machine's network are read when its count of sockets changes or is unknown, on request, and every 15 s", async () => {
  vi.useFakeTimers();
  let counts = [1];
  const { askedWithin, watcher } = watched({ machine: [] }, () => (counts.length > 1 ? counts.shift() : counts[0]) ?? 0);
  const readsWithin = async (ms: number) => (await askedWithin(ms)).length;
  watcher.start();
  expect([await readsWithin(1000), await readsWithin(14_000), await readsWithin(1000)]).toEqual([1, 0, 1]);
  counts = [2];
  expect([await readsWithin(1000), await readsWithin(3000)]).toEqual([1, 0]);
  // A port is open only during the first read.
  counts = [3, 4, 3];
  expect(await readsWithin(4000)).toBe(2);
  // The request may have seen such a port too.
  await watcher.refresh("machine");
  expect(await readsWithin(3000)).toBe(2);
  for (const unknown of [0, Number.NaN]) {
    counts = [unknown];
    expect(await readsWithin(3000)).toBe(3);
  }
  watcher.stop();
});

test("a server that exchanges its port for another is noticed within 2 s, although the count of sockets stays the same", async () => {
  vi.useFakeTimers();
  const { ports, told, askedWithin, watcher } = watched({ machine: [5173] }, () => 1);
  watcher.start();
  await askedWithin(1000);
  ports.set("machine", [5174]);
  await askedWithin(2000);
  expect(told).toEqual(["writer machine [5173]", "writer machine [5174]"]);
  watcher.stop();
});
