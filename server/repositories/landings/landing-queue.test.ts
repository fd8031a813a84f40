import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { effectsOf, othersMayHelp, placeOf, planOf, readyIn } from "./landing-queue.ts";
import { halvedSize } from "./steps/batch.ts";
import type { StoredLanding } from "./stored-landing.ts";

/** Returns landings named a, b, c and so on. */
function queueOf(...fields: object[]): StoredLanding[] {
  const common = { phase: "queue", way: "folder", round: 0, approval: { tests: { command: "test" } } };
  const named = (id: string) => ({ id, sessionId: id });
  return fields.map((own, index) => stub({ ...common, ...named(String.fromCharCode(97 + index)), createdAt: index, ...own }));
}

const ids = (landings: readonly StoredLanding[]) => landings.map(({ id }) => id).join("");
const REPAIRING = { phase: "repair", hasTurn: true, paths: ["log"], round: 1 };
const LEADER = { phase: "test", hasLane: true, testsEndAt: 0, candidate: { members: [{ landingId: "b" }, { landingId: "c" }] } };

test.each([
  ["only those with the same file wait for a repair", [REPAIRING, { paths: ["log", "b"] }, { paths: ["c"] }, {}], "cd"],
  ["an older landing waits for it too", [{ paths: ["log"] }, REPAIRING], ""],
  ["a repaired landing keeps its turn", [{ paths: ["log"] }, { ...REPAIRING, phase: "queue" }], "b"],
  ["nobody waits for a person", [{ ...REPAIRING, isPaused: true }, { paths: ["log"] }], "b"],
  ["a failed landing waits for the others", [{ deferredAt: 5 }, { phase: "repair" }, {}], "c"],
  ["and for the merge of a batch", [{ deferredAt: 5 }, { phase: "merge", entry: {} }], ""],
  ["but not for repairs, reviews or a server", [{ deferredAt: 5 }, { phase: "repair" }, { phase: "review" }, { phase: "prepare" }], "a"],
  ["nor for held, failed or later ones", [{ deferredAt: 5 }, { phase: "held" }, { deferredAt: 4 }, { createdAt: 6 }], "cad"],
  ["nor for one that waits for it", [{ ...REPAIRING, phase: "queue", deferredAt: 5 }, { paths: ["log"] }], "a"],
])("%s", (_name, fields, expected) => {
  expect(ids(readyIn(queueOf(...fields)))).toBe(expected);
});

test("a failed landing goes behind only those that can land now", () => {
  const mayHelp = (other: object) => {
    const queue = queueOf({ phase: "test" }, other);
    return othersMayHelp(queue[0] as StoredLanding, queue);
  };
  const task = { approval: { isInAdvance: true, head: "base" } };
  expect([{}, { ...task, cleared: "reviewed" }].filter((other) => !mayHelp(other))).toEqual([]);
  expect([{ phase: "wait" }, { phase: "repair" }, task, { deferredAt: 1 }, { way: "pull_request" }].filter(mayHelp)).toEqual([]);
});

test("a free lane goes to the next landing, and the members of a batch show its run", () => {
  const plan = (...fields: object[]) => planOf(queueOf(...fields)).map(([{ id }, event]) => [id, event]);
  expect(plan({}, {})).toEqual([["a", { type: "admitted" }]]);
  const placed = { type: "placed", isBatched: true, message: "Running test for 3 landings together" };
  expect(plan(LEADER, {}, { message: placed.message }, {})).toEqual([["b", placed]]);
});

test("a merge releases those that wait, and gives a free round to a repair of the same file", () => {
  const [landed, ...others] = queueOf({ phase: "landed", paths: ["log"] }, { phase: "wait" }, REPAIRING, { ...REPAIRING, paths: [] });
  expect(effectsOf(landed as StoredLanding, others).map(([{ id }, { type }]) => `${id} ${type}`)).toEqual(["b resumed", "c overtaken"]);
});

test("a place counts all landings, and names only visible sessions", () => {
  const queue = queueOf(LEADER, {}, {}, {}, REPAIRING, { paths: ["log"] });
  const [, member, , next, repairing, blocked] = queue.map((landing) => placeOf(landing, queue, new Set("bcdf")));
  const testsEndAt = "1970-01-01T00:00:00.000Z";
  expect(member).toEqual({ ahead: 0, batchSize: 3, testedWith: ["c"], waitsFor: [], testsEndAt });
  expect(next).toEqual({ ahead: 3, testedWith: [], waitsFor: ["b", "c"], testsEndAt });
  expect([repairing, blocked]).toEqual([undefined, { ahead: 5, testedWith: [], waitsFor: [] }]);
});

test.each([
  ["????", 4],
  ["???F", 2],
  ["??F", 1],
  ["?P?F", 2],
  ["F", 1],
])("the known results %s lead to a run of %d landings", (known, size) => {
  expect(halvedSize([...known].map((sign) => (sign === "?" ? undefined : { failures: Number(sign === "F") })))).toBe(size);
});
