import { expect, test } from "vitest";
import { StoreClock } from "./store-clock.ts";

const START = 1_700_000_000_000;
const HOUR = 3_600_000;

/** A machine whose clock can be set. */
class Machine {
  #elapsed = 5_000;
  offset = START - 5_000;

  readonly clocks = { elapsed: () => this.#elapsed, wall: () => this.#elapsed + this.offset };

  pass(ms: number): void {
    this.#elapsed += ms;
  }

  /** Lets time pass while the clock is corrected regularly, as on a leader. */
  lead(clock: StoreClock, ms: number, expires = false): void {
    for (let passed = 0; passed < ms; passed += 1_000) {
      this.pass(1_000);
      clock.correct(expires);
    }
  }
}

test.each([HOUR, -HOUR])("setting the machine's clock by %i ms changes nothing, and is reported", (ms) => {
  const machine = new Machine();
  const clock = new StoreClock(machine.clocks);
  machine.offset += ms;
  machine.lead(clock, 60_000);
  expect(clock.now()).toBe(START + 60_000);
  expect(clock.difference).toBe(ms);
});

test("a restarted node continues the known time, and otherwise trusts its clock", () => {
  const machine = new Machine();
  machine.offset += HOUR;
  expect(new StoreClock(machine.clocks, START).now()).toBe(START);
  expect(new StoreClock(machine.clocks).now()).toBe(START + HOUR);
  // The known time is less precise than a clock that agrees with it.
  expect(new StoreClock(machine.clocks, START + HOUR + 15).now()).toBe(START + HOUR);
});

test("a follower takes over the leader's time, whatever its own clock says, and continues it", () => {
  const machine = new Machine();
  machine.offset += HOUR;
  const clock = new StoreClock(machine.clocks);
  clock.follow(3, START);
  expect(clock.now()).toBe(START);
  machine.pass(50);
  // A late heartbeat hardly sets it back.
  clock.follow(3, START + 20);
  expect(clock.now()).toBe(START + 40);
  machine.pass(50);
  clock.follow(3, START + 100);
  expect(clock.now()).toBe(START + 100);
  clock.follow(2, START + HOUR);
  expect(clock.now()).toBe(START + 100);
  machine.pass(10_000);
  expect(clock.now()).toBe(START + 10_100);
});

test("a candidate whose machine was restarted learns the time from a voter, or else takes the earlier one of two clocks", () => {
  const machine = new Machine();
  machine.offset += HOUR;
  const clock = new StoreClock(machine.clocks);
  clock.learn(START + 2 * HOUR, true);
  expect(clock.now()).toBe(START + HOUR);
  clock.learn(START + 10, true);
  expect([clock.now(), clock.isGuessed]).toEqual([START + 10, true]);
  clock.reached(START + 20);
  clock.learn(START, true);
  expect(clock.now()).toBe(START + 20);
  clock.learn(START + 30, false);
  expect([clock.now(), clock.isGuessed]).toEqual([START + 30, false]);
  clock.learn(START + 20, false);
  expect(clock.now()).toBe(START + 30);
  const leader = new StoreClock(machine.clocks);
  expect(leader.lead()).toBe(START + HOUR);
  leader.learn(START, false);
  expect(leader.now()).toBe(START + HOUR);
});

test("a follower keeps up with a leader whose time is slowed down", () => {
  const machine = new Machine();
  const clock = new StoreClock(machine.clocks);
  for (let heartbeat = 0; heartbeat <= 10_000; heartbeat += 1) {
    clock.follow(1, START + heartbeat * 45);
    machine.pass(50);
  }
  expect(Math.abs(clock.now() - (START + 10_000 * 45))).toBeLessThan(60);
});

test("a small difference disappears slowly, and readers do not notice it", () => {
  const machine = new Machine();
  const clock = new StoreClock(machine.clocks);
  for (const offset of [300, -300]) {
    machine.offset += offset;
    expect(clock.nowForReaders() - clock.now()).toBe(Math.max(0, offset));
    machine.lead(clock, 60_000, true);
    expect(Math.abs(clock.difference)).toBeCloseTo(270, -1);
    machine.lead(clock, 600_000, true);
    expect(Math.abs(clock.difference)).toBeLessThanOrEqual(1);
  }
  machine.offset += HOUR;
  expect(clock.nowForReaders()).toBe(clock.now());
});

test("time never falls behind what the store has reached", () => {
  const machine = new Machine();
  const clock = new StoreClock(machine.clocks);
  clock.reached(START - 1);
  expect(clock.now()).toBe(START);
  clock.reached(START + HOUR);
  machine.pass(10);
  expect(clock.now()).toBe(START + HOUR + 10);
});

test("time that is behind a clock which runs evenly is advanced after ten minutes, but not while an entry is going to expire", () => {
  const machine = new Machine();
  const clock = new StoreClock(machine.clocks);
  machine.offset += HOUR;
  machine.lead(clock, 600_000);
  expect(clock.now()).toBe(START + 600_000);
  machine.lead(clock, 60_000, true);
  expect(clock.now() - (START + 660_000)).toBeLessThan(60_000 / 1000);
  machine.lead(clock, 1_000);
  expect(clock.now()).toBe(START + HOUR + 661_000);
});

test("time that is ahead of a clock which runs evenly is slowed down, and never turned back", () => {
  const machine = new Machine();
  const clock = new StoreClock(machine.clocks);
  machine.offset -= 60_000;
  let last = clock.now();
  for (let at = 0; at < 1_300; at += 1) {
    machine.lead(clock, 1_000, true);
    const now = clock.now();
    expect(now - last).toBeGreaterThanOrEqual(899);
    expect(now - last).toBeLessThanOrEqual(1_001);
    last = now;
  }
  expect(Math.abs(clock.difference)).toBeLessThanOrEqual(1_000);
});

test("after a restart of all machines, time continues from the last known one until the machine's clock ends no entry", () => {
  const machine = new Machine();
  machine.offset += HOUR;
  const clock = new StoreClock(machine.clocks);
  clock.hold(START);
  expect([clock.now(), clock.nowForLives]).toEqual([START, START + HOUR]);
  clock.release(START + 60_000);
  machine.pass(1_000);
  expect(clock.now()).toBe(START + 1_000);
  // The next entry was written after the restart.
  clock.release(START + HOUR + 60_000);
  expect([clock.now(), clock.nowForLives]).toEqual([START + HOUR + 1_000, START + HOUR + 1_000]);
});

test("time is held for ten minutes at most, and only if no other node knows it", () => {
  const machine = new Machine();
  machine.offset += HOUR;
  const clock = new StoreClock(machine.clocks);
  clock.hold(START);
  machine.pass(599_000);
  clock.release(START + 1_200_000);
  expect(clock.now()).toBe(START + 599_000);
  machine.pass(1_000);
  clock.release(START + 1_200_000);
  expect(clock.now()).toBe(START + HOUR + 600_000);
  const restarted = new StoreClock(machine.clocks, START + 600_000);
  restarted.hold(START);
  expect(restarted.now()).toBe(START + 600_000);
});

test("after a restart with a clock that is behind, time continues from the last known one", () => {
  const machine = new Machine();
  machine.offset -= HOUR;
  const clock = new StoreClock(machine.clocks);
  clock.hold(START);
  machine.pass(10);
  expect([clock.now(), clock.nowForLives]).toEqual([START + 10, START + 10]);
  // A voter that does not know the time either, and is behind as well.
  clock.learn(START - HOUR, true);
  expect(clock.now()).toBe(START);
});
