import { expect, test } from "vitest";
import type { Restored } from "./create-raft.ts";
import type { Message } from "./messages.ts";
import type { RaftState } from "./state.ts";
import { TestCluster, voters, withLog } from "./testing/test-cluster.ts";

/** Returns the content of a node's data folder. */
function folderOf({ term, vote, log, snapshot, acknowledgements, dataLoss }: RaftState): Restored {
  const base = { index: log.baseIndex, term: log.baseTerm };
  const entries = log.slice(log.baseIndex + 1, log.lastIndex);
  return { hardState: { term, vote }, snapshot, base, entries, acknowledgements: acknowledgements.all, dataLoss };
}

const without =
  (...ids: readonly string[]) =>
  ({ from, to }: Message) =>
    !ids.includes(from) && !ids.includes(to);

/** Returns a cluster led by `a` with three entries, and copies of all folders after the first one. */
function cluster(): { lab: TestCluster; copies: Map<string, Restored> } {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  const copies = new Map([...lab.nodes].map(([id, raft]) => [id, folderOf(raft)]));
  lab.propose("a", "x", "y");
  lab.deliver();
  // Two rounds: the first reports the commit index, the second what all have acknowledged.
  for (let round = 0; round < 2; round += 1) {
    lab.tick("a", 50);
    lab.deliver();
  }
  return { lab, copies };
}

const lossOf = (lab: TestCluster, id: string) => lab.outputsOf(id, "data_lost").at(0)?.loss;

test("a node with an older data folder notices it at the first heartbeat, and stops", () => {
  const { lab, copies } = cluster();
  lab.start("c", copies.get("c"));
  lab.tick("a", 50);
  lab.deliver();
  expect(lossOf(lab, "c")).toEqual({ acknowledged: { term: 1, index: 3 }, found: { term: 1, index: 1 } });
  for (const input of [{ kind: "tick" }, { kind: "read", ids: ["r"] }] as const) {
    lab.now += 10_000;
    expect(lab.input("c", input)).toEqual([expect.objectContaining({ kind: "data_lost" })]);
  }
});

test("a leader without the list of acknowledgements reveals the loss by its commit index", () => {
  const { lab, copies } = cluster();
  lab.start("c", { ...copies.get("c"), acknowledgements: [] } as Restored);
  const message = { kind: "heartbeat", cluster: "lab", from: "a", to: "c", term: 1, commit: 3, round: 9 } as const;
  lab.input("c", { kind: "message", message });
  expect(lossOf(lab, "c")).toMatchObject({ acknowledged: { index: 3 } });
});

test("a node with an older data folder does not elect a leader that lacks what both had acknowledged", () => {
  const { lab, copies } = cluster();
  // Only `a` and `c` have this entry, but `b` is told that `c` has it.
  lab.propose("a", "z");
  lab.deliver(({ kind, to }) => to !== "b" || kind === "heartbeat");
  lab.tick("a", 50);
  lab.deliver(({ kind, to }) => to !== "b" || kind === "heartbeat");
  expect(lab.node("b").log.lastIndex).toBe(3);
  lab.start("c", copies.get("c"));
  lab.tick("b", 400);
  lab.deliver(without("a"));
  expect(lossOf(lab, "c")).toMatchObject({ acknowledged: { index: 4 } });
  expect(lab.node("b").role).not.toBe("leader");
});

test("the loss is noticed after a restart of all nodes, also by a candidate, which gets no votes", () => {
  const { lab, copies } = cluster();
  for (const id of ["a", "b"]) lab.start(id, folderOf(lab.node(id)));
  lab.start("c", copies.get("c"));
  lab.tick("c", 400);
  lab.deliver();
  expect(lossOf(lab, "c")).toBeDefined();
  lab.elect("b");
  expect(lab.node("b").commit).toBe(4);
});

test("a forgotten vote is noticed", () => {
  const { lab } = cluster();
  const before = folderOf(lab.node("c"));
  // `b` is elected by `c`, and has no contact after that.
  lab.tick("b", 400);
  lab.deliver(({ kind, from, to }) => kind.startsWith("vote") && from !== "a" && to !== "a");
  expect(lab.node("b")).toMatchObject({ role: "leader", term: 2 });
  lab.inFlight = [];
  lab.start("c", before);
  lab.tick("b", 50);
  lab.deliver(without("a"));
  expect(lossOf(lab, "c")).toMatchObject({ acknowledged: { term: 2 }, found: { term: 1 } });
});

/** Restarts `a` with a copy whose last entries were replaced by as many of the leader `b`. @param term that of the copy */
function withReplacedEntries(term: number): TestCluster {
  const { lab } = cluster();
  lab.propose("a", "never committed", "neither");
  lab.inFlight = [];
  const copy = { ...folderOf(lab.node("a")), hardState: { term, vote: null } };
  lab.elect("b", without("a"));
  lab.propose("b", "z");
  lab.tick("b", 50);
  lab.deliver();
  expect(lab.node("a")).toMatchObject({ commit: 5, log: { lastIndex: 5, lastTerm: 2 } });
  lab.start("a", copy);
  return lab;
}

const HEARTBEAT = { kind: "heartbeat", cluster: "lab", from: "b", to: "a", term: 2, commit: 5, round: 9 } as const;

test("a copy of an earlier term with enough entries is noticed by the commit index of a later one", () => {
  const lab = withReplacedEntries(1);
  lab.input("a", { kind: "message", message: HEARTBEAT });
  expect(lossOf(lab, "a")).toMatchObject({ acknowledged: { term: 2 }, found: { term: 1 } });
});

test("a copy with entries that were never committed applies none of them, and is noticed at the next write", () => {
  const lab = withReplacedEntries(2);
  lab.input("a", { kind: "message", message: HEARTBEAT });
  expect(lab.applied("a").map(({ payload }) => payload)).not.toContain("never committed");
  lab.propose("b", "next");
  lab.deliver();
  expect(lossOf(lab, "a")).toMatchObject({ acknowledged: { index: 5 } });
});

test("a noticed loss outlasts a restart", () => {
  const { lab, copies } = cluster();
  lab.start("c", copies.get("c"));
  lab.tick("a", 50);
  lab.deliver();
  lab.start("c", folderOf(lab.node("c")));
  expect(lossOf(lab, "c")).toBeDefined();
});

test("a restart with the complete folder is no loss, and neither are entries that another leader replaces", () => {
  const { lab } = cluster();
  lab.propose("a", "never committed", "neither");
  lab.inFlight = [];
  lab.start("a", folderOf(lab.node("a")));
  lab.elect("b", without("a"));
  lab.tick("b", 50);
  lab.deliver();
  lab.tick("b", 50);
  lab.deliver();
  expect([...lab.nodes.keys()].map((id) => lossOf(lab, id))).toEqual([undefined, undefined, undefined]);
  expect(lab.node("a").log.lastIndex).toBe(4);
});

test("delayed and repeated messages cause no false alarm", () => {
  const { lab } = cluster();
  const old: Message[] = [];
  lab.propose("a", "1", "2", "3");
  lab.deliver((message) => old.push(message) > 0);
  lab.elect("b");
  for (const message of [...old, ...old.reverse()]) lab.input(message.to, { kind: "message", message });
  lab.deliver();
  expect([...lab.nodes.keys()].map((id) => lossOf(lab, id))).toEqual([undefined, undefined, undefined]);
});

test("a removed node can be added again with an empty folder", () => {
  const { lab } = cluster();
  const change = (wanted: object) => lab.input("a", { kind: "change_membership", id: "change", change: wanted as never });
  change({ kind: "remove", id: "c" });
  lab.deliver();
  lab.tick("a", 50);
  lab.deliver();
  lab.start("c");
  change({ kind: "add", id: "c", address: "c:4100", as: "voter" });
  lab.deliver();
  lab.tick("a", 50);
  lab.deliver();
  expect(lossOf(lab, "c")).toBeUndefined();
  expect(lab.node("c").log.lastIndex).toBe(lab.node("a").log.lastIndex);
});

test("a node that was added again with an empty folder is not confused by a member that only knows the old one", () => {
  const lab = new TestCluster(["a", "b", "c", "d", "e"], { options: { maxAppendEntries: 1, maxInflight: 1 } });
  lab.elect("a");
  lab.propose("a", "x", "y");
  for (let round = 0; round < 3; round += 1) {
    lab.tick("a", 50);
    lab.deliver();
  }
  expect(lab.node("e").acknowledgements.indexOf("c")).toBe(3);
  const change = (wanted: object) => lab.input("a", { kind: "change_membership", id: "change", change: wanted as never });
  change({ kind: "remove", id: "c" });
  lab.deliver(without("e"));
  lab.start("c");
  change({ kind: "add", id: "c", address: "c:4100", as: "voter" });
  // It has only received the first entry when `e` returns.
  const isFirst = (message: Message) => message.to !== "c" || message.kind !== "append_request" || message.prevIndex !== 1;
  for (let round = 0; round < 3; round += 1) {
    lab.tick("a", 50);
    lab.deliver((message) => without("e")(message) && isFirst(message));
  }
  expect(lab.node("c").log.lastIndex).toBe(1);
  lab.tick("e", 0);
  lab.input("e", { kind: "tick" });
  for (let round = 0; round < 3; round += 1) {
    lab.deliver(isFirst);
    lab.tick("a", 50);
  }
  expect(lossOf(lab, "c")).toBeUndefined();
  for (let round = 0; round < 10; round += 1) {
    lab.deliver();
    lab.tick("a", 50);
  }
  expect(lab.node("a").memberships.current.map(({ id, role }) => `${id} ${role}`)).toContain("c voter");
  expect([...lab.nodes.keys()].map((id) => lossOf(lab, id))).toEqual(Array.from({ length: 5 }, () => undefined));
});

test("a member that was removed without being informed neither votes nor starts elections, until it is added again", () => {
  const lab = new TestCluster([]);
  lab.start("a", withLog(5, 1, 3, 5));
  expect(lab.input("a", { kind: "not_a_member" })).toContainEqual({ kind: "removed" });
  lab.tick("a", 10_000);
  expect(lab.node("a").role).toBe("follower");
  const request = {
    kind: "vote_request",
    cluster: "lab",
    from: "b",
    to: "a",
    term: 6,
    pre: false,
    lastIndex: 9,
    lastTerm: 5,
    transfer: false,
  } as const;
  lab.input("a", { kind: "message", message: request });
  expect(lab.inFlight).toMatchObject([{ kind: "vote_response", granted: false }]);
  const entry = { index: 4, term: 6, kind: "membership", payload: voters("a", "b", "z") } as const;
  const append = {
    kind: "append_request",
    cluster: "lab",
    from: "b",
    to: "a",
    term: 6,
    prevIndex: 3,
    prevTerm: 5,
    entries: [entry],
    commit: 0,
  } as const;
  lab.input("a", { kind: "message", message: append });
  lab.tick("a", 10_000);
  expect(lab.node("a").role).toBe("pre_candidate");
});
