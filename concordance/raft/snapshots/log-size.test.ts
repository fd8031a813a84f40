import { expect, test } from "vitest";
import { shape, TestCluster, withLog } from "../testing/test-cluster.ts";

/** Sizes for payloads of 1,000 characters. Each entry takes 128 bytes more. */
const options = {
  payloadBytes: (payload: unknown) => String(payload).length,
  snapshotBytes: 3_000,
  snapshotTrailingBytes: 0,
  maxLogBytes: 10_000,
  maxWaitingBytes: 5_000,
};
const LARGE = "v".repeat(1_000);
const large = (count: number) => Array.from({ length: count }, (_, at) => `${at}${LARGE}`.slice(0, 1_000));

test("a snapshot is requested by the size of the applied entries, and the log before it is deleted", () => {
  const lab = new TestCluster(["a"], { options });
  lab.propose("a", ...large(2));
  expect(lab.outputsOf("a", "snapshot_needed")).toEqual([]);
  lab.propose("a", LARGE);
  expect(lab.outputsOf("a", "snapshot_needed")).toMatchObject([{ snapshot: { index: 4 } }]);
  lab.input("a", { kind: "snapshot_taken", index: 4 });
  expect(shape(lab.node("a"))).toBe("");
  expect(lab.node("a").log.bytes).toBe(0);
});

test("proposals wait in order while the log is full, and further ones are rejected", () => {
  const lab = new TestCluster(["a"], { options });
  lab.propose("a", ...large(20));
  const { log, waiting } = lab.node("a");
  expect(log.bytes).toBeGreaterThanOrEqual(options.maxLogBytes);
  expect(log.bytes).toBeLessThan(options.maxLogBytes + 1_128);
  expect(waiting.bytes).toBe(5_000);
  const refused = lab.outcomes("a").filter((outcome) => (outcome as { result: string }).result === "refused");
  expect(refused).toHaveLength(20 - (log.lastIndex - 1) - 5);
  expect(refused[0]).toMatchObject({ reason: "overloaded" });
  lab.input("a", { kind: "snapshot_taken", index: log.lastIndex });
  expect(lab.applied("a").flatMap(({ payload }) => (payload === null ? [] : [payload]))).toEqual(large(20).slice(0, log.lastIndex - 1));
  expect(waiting.proposals).toEqual([]);
});

test("proposals that waited for room are rejected when the leader steps down", () => {
  const lab = new TestCluster(["a", "b", "c"], { options });
  lab.elect("a");
  lab.propose("a", ...large(12));
  const waiting = lab.node("a").waiting.proposals.map(({ id }) => id);
  expect(waiting.length).toBeGreaterThan(0);
  lab.inFlight = [];
  lab.elect("b", ({ from, to }) => from !== "a" && to !== "a");
  lab.tick("b", 50);
  lab.deliver();
  for (const id of waiting) expect(lab.outcomes("a")).toContainEqual({ id, result: "refused", reason: "not_leader", leader: null });
});

test("unanswered appends to a follower are limited by their size", () => {
  const lab = new TestCluster(["a", "b", "c"], { options: { ...options, maxAppendEntries: 1, maxInflightBytes: 2_000 } });
  lab.elect("a");
  lab.propose("a", ...large(6));
  expect(lab.inFlight.filter(({ kind, to }) => kind === "append_request" && to === "b")).toHaveLength(2);
  // All of them are lost. After a heartbeat, the follower reports what it lacks.
  lab.inFlight = [];
  lab.tick("a", 50);
  lab.deliver();
  expect(lab.node("b").log.lastIndex).toBe(7);
});

test("a follower ignores appends while its log is full and its snapshot is being written", () => {
  const lab = new TestCluster(["a", "b"], { options: { ...options, maxLogBytes: 100_000 } });
  lab.elect("a");
  Object.assign(lab.node("b").options, { maxLogBytes: 4_000 });
  lab.propose("a", ...large(4));
  lab.deliver();
  lab.tick("a", 50);
  lab.deliver();
  expect(lab.node("b").snapshotAsked).toBe(5);
  lab.propose("a", "later");
  lab.deliver();
  expect(lab.node("b").log.lastIndex).toBe(5);
  lab.input("b", { kind: "snapshot_taken", index: 5 });
  lab.tick("a", 50);
  lab.deliver();
  expect(lab.node("b").log.lastIndex).toBe(6);
});

test("a follower ignores appends while its log is full and its disk is behind the committed entries", () => {
  const lab = new TestCluster([], { options, persists: false });
  const { log } = lab.start("a", withLog(1, 1));
  const appendCommitted = () => {
    const index = log.lastIndex + 1;
    const entries = [{ index, term: 1, kind: "command", payload: LARGE }] as const;
    const request = { kind: "append_request", prevIndex: index - 1, prevTerm: 1, entries, commit: index } as const;
    lab.input("a", { kind: "message", message: { cluster: "lab", from: "b", to: "a", term: 1, ...request } });
  };
  for (let count = 0; count < 30; count += 1) appendCommitted();
  expect(log.lastIndex).toBe(10);
  lab.persists = true;
  for (const { id } of lab.outputsOf("a", "persist")) lab.input("a", { kind: "persisted", id });
  lab.input("a", { kind: "snapshot_taken", index: lab.node("a").snapshotAsked });
  appendCommitted();
  expect(log.lastIndex).toBe(11);
});

test("a follower whose log is full deletes the entries before its snapshot that a crash has left", () => {
  const lab = new TestCluster([], { options });
  const restored = withLog(1);
  const entries = large(10).map((payload, at) => ({ index: at + 1, term: 1, kind: "command", payload }) as const);
  const { log } = lab.start("a", { ...restored, entries, snapshot: { ...restored.snapshot, index: 9, term: 1 } });
  const request = { kind: "append_request", prevIndex: 10, prevTerm: 1, entries: [], commit: 9 } as const;
  lab.input("a", { kind: "message", message: { cluster: "lab", from: "b", to: "a", term: 1, ...request } });
  expect(lab.outputsOf("a", "compact")).toMatchObject([{ index: 9 }]);
  expect(log.bytes).toBe(1_128);
});
