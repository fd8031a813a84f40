import { expect, test } from "vitest";
import { LogBroadcaster, type LogSubscriber } from "./log-broadcaster.ts";

/** Returns a subscriber of logs that notes its calls. */
function join(broadcaster: LogBroadcaster, ...logIds: string[]): LogSubscriber & { calls: string[] } {
  const calls: string[] = [];
  const subscriber: LogSubscriber & { calls: string[] } = {
    calls,
    deliverEvents: ({ logId }) => void calls.push(logId),
    flush: () => void calls.push("flush"),
    leave: (logId) => void calls.push(`leave ${logId}`),
  };
  for (const logId of logIds) broadcaster.joinLog(logId, subscriber);
  return subscriber;
}

const commitOf = (...logIds: string[]) => logIds.map((logId) => ({ logId, firstSeq: 1, lastSeq: 1, frames: Buffer.alloc(0) }));

test("subscribers get the events of their logs, and write once for each commit that reaches them", () => {
  const broadcaster = new LogBroadcaster();
  const subscribers = [join(broadcaster, "a", "b"), join(broadcaster, "b"), join(broadcaster, "c")];
  broadcaster.publish(commitOf("a", "b"));
  broadcaster.publish(commitOf("a"));
  expect(subscribers.map(({ calls }) => calls)).toEqual([["a", "b", "flush", "a", "flush"], ["b", "flush"], []]);
});

test("leaving and removing a log affect neither other subscribers nor other logs", () => {
  const broadcaster = new LogBroadcaster();
  const [leaving, staying] = [join(broadcaster, "a", "b"), join(broadcaster, "a", "c")];
  broadcaster.leaveLog("a", leaving);
  broadcaster.leaveLog("b", staying);
  broadcaster.removeLog("c");
  broadcaster.publish(commitOf("a", "b", "c"));
  expect(leaving.calls).toEqual(["b", "flush"]);
  expect(staying.calls).toEqual(["leave c", "a", "flush"]);
});
