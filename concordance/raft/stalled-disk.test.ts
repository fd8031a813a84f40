import { expect, test } from "vitest";
import { TestCluster } from "./testing/test-cluster.ts";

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
