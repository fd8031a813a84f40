import { expect, test } from "vitest";
import { onlyWorker } from "../../core/request/on-worker.ts";
import { type Load, type Member, toMember } from "../membership/member.ts";
import { assignSlots, type Chooser, chooseWorker, countWaiting, reportedTurns, summarize } from "./choose-worker.ts";

function worker(id: string, load: Partial<Load> = {}, fields: Partial<Member> = {}): Member {
  const idle = { busy: 0, background: 0, reserved: 0, claims: 0, hasRoom: true, waiting: [], isDrainLate: false };
  return toMember({ id, address: "", role: "worker", labels: ["gpu"], slots: 2, load: { ...idle, ...load }, ...fields });
}

const choose = (members: Member[], chooser: Partial<Chooser> = {}, labels = ["gpu"]) =>
  chooseWorker(members, { labels, needsSlot: true }, { self: "front", ...chooser })?.id;
const turn = (since: number, labels = ["gpu"], isBackground = false) => ({ gateway: "front", since, labels, isBackground });

test("only a serving worker with the labels and room fits", () => {
  const unfit: Partial<Member>[] = [{ role: "front" }, { labels: [] }, { draining: true }, { load: null }];
  expect(choose([worker("a", { hasRoom: false }), ...unfit.map((fields) => worker("b", {}, fields))])).toBeUndefined();
  expect(onlyWorker(["gpu"])(["gpu"])).toBeNull();
  expect(() => onlyWorker(["gpu"])(["arm", "gpu"])).toThrow("the label arm.");
});

test("the disk comes first, then a free slot, the gateway itself, and the load", () => {
  const members = [worker("full", { busy: 1, reserved: 1 }), worker("half", { busy: 1 }), worker("idle")];
  expect(choose(members, { disk: "full" })).toBe("full");
  expect(choose(members, { self: "full", disk: "gone" })).toBe("idle");
  expect(choose(members, { self: "half" })).toBe("half");
  expect(choose(members, { recent: ["idle", "idle"] })).toBe("half");
  expect(choose([worker("a", {}, { draining: true }), worker("b", { busy: 9 })], { disk: "a" })).toBe("b");
});

test("at the same load, a worker with further labels is kept free", () => {
  const members = [worker("special"), worker("plain", { claims: 5 }, { labels: [] })];
  expect(choose(members, {}, [])).toBe("plain");
  expect([...assignSlots(members, [turn(1, []), turn(2, [])]).values()].map(({ id }) => id)).toEqual(["plain", "special"]);
});

test("free slots go to the oldest turns that can use them", () => {
  const turns = [turn(5), turn(4), turn(3, ["gpu"], true), turn(2, ["gpu"], true), turn(1, ["arm"])];
  expect([...assignSlots([worker("a"), worker("b", { busy: 2 })], turns).keys()].map(({ since }) => since)).toEqual([2, 4]);
});

test("a heartbeat counts all waiting turns, and dates the oldest", () => {
  const member = worker("a", { waiting: summarize(Array.from({ length: 20 }, (_, index) => turn(20 - index))) });
  expect(reportedTurns(member).map(({ since }) => since)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  expect(Object.fromEntries(countWaiting([member, member]))).toEqual({ "": 0, gpu: 40 });
});
