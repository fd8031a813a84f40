import { expect, test } from "vitest";
import { chooseOffender } from "./choose-offender.ts";

type Row = [pid: number, parent: number, name: string, use: number];
const SANDBOX: Row[] = [
  [1, 0, "init", 1],
  [2, 1, "runner", 7],
  [3, 2, "agent", 11],
];
const many = (count: number, parent: number, name: string) => Array.from({ length: count }, (_, n): Row => [100 + n, parent, name, 1]);

function offenderAmong(...rows: Row[]): [name: string, killed: number] | null {
  const all = [...SANDBOX, ...rows];
  const tree = all.map(([pid, parent, name]) => ({ pid, parent, name }));
  const offender = chooseOffender(tree, [1, 2], new Map(all.map(([pid, , , use]) => [pid, use])));
  return offender && [offender.name, offender.pids.length];
}

test("the smallest command that explains the use is blamed, not the agent that has started it", () => {
  expect(offenderAmong([4, 3, "sh", 1], [5, 4, "hog", 90])).toEqual(["hog", 1]);
  expect(offenderAmong([4, 3, "sh", 1], [5, 4, "make", 1], ...many(90, 5, "cc"))).toEqual(["make", 91]);
  expect(offenderAmong([4, 3, "a", 30], [5, 3, "b", 31], [6, 3, "c", 30])).toEqual(["b", 1]);
});

test("the agent is blamed if it uses more than its commands", () => {
  expect(offenderAmong([4, 3, "server", 9])).toEqual(["agent", 2]);
});

test("orphans count together", () => {
  expect(offenderAmong(...many(90, 1, "daemon"))).toEqual(["daemon", 90]);
});

test("nobody is blamed alone if the runner uses more than any command", () => {
  expect(chooseOffender([{ pid: 3, parent: 2, name: "agent" }], [1, 2], new Map([[2, 50]]).set(3, 20))).toBeNull();
});
