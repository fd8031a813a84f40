import { expect, test } from "vitest";
import { LivenessMonitor } from "./liveness.ts";

/** Returns the results other than `nothing` of a number of ticks of 250 ms, each with the number of its tick. */
function heartbeats(monitor: LivenessMonitor, count: number, isBusy: boolean): (readonly [number, string])[] {
  const said: (readonly [number, string])[] = [];
  for (let heartbeat = 1; heartbeat <= count; heartbeat += 1) {
    const word = monitor.tick(250, isBusy);
    if (word !== "nothing") said.push([heartbeat, word]);
  }
  return said;
}

test("while calls wait, a silent node is pinged after a second and given up two seconds later", () => {
  expect(heartbeats(new LivenessMonitor(), 12, true)).toEqual([
    [4, "ping"],
    [12, "dead"],
  ]);
});

test("while none wait, it is pinged after five seconds only", () => {
  expect(heartbeats(new LivenessMonitor(), 28, false)).toEqual([
    [20, "ping"],
    [28, "dead"],
  ]);
});

test("an answer ends the doubt", () => {
  const monitor = new LivenessMonitor();
  heartbeats(monitor, 6, true);
  expect(monitor.isUnresponsive).toBe(true);
  monitor.onReceived();
  expect(monitor.isUnresponsive).toBe(false);
  expect(heartbeats(monitor, 5, true)).toEqual([[5, "ping"]]);
});

test("a process that was held up for a minute does not take others for dead", () => {
  const monitor = new LivenessMonitor();
  expect([monitor.tick(60_000, true), monitor.tick(60_000, true)]).toEqual(["nothing", "ping"]);
  expect(monitor.tick(60_000, true)).toBe("nothing");
});
