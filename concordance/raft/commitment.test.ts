import { expect, test } from "vitest";
import type { RaftOptions } from "./options.ts";
import { entriesOf, TestCluster, withLog } from "./testing/test-cluster.ts";

test("a leader sends entries before they are durable, but counts itself only afterwards", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.persists = false;
  lab.propose("a", "x");
  expect(lab.inFlight.filter(({ kind }) => kind === "append_request").length).toBe(2);
  lab.persists = true;
  // Messages between the leader and one follower only.
  lab.nodes.delete("c");
  const persisted = lab.outputsOf("a", "persist").at(-1)?.id ?? 0;
  lab.deliver();
  expect(lab.node("b").log.lastIndex).toBe(2);
  expect(lab.node("a").commit).toBe(1);
  lab.input("a", { kind: "persisted", id: persisted });
  expect(lab.node("a").commit).toBe(2);
});

/** A leader whose disk does not respond while others acknowledge the given proposals. It does not hand over. */
function withStalledLeader(options: Partial<RaftOptions>, ...payloads: readonly string[]): TestCluster {
  const lab = new TestCluster(["a", "b", "c"], { options, flaws: { stalledDiskKept: true } });
  lab.elect("a");
  lab.deliver();
  for (const payload of payloads) {
    lab.persists = false;
    lab.propose("a", payload);
    lab.persists = true;
    lab.deliver();
  }
  return lab;
}

test("a majority of followers is enough: clients do not wait for the leader's disk", () => {
  const lab = withStalledLeader({}, "x");
  expect(lab.node("a")).toMatchObject({ commit: 2, applied: 2 });
  expect(lab.node("a").writes.durableIndex).toBe(1);
  expect(lab.outcomes("a")).toEqual([{ id: "x", result: "committed", index: 2 }]);
});

test("a snapshot is not ahead of the log on the disk, and after twice the number of entries the state briefly waits for it", () => {
  const lab = withStalledLeader({ snapshotThreshold: 3 }, "2", "3", "4", "5", "6", "7", "8");
  expect(lab.outputsOf("a", "snapshot_needed")).toEqual([]);
  expect(lab.node("a")).toMatchObject({ commit: 8, applied: 6 });
  const { id } = lab.outputsOf("a", "persist").at(-1) ?? { id: 0 };
  lab.input("a", { kind: "persisted", id });
  expect(lab.outputsOf("a", "snapshot_needed")).toMatchObject([{ snapshot: { index: 8 } }]);
  expect(lab.node("a").applied).toBe(8);
});

test("a leader whose disk does not respond and that hands over to nobody continues until its log is full", () => {
  const options = { payloadBytes: (payload: unknown) => String(payload).length, snapshotThreshold: 3, maxLogBytes: 100_000 };
  const lab = withStalledLeader(options, "first");
  let slow = 0;
  let last = 0;
  for (let at = 0; at < 700; at += 1) {
    lab.persists = false;
    lab.propose("a", `${at}`);
    lab.persists = true;
    lab.deliver();
    lab.persists = false;
    lab.tick("a", 10);
    lab.persists = true;
    lab.deliver();
    const { applied } = lab.node("a");
    if (applied === last) slow += 1;
    last = applied;
  }
  expect(lab.node("a").writes.durableIndex).toBe(1);
  expect(lab.outputsOf("a", "snapshot_needed")).toEqual([]);
  expect(last).toBe(702);
  // It waits for its disk for 100 ms after 6, 12, 24, … and 384 entries.
  expect(slow).toBeLessThanOrEqual(7 * 11);
});

test("a follower acknowledges only durable entries", () => {
  const lab = new TestCluster([], { persists: false });
  lab.start("a", withLog(8));
  const message = { kind: "append_request", cluster: "lab", from: "b", to: "a", term: 8, prevIndex: 0, prevTerm: 0, commit: 0 } as const;
  lab.input("a", { kind: "message", message: { ...message, entries: entriesOf(8, 8) } });
  expect(lab.inFlight).toEqual([]);
  lab.input("a", { kind: "persisted", id: 1 });
  expect(lab.inFlight).toMatchObject([{ kind: "append_response", match: 2 }]);
});

test("a write that is truncated before it completes makes nothing durable", () => {
  const lab = new TestCluster([], { persists: false });
  lab.start("a", withLog(8));
  const message = { kind: "append_request", cluster: "lab", to: "a", prevIndex: 0, prevTerm: 0, commit: 0 } as const;
  lab.input("a", { kind: "message", message: { ...message, from: "b", term: 8, entries: entriesOf(8, 8, 8) } });
  lab.input("a", { kind: "message", message: { ...message, from: "c", term: 9, entries: entriesOf(8, 9) } });
  lab.input("a", { kind: "message", message: { ...message, from: "b", term: 10, entries: entriesOf(8, 8, 8) } });
  lab.input("a", { kind: "persisted", id: 1 });
  // The write that replaces entry 2 is in progress.
  expect(lab.node("a").writes.durableIndex).toBe(1);
  lab.input("a", { kind: "persisted", id: 3 });
  expect(lab.node("a").writes.durableIndex).toBe(3);
});

test("an entry of an earlier term is committed only together with one of the leader's own term (figure 8)", () => {
  const lab = new TestCluster([]);
  lab.start("a", withLog(3, 1, 2));
  lab.start("b", withLog(3, 1, 2));
  lab.start("c", withLog(3, 1));
  // Only the entry of term 2 reaches c, so a majority has it.
  lab.elect("a", ({ from, to, kind }) => kind.startsWith("vote") || [from, to].includes("nobody"));
  lab.tick("a", 50);
  lab.deliver((message) => message.to !== "b" && (message.kind !== "append_request" || message.entries.every(({ term }) => term < 4)));
  expect(lab.node("a").commit).toBe(0);
  lab.tick("a", 50);
  lab.deliver();
  expect(lab.node("a").commit).toBe(3);
});

test("a proposal is resolved after it was applied", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.propose("a", "x", "y");
  lab.deliver();
  expect(lab.outcomes("a")).toEqual([
    { id: "x", result: "committed", index: 2 },
    { id: "y", result: "committed", index: 3 },
  ]);
  const kinds = lab.outputs.get("a")?.map(({ kind }) => kind) ?? [];
  expect(kinds.lastIndexOf("apply")).toBeLessThan(kinds.lastIndexOf("proposals"));
});

test("a node that is not the leader rejects proposals and names the leader", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.propose("b", "x");
  expect(lab.outcomes("b")).toEqual([{ id: "x", result: "refused", reason: "not_leader", leader: "a" }]);
});

test("a proposal of a former leader is superseded when another entry is committed in its place", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.propose("a", "lost");
  lab.inFlight = [];
  lab.elect("b", ({ from, to }) => from !== "a" && to !== "a");
  expect(lab.outcomes("a")).toEqual([]);
  lab.tick("b", 50);
  lab.deliver();
  lab.tick("b", 50);
  lab.deliver();
  expect(lab.outcomes("a")).toEqual([{ id: "lost", result: "superseded" }]);
});

test("a proposal of a former leader counts as committed when its successor commits it", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.propose("a", "kept");
  lab.deliver(({ kind, to }) => kind === "append_request" && to === "b");
  lab.elect("b", ({ from, to }) => from !== "a" && to !== "a");
  lab.tick("b", 50);
  lab.deliver();
  lab.tick("b", 50);
  lab.deliver();
  expect(lab.outcomes("a")).toEqual([{ id: "kept", result: "committed", index: 2 }]);
});
