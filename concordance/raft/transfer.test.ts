import { expect, test } from "vitest";
import { TestCluster } from "./testing/test-cluster.ts";

const transfer = (lab: TestCluster, to: string | null) => lab.input("a", { kind: "transfer", to });

test("leadership moves to the named node at once, although the voters still hear the leader", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  transfer(lab, "c");
  lab.deliver();
  expect(lab.node("c")).toMatchObject({ role: "leader", term: 2 });
  expect(lab.outputsOf("a", "transfer")).toEqual([{ kind: "transfer", to: "c", result: "done" }]);
});

test("the target receives all entries before it is asked to take over", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.propose("a", "x");
  lab.inFlight = [];
  transfer(lab, "b");
  expect(lab.inFlight).toEqual([]);
  lab.tick("a", 50);
  lab.deliver();
  expect(lab.node("b")).toMatchObject({ role: "leader" });
  expect(lab.applied("b").map(({ payload }) => payload)).toContain("x");
});

test("without a target, leadership moves to the voter with the closest log", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.propose("a", "x");
  lab.deliver(({ to }) => to !== "b");
  transfer(lab, null);
  lab.deliver();
  expect(lab.node("c").role).toBe("leader");
});

test("proposals are rejected during a transfer and accepted again after its timeout", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  transfer(lab, "b");
  lab.propose("a", "early");
  expect(lab.outcomes("a")).toEqual([{ id: "early", result: "refused", reason: "transferring", leader: "a" }]);
  for (let round = 0; round < 7; round += 1) {
    lab.tick("a", 50);
    lab.deliver(({ kind }) => kind !== "timeout_now");
  }
  expect(lab.outputsOf("a", "transfer")).toEqual([{ kind: "transfer", to: "b", result: "timed_out" }]);
  lab.propose("a", "late");
  lab.deliver();
  expect(lab.outcomes("a").at(-1)).toMatchObject({ id: "late", result: "committed" });
});

test.each(["x", "l"])("a transfer to %s, who is not a voter, is rejected", (to) => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.input("a", { kind: "change_membership", id: "l", change: { kind: "add", id: "l", address: "l:1", as: "learner" } });
  lab.deliver();
  transfer(lab, to);
  expect(lab.outputsOf("a", "transfer")).toEqual([{ kind: "transfer", to, result: "refused" }]);
});

test("a transfer to the leader itself succeeds at once", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  transfer(lab, "a");
  expect(lab.outputsOf("a", "transfer")).toEqual([{ kind: "transfer", to: "a", result: "done" }]);
  expect(lab.propose("a", "x").some(({ kind }) => kind === "persist")).toBe(true);
});

/** Delivers all messages. Only the disks of `b` and `c` respond. */
function deliver(lab: TestCluster): void {
  while (lab.inFlight.length > 0) {
    lab.deliver();
    for (const id of ["b", "c"]) lab.input(id, { kind: "persisted", id: lab.outputsOf(id, "persist").at(-1)?.id ?? 0 });
  }
}

function run(lab: TestCluster, ms: number): void {
  for (let passed = 0; passed < ms; passed += 50) {
    lab.tick("a", 50);
    deliver(lab);
  }
}

test("a leader whose disk does not respond for a second transfers leadership", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.persists = false;
  lab.propose("a", "x");
  deliver(lab);
  expect(lab.outcomes("a")).toMatchObject([{ id: "x", result: "committed" }]);
  run(lab, 900);
  expect(lab.node("a").role).toBe("leader");
  run(lab, 300);
  expect(lab.node("a").role).toBe("follower");
  const next = lab.node("b").role === "leader" ? "b" : "c";
  lab.propose(next, "y");
  deliver(lab);
  expect(lab.outcomes(next)).toMatchObject([{ id: "y", result: "committed" }]);
});

test("a leader keeps leading while its disk makes progress, and while no majority is ahead of it", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.persists = false;
  for (let round = 0; round < 6; round += 1) {
    lab.propose("a", `${round}`);
    deliver(lab);
    run(lab, 800);
    lab.input("a", { kind: "persisted", id: lab.outputsOf("a", "persist").at(-1)?.id ?? 0 });
  }
  lab.propose("a", "x");
  for (let passed = 0; passed < 3_000; passed += 50) {
    lab.tick("a", 50);
    // No disk responds.
    lab.deliver();
  }
  expect(lab.outputsOf("a", "transfer")).toEqual([]);
  expect(lab.node("a")).toMatchObject({ role: "leader", term: 1 });
});

test.each([400, 600, 1000])("if disks take %i ms and the leader exits during its transfer, the first election succeeds", (diskMs) => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.persists = false;
  transfer(lab, "b");
  lab.nodes.delete("a");
  lab.deliver();
  const endsAt = new Map<object, number>();
  // Three writes follow each other: the candidate's term, the voter's term, and its vote.
  for (let passed = 0; passed < 3 * diskMs + 100; passed += 10) {
    for (const id of ["b", "c"]) {
      lab.tick(id, 5);
      for (const write of lab.outputsOf(id, "persist")) {
        if (!endsAt.has(write)) endsAt.set(write, passed + diskMs);
        if (endsAt.get(write) === passed) lab.input(id, { kind: "persisted", id: write.id });
      }
      lab.deliver();
    }
  }
  expect(lab.node("b")).toMatchObject({ role: "leader", term: 2 });
});
