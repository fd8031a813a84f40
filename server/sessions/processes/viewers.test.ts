import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { Member } from "../../core/request/membership.ts";
import { type ViewerConnection, Viewers } from "./viewers.ts";

function connection(drained: Promise<void>): ViewerConnection & { bytes: number } {
  return {
    bytes: 0,
    membership: new Member("ada", "acme", "", "member"),
    hasJoined: () => true,
    drained: () => drained,
    deliverEvents: () => undefined,
    deliverMessage(frame) {
      this.bytes += frame.length;
    },
    leave: () => undefined,
    flush: () => undefined,
  };
}

test("a slow connection skips output without delaying others, and continues with a snapshot", async () => {
  let snapshots = 0;
  const viewers = new Viewers("s", () => snapshots++);
  const deliver = (data: string, snapshot = false) =>
    viewers.deliver({ type: "screen", sessionId: "s", processId: "p", update: { data, columns: 80, rows: 24, snapshot } });
  const reading = Promise.withResolvers<void>();
  const [fast, slow] = [connection(Promise.resolve()), connection(reading.promise)];
  for (const one of [fast, slow]) viewers.add(one);
  deliver("already in the snapshot");
  expect(fast.bytes).toBe(0);
  deliver("", true);
  for (let sent = 0; sent < LIMITS.sendBufferBytes; sent += 65_536) await Promise.resolve(deliver("y".repeat(65_536)));
  expect(fast.bytes).toBeGreaterThan(LIMITS.sendBufferBytes);
  expect(slow.bytes).toBeLessThan(LIMITS.sendBufferBytes / LIMITS.sessionProcesses);

  reading.resolve();
  await expect.poll(() => snapshots).toBe(3);
  const before = [fast.bytes, slow.bytes];
  deliver("screen", true);
  expect([fast.bytes === before[0], slow.bytes === before[1]]).toEqual([true, false]);
});

test.each<[string, Partial<ViewerConnection>]>([
  ["has left the session", { hasJoined: () => false }],
  ["may no longer write", { membership: new Member("ada", "acme", "", "viewer") }],
])("a connection that %s receives no more of the screen", (_, change) => {
  const viewers = new Viewers("s", () => undefined);
  const [staying, lapsed] = [connection(Promise.resolve()), connection(Promise.resolve())];
  for (const one of [staying, lapsed]) viewers.add(one);
  Object.assign(lapsed, change);
  viewers.deliver({ type: "screen", sessionId: "s", processId: "p", update: { data: "secret", columns: 80, rows: 24, snapshot: true } });
  expect([staying.bytes > 0, lapsed.bytes]).toEqual([true, 0]);
});
