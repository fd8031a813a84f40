import { expect, onTestFinished, test, vi } from "vitest";
import { ALONE } from "../util/gateways.ts";
import { ReadingSchedule } from "./reading-schedule.ts";

function openSchedule() {
  vi.useFakeTimers();
  const read: string[] = [];
  const schedule = new ReadingSchedule(ALONE, (tenantId) => read.push(tenantId));
  onTestFinished(() => void vi.useRealTimers());
  const readWithin = (ms: number) => {
    vi.advanceTimersByTime(ms);
    return read.splice(0);
  };
  return { add: (type: string, tenantId: string, isOwn = true) => schedule.added(type, { tenantId, isOwn }), readWithin };
}

test("entries of turns are read four times a second at most, and delay no other entry", () => {
  const { add, readWithin } = openSchedule();
  add("turn.started", "acme");
  expect(readWithin(20)).toEqual(["acme"]);
  add("turn.completed", "acme");
  add("turn.started", "other");
  add("question.asked", "other");
  expect([readWithin(20), readWithin(229), readWithin(1)]).toEqual([["other"], [], ["acme"]]);
});

test("entries of another gateway are left to it, and looked at once in case it has ended unnoticed", () => {
  const { add, readWithin } = openSchedule();
  add("member.added", "acme", false);
  expect([readWithin(29_999), readWithin(1), readWithin(60_000)]).toEqual([[], ["acme"], []]);
});
