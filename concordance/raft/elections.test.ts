import { expect, test } from "vitest";
import type { VoteRequest } from "./messages.ts";
import { TestCluster, voters, withLog } from "./testing/test-cluster.ts";

const request = (fields: Partial<VoteRequest>): VoteRequest => ({
  kind: "vote_request",
  cluster: "lab",
  from: "b",
  to: "a",
  term: 6,
  pre: false,
  lastIndex: 3,
  lastTerm: 5,
  transfer: false,
  ...fields,
});

test("a node that hears no leader for an election timeout is elected and commits a no-op entry", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  expect(lab.node("a").term).toBe(1);
  expect(lab.applied("a")).toMatchObject([{ index: 1, term: 1, kind: "noop" }]);
  expect(lab.node("b")).toMatchObject({ role: "follower", leader: "a", term: 1, vote: "a" });
});

test("a node requests a timer at a random time within the election timeouts", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  expect(lab.outputsOf("a", "timer")).toEqual([{ kind: "timer", at: 1000 + 225 }]);
  lab.tick("a", 224);
  expect(lab.node("a").role).toBe("follower");
  lab.tick("a", 1);
  expect(lab.node("a").role).toBe("pre_candidate");
});

test("a pre-vote changes no terms", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.tick("a", 400);
  expect(lab.inFlight).toMatchObject([
    { kind: "vote_request", pre: true, term: 1, to: "b" },
    { kind: "vote_request", pre: true, term: 1, to: "c" },
  ]);
  expect(lab.node("a").term).toBe(0);
  lab.deliver(({ kind }) => kind === "vote_request");
  expect([...lab.nodes.values()].map(({ term, vote }) => [term, vote])).toEqual([
    [0, null],
    [0, null],
    [0, null],
  ]);
});

test("an isolated node does not increase its term and does not disturb the cluster when it returns", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  for (let round = 0; round < 20; round += 1) {
    lab.tick("a", 50);
    lab.tick("c", 0);
    lab.deliver(({ from, to }) => from !== "c" && to !== "c");
  }
  expect(lab.node("c")).toMatchObject({ role: "pre_candidate", term: 1 });
  // After its return it starts an election before hearing the leader.
  for (let round = 0; round < 10; round += 1) {
    lab.tick("a", 50);
    lab.deliver(({ to }) => to !== "c");
    lab.tick("c", 0);
    lab.deliver(({ kind }) => kind.startsWith("vote"));
  }
  expect(lab.node("a")).toMatchObject({ role: "leader", term: 1 });
});

test.each([
  { claim: "as long and as new", lastIndex: 3, lastTerm: 5, granted: true },
  { claim: "longer", lastIndex: 4, lastTerm: 5, granted: true },
  { claim: "shorter, but of a later term", lastIndex: 1, lastTerm: 6, granted: true },
  { claim: "shorter", lastIndex: 2, lastTerm: 5, granted: false },
  { claim: "longer, but of an earlier term", lastIndex: 9, lastTerm: 4, granted: false },
])("a candidate whose log is $claim: vote and pre-vote are $granted", ({ lastIndex, lastTerm, granted }) => {
  for (const pre of [false, true]) {
    const lab = new TestCluster([]);
    lab.start("a", withLog(5, 1, 3, 5));
    lab.input("a", { kind: "message", message: request({ pre, lastIndex, lastTerm }) });
    expect(lab.inFlight).toMatchObject([{ kind: "vote_response", pre, granted, to: "b" }]);
  }
});

test("a node votes once per term, but repeats the vote for the same candidate", () => {
  const lab = new TestCluster([]);
  lab.start("a", withLog(5, 1, 3, 5));
  for (const from of ["b", "c", "b"]) lab.input("a", { kind: "message", message: request({ from }) });
  expect(lab.inFlight.map((message) => message.kind === "vote_response" && message.granted)).toEqual([true, false, true]);
});

test("a vote is sent only when it and its term are durable", () => {
  const lab = new TestCluster([], { persists: false });
  lab.start("a", withLog(5, 1, 3, 5));
  const outputs = lab.input("a", { kind: "message", message: request({}) });
  expect(outputs).toContainEqual(expect.objectContaining({ kind: "persist", id: 1, hardState: { term: 6, vote: "b" } }));
  expect(lab.inFlight).toEqual([]);
  lab.input("a", { kind: "persisted", id: 1 });
  expect(lab.inFlight).toMatchObject([{ kind: "vote_response", granted: true, term: 6 }]);
});

test("a candidate requests votes, and counts its own, only when its term is durable", () => {
  const lab = new TestCluster(["a", "b", "c"], { persists: false });
  lab.tick("a", 400);
  lab.deliver(({ to, kind }) => to === "b" || kind === "vote_response");
  expect(lab.node("a")).toMatchObject({ role: "candidate", term: 1 });
  expect(lab.inFlight).toEqual([]);
  expect(lab.node("a").votes.size).toBe(0);
  lab.input("a", { kind: "persisted", id: 1 });
  expect(lab.inFlight.map(({ kind, to }) => [kind, to])).toEqual([
    ["vote_request", "b"],
    ["vote_request", "c"],
  ]);
});

test("a node that hears a leader neither votes nor enters the candidate's term", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  const message = request({ from: "c", to: "b", term: 9, lastIndex: 9, lastTerm: 9 });
  lab.input("b", { kind: "message", message });
  expect(lab.node("b").term).toBe(1);
  expect(lab.inFlight).toEqual([]);
  lab.now += 150;
  lab.input("b", { kind: "message", message });
  expect(lab.node("b").term).toBe(9);
});

test("a leader that hears no majority for an election timeout steps down", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  for (let round = 0; round < 6; round += 1) {
    lab.tick("a", 50);
    lab.deliver(({ from, to }) => from === "c" || to === "c");
  }
  expect(lab.node("a").role).toBe("leader");
  for (let round = 0; round < 7; round += 1) {
    lab.tick("a", 50);
    lab.inFlight = [];
  }
  expect(lab.node("a")).toMatchObject({ role: "follower", leader: null, term: 1 });
});

test("a leader of an earlier term learns the later one from the response to its append", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.elect("b", ({ to }) => to !== "a");
  lab.propose("a", "late");
  lab.deliver();
  expect(lab.node("a")).toMatchObject({ role: "follower", term: 2 });
});

test("a single node leads at once", () => {
  const lab = new TestCluster(["a"]);
  expect(lab.node("a")).toMatchObject({ role: "leader", term: 1, commit: 1 });
});

test("a node without a membership never starts an election", () => {
  const lab = new TestCluster([]);
  lab.start("x");
  lab.tick("x", 10_000);
  expect(lab.node("x")).toMatchObject({ role: "follower", term: 0 });
  expect(lab.inFlight).toEqual([]);
});

test("a learner votes when asked but never starts an election", () => {
  const lab = new TestCluster([]);
  const membership = [...voters("a", "b"), { id: "l", address: "l:4100", role: "learner" } as const];
  lab.start("l", { ...withLog(5, 1), snapshot: { index: 0, term: 0, membership } });
  lab.tick("l", 1000);
  expect(lab.node("l").role).toBe("follower");
  lab.input("l", { kind: "message", message: request({ to: "l" }) });
  expect(lab.inFlight).toMatchObject([{ kind: "vote_response", granted: true }]);
});

test("a candidate has a complete timeout after its pre-vote, and after its term is durable", () => {
  const lab = new TestCluster(["a", "b", "c"], { persists: false });
  lab.tick("a", 400);
  lab.now += 200;
  lab.deliver(({ to, kind }) => to === "b" || kind === "vote_response");
  lab.tick("a", 200);
  expect(lab.node("a").role).toBe("candidate");
  lab.input("a", { kind: "persisted", id: 1 });
  lab.tick("a", 200);
  expect(lab.node("a").role).toBe("candidate");
  lab.tick("a", 50);
  expect(lab.node("a").role).toBe("pre_candidate");
});

/** Lets a follower give up a leader that is alive. */
function raiseFalseAlarm(lab: TestCluster, silence: number): void {
  lab.tick("c", silence);
  expect(lab.node("c").leader).toBeNull();
  lab.inFlight = [];
  lab.tick("a", 0);
  lab.deliver(({ from, to }) => from === "a" && to === "c");
  expect(lab.node("c").leader).toBe("a");
}

test("a follower that has given up a living leader waits twice as long for the next 30 s", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  raiseFalseAlarm(lab, 225);
  lab.tick("c", 449);
  expect(lab.node("c").role).toBe("follower");
  lab.tick("c", 1);
  expect(lab.node("c").role).toBe("pre_candidate");
  lab.now += 30_000;
  lab.tick("a", 0);
  lab.deliver(({ from, to }) => from === "a" && to === "c");
  lab.tick("c", 225);
  expect(lab.node("c").role).toBe("pre_candidate");
});
