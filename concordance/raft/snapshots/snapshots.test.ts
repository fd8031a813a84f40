import { expect, test } from "vitest";
import type { SnapshotChunk } from "../messages.ts";
import { shape, TestCluster, voters, withLog } from "../testing/test-cluster.ts";

const options = { snapshotThreshold: 4, snapshotTrailing: 0 };

/** Starts a leader that has compacted its log before it first hears c. */
function compacted(): TestCluster {
  const lab = new TestCluster(["a", "b", "c"], { options });
  lab.elect("a", ({ from, to }) => from !== "c" && to !== "c");
  lab.propose("a", "1", "2", "3");
  lab.deliver(({ from, to }) => from !== "c" && to !== "c");
  lab.input("a", { kind: "snapshot_taken", index: 4 });
  return lab;
}

/** Sends the chunks requested by the leader, from a snapshot of the given size. */
function sendChunks(lab: TestCluster, outputs: ReturnType<TestCluster["input"]>, size = 10, chunk = 4): void {
  for (const output of outputs) {
    if (output.kind !== "send_snapshot_chunk") continue;
    const end = Math.min(size, output.message.offset + chunk);
    lab.inFlight.push({ ...output.message, data: `${output.message.offset}-${end}`, done: end === size });
  }
}

const written = (lab: TestCluster, nextOffset: number, valid = true) =>
  lab.input("c", { kind: "snapshot_chunk_written", index: 4, nextOffset, valid });

/** Delivers messages and sends requested chunks until nothing is left. */
function exchange(lab: TestCluster): void {
  for (let message = lab.inFlight.shift(); message !== undefined; message = lab.inFlight.shift()) {
    sendChunks(lab, lab.input(message.to, { kind: "message", message }));
  }
}

test("a snapshot is requested after enough applied entries, with the membership of that index", () => {
  const lab = compacted();
  expect(lab.outputsOf("a", "snapshot_needed")).toEqual([
    { kind: "snapshot_needed", snapshot: { index: 4, term: 1, membership: voters("a", "b", "c") } },
  ]);
});

test("the log before a durable snapshot is compacted, except for its tail", () => {
  const lab = compacted();
  expect(lab.outputsOf("a", "compact")).toEqual([{ kind: "compact", index: 4, term: 1 }]);
  expect(shape(lab.node("a"))).toBe("");
  const other = new TestCluster(["a"], { options: { ...options, snapshotTrailing: 3 } });
  other.propose("a", "1", "2", "3");
  other.input("a", { kind: "snapshot_taken", index: 4 });
  expect(other.outputsOf("a", "compact")).toEqual([{ kind: "compact", index: 1, term: 1 }]);
});

test("a follower that needs compacted entries receives the snapshot in chunks and then the log", () => {
  const lab = compacted();
  sendChunks(lab, lab.tick("a", 50));
  exchange(lab);
  for (const [offset, next] of [
    [0, 4],
    [4, 8],
    [8, 10],
  ] as const) {
    expect(lab.outputsOf("c", "write_snapshot_chunk").at(-1)).toMatchObject({ offset, data: `${offset}-${next}`, done: next === 10 });
    written(lab, next);
    exchange(lab);
  }
  expect(lab.outputsOf("c", "restore")).toMatchObject([{ snapshot: { index: 4, term: 1 } }]);
  expect(lab.node("c")).toMatchObject({ commit: 4, applied: 4 });
  lab.propose("a", "5");
  exchange(lab);
  expect(lab.applied("c").map(({ payload }) => payload)).toEqual(["5"]);
});

test("a lost chunk is repeated, and the transfer continues", () => {
  const lab = compacted();
  sendChunks(lab, lab.tick("a", 50));
  exchange(lab);
  written(lab, 4);
  lab.inFlight = [];
  for (let round = 0; round < 6; round += 1) {
    sendChunks(lab, lab.tick("a", 50));
    lab.tick("b", 0);
    exchange(lab);
  }
  expect(lab.outputsOf("c", "write_snapshot_chunk").map(({ offset }) => offset)).toEqual([0, 4]);
});

test("a damaged snapshot is requested again from its start", () => {
  const lab = compacted();
  sendChunks(lab, lab.tick("a", 50));
  exchange(lab);
  written(lab, 4);
  exchange(lab);
  written(lab, 8);
  exchange(lab);
  written(lab, 10, false);
  exchange(lab);
  expect(lab.outputsOf("c", "write_snapshot_chunk").map(({ offset }) => offset)).toEqual([0, 4, 8, 0]);
  expect(lab.node("c").commit).toBe(0);
});

test("a deleted snapshot is replaced by the newest one", () => {
  const lab = compacted();
  sendChunks(lab, lab.tick("a", 50));
  exchange(lab);
  lab.propose("a", "4", "5", "6", "7");
  lab.deliver();
  lab.input("a", { kind: "snapshot_taken", index: 8 });
  const outputs = lab.input("a", { kind: "snapshot_unavailable", to: "c", index: 4 });
  expect(outputs).toContainEqual(expect.objectContaining({ kind: "send_snapshot_chunk", message: expect.objectContaining({ offset: 0 }) }));
  expect(lab.node("a").progress.get("c")?.transfer?.snapshot.index).toBe(8);
});

/** Commits entries and takes a snapshot of them, without c. */
function writeOn(lab: TestCluster, ...payloads: readonly string[]): void {
  lab.propose("a", ...payloads);
  const toC = lab.inFlight.filter(({ to }) => to === "c");
  lab.deliver(({ from, to }) => from !== "c" && to !== "c");
  lab.inFlight = toC;
  lab.input("a", { kind: "snapshot_taken", index: lab.node("a").applied });
}

test("the log after a snapshot is kept while the snapshot is being sent, so that one is enough", () => {
  const lab = compacted();
  sendChunks(lab, lab.tick("a", 50));
  exchange(lab);
  for (const [round, next] of [4, 8, 10].entries()) {
    writeOn(lab, ...["a", "b", "c", "d"].map((name) => `${round}${name}`));
    expect(lab.node("a").snapshot.index).toBe(8 + 4 * round);
    expect(lab.node("a").log.baseIndex).toBe(4);
    written(lab, next);
    exchange(lab);
  }
  expect(lab.outputsOf("c", "restore")).toHaveLength(1);
  expect(lab.node("c").applied).toBe(16);
  lab.tick("a", 50);
  expect(lab.node("a").log.baseIndex).toBe(16);
});

test("the log is no longer kept for a follower that makes no progress", () => {
  const lab = compacted();
  sendChunks(lab, lab.tick("a", 50));
  exchange(lab);
  writeOn(lab, "4", "5", "6", "7");
  expect(lab.node("a").log.baseIndex).toBe(4);
  lab.now += lab.node("a").options.recoveryTimeoutMs + 1;
  writeOn(lab, "8", "9", "10", "11");
  expect(lab.node("a").log.baseIndex).toBe(12);
});

test("the log is kept for some seconds for a follower that loses its connection while it installs a snapshot", () => {
  const lab = compacted();
  sendChunks(lab, lab.tick("a", 50));
  exchange(lab);
  lab.input("a", { kind: "unreachable", peer: "c" });
  lab.now += 9_000;
  writeOn(lab, "4", "5", "6", "7");
  expect(lab.node("a").log.baseIndex).toBe(4);
  lab.now += 1_001;
  writeOn(lab, "8", "9", "10", "11");
  expect(lab.node("a").log.baseIndex).toBe(12);
});

test("a snapshot whose file was replaced by that of the next one is followed by the next one", () => {
  const lab = compacted();
  sendChunks(lab, lab.tick("a", 50));
  exchange(lab);
  lab.input("a", { kind: "snapshot_unavailable", to: "c", index: 4 });
  expect(lab.node("a").progress.get("c")?.transfer?.snapshot.index).toBe(4);
  writeOn(lab, "4", "5", "6", "7");
  expect(lab.node("a").progress.get("c")?.transfer?.snapshot.index).toBe(8);
});

const chunk = (index: number, term: number): SnapshotChunk => ({
  kind: "snapshot_chunk",
  cluster: "lab",
  from: "b",
  to: "a",
  term: 8,
  snapshot: { index, term, membership: voters("a", "b", "z") },
  offset: 0,
  data: "all",
  done: true,
});

test("a snapshot never replaces a newer state", () => {
  const lab = new TestCluster([]);
  lab.start("a", withLog(8, 1, 2, 8));
  const heartbeat = { kind: "heartbeat", cluster: "lab", from: "b", to: "a", term: 8, commit: 3, round: 1 } as const;
  lab.input("a", { kind: "message", message: heartbeat });
  lab.inFlight = [];
  lab.input("a", { kind: "message", message: chunk(2, 2) });
  expect(lab.outputsOf("a", "write_snapshot_chunk")).toEqual([]);
  expect(lab.inFlight).toMatchObject([{ kind: "append_response", match: 3 }]);
});

test("a snapshot whose content is in the log only advances the commit index", () => {
  const lab = new TestCluster([]);
  lab.start("a", withLog(8, 1, 2, 3));
  lab.input("a", { kind: "message", message: chunk(2, 2) });
  expect(lab.node("a")).toMatchObject({ commit: 2, applied: 2 });
  expect(shape(lab.node("a"))).toBe("1:1 2:2 3:3");
});

test("a snapshot that conflicts with the log replaces all of it, and its membership takes effect", () => {
  const lab = new TestCluster([], { persists: false });
  lab.start("a", withLog(8, 1, 2, 3));
  lab.input("a", { kind: "message", message: chunk(2, 7) });
  const outputs = lab.input("a", { kind: "snapshot_chunk_written", index: 2, nextOffset: 3, valid: true });
  expect(outputs).toContainEqual(expect.objectContaining({ kind: "persist", snapshot: chunk(2, 7).snapshot, entries: [] }));
  expect(lab.node("a").memberships.current).toEqual(voters("a", "b", "z"));
  // It is neither acknowledged nor restored before it is durable.
  expect(lab.inFlight).toEqual([]);
  expect(lab.outputsOf("a", "restore")).toEqual([]);
  lab.input("a", { kind: "persisted", id: 1 });
  expect(lab.outputsOf("a", "restore").length).toBe(1);
  expect(lab.inFlight).toMatchObject([{ kind: "append_response", match: 2 }]);
});

test.each([
  { claim: "a log that does not reach its snapshot", restored: { ...withLog(3, 1), snapshot: { index: 2, term: 1, membership: [] } } },
  { claim: "a state ahead of its log", restored: { ...withLog(3, 1), applied: 2 } },
  { claim: "a gap in its log", restored: { ...withLog(3, 1), entries: [{ index: 2, term: 1, kind: "noop", payload: null } as const] } },
])("a node does not start with $claim", ({ restored }) => {
  expect(() => new TestCluster([]).start("a", restored)).toThrow(/log/);
});
