import { expect, test } from "vitest";
import { isReadable } from "./reads.ts";
import { TestCluster, withLog } from "./testing/test-cluster.ts";

const read = (lab: TestCluster, on: string, ...ids: readonly string[]) => lab.input(on, { kind: "read", ids });
const ready = (lab: TestCluster, id: string) => lab.outputsOf(id, "reads_ready").flatMap(({ ids }) => ids);

test("a read waits until a majority has confirmed the leader after its arrival", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.tick("a", 50);
  const earlier = lab.inFlight;
  lab.inFlight = [];
  read(lab, "a", "r");
  const later = lab.inFlight;
  lab.inFlight = [...earlier];
  lab.deliver();
  expect(ready(lab, "a")).toEqual([]);
  lab.inFlight = later;
  lab.deliver(({ from, to }) => from !== "c" && to !== "c");
  expect(ready(lab, "a")).toEqual(["r"]);
});

test("reads that arrive during a round share the next one", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  read(lab, "a", "r1");
  read(lab, "a", "r2");
  read(lab, "a", "r3");
  expect(lab.inFlight.length).toBe(2);
  lab.deliver();
  expect(lab.outputsOf("a", "reads_ready").map(({ ids }) => ids)).toEqual([["r1"], ["r2", "r3"]]);
});

test("a new leader serves reads only after committing an entry of its term", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.propose("a", "x");
  lab.deliver(({ kind }) => kind !== "heartbeat");
  // b has x but does not know that it is committed.
  lab.elect("b", ({ kind }) => kind.startsWith("vote"));
  read(lab, "b", "r");
  lab.deliver(({ kind }) => kind.startsWith("heartbeat"));
  expect(ready(lab, "b")).toEqual([]);
  lab.tick("b", 50);
  lab.deliver();
  expect(lab.outputsOf("b", "reads_ready")).toEqual([{ kind: "reads_ready", ids: ["r"], index: 3 }]);
});

test("a former leader that does not know of its successor serves no reads", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.elect("b", ({ from, to }) => from !== "a" && to !== "a");
  expect(lab.node("a").role).toBe("leader");
  read(lab, "a", "r");
  lab.deliver();
  expect(ready(lab, "a")).toEqual([]);
  expect(lab.outputsOf("a", "reads_failed")).toEqual([{ kind: "reads_failed", ids: ["r"] }]);
});

test("a follower asks the leader and serves the read when it has applied enough", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  lab.propose("a", "x");
  // b lags.
  lab.deliver(({ to, kind }) => to !== "b" || kind !== "append_request");
  read(lab, "b", "r");
  lab.deliver(({ to, kind }) => to !== "b" || kind !== "append_request");
  expect(lab.node("b").applied).toBe(1);
  expect(ready(lab, "b")).toEqual([]);
  lab.tick("a", 50);
  lab.deliver();
  expect(lab.outputsOf("b", "reads_ready")).toEqual([{ kind: "reads_ready", ids: ["r"], index: 2 }]);
});

test("a follower repeats a lost read request", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  read(lab, "b", "r");
  lab.inFlight = [];
  lab.tick("a", 50);
  lab.deliver();
  expect(ready(lab, "b")).toEqual(["r"]);
});

test("a response to a request from before a restart confirms nothing", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  lab.elect("a");
  read(lab, "b", "r");
  const message = { kind: "read_response", cluster: "lab", from: "a", to: "b", term: 1, context: "b/other/1", index: 1 } as const;
  lab.input("b", { kind: "message", message });
  expect(ready(lab, "b")).toEqual([]);
});

test("a read fails at once without a leader, and when the leader changes", () => {
  const lab = new TestCluster(["a", "b", "c"]);
  read(lab, "b", "r1");
  expect(lab.outputsOf("b", "reads_failed")).toEqual([{ kind: "reads_failed", ids: ["r1"] }]);
  lab.elect("a");
  read(lab, "b", "r2");
  lab.inFlight = [];
  lab.elect("c", ({ from, to }) => from !== "a" && to !== "a");
  expect(lab.outputsOf("b", "reads_failed").at(-1)).toEqual({ kind: "reads_failed", ids: ["r2"] });
});

test("a single node serves reads at once", () => {
  const lab = new TestCluster(["a"]);
  read(lab, "a", "r");
  expect(ready(lab, "a")).toEqual(["r"]);
});

test("a restarted node is readable once it has applied its log, or a later leader has replaced the rest", () => {
  const lab = new TestCluster([]);
  const logs = { a: [1, 1], b: [1, 1], c: [1, 1, 1, 1, 1] };
  for (const [id, terms] of Object.entries(logs)) lab.start(id, withLog(1, ...terms));
  const readable = () => Object.entries(logs).map(([id, { length }]) => isReadable(lab.node(id), { index: length, term: 1 }));
  expect(readable()).toEqual([false, false, false]);
  lab.elect("a", ({ from, to }) => from !== "c" && to !== "c");
  expect([readable()[0], readable()[2]]).toEqual([true, false]);
  for (const _round of [1, 2]) {
    lab.tick("a", 50);
    lab.deliver();
  }
  expect(lab.node("c").applied).toBe(3);
  expect(readable()).toEqual([true, true, true]);
});

test("a new node is readable once it has applied the entry that adds it", () => {
  const lab = new TestCluster(["a"]);
  lab.elect("a");
  const joining = lab.start("b");
  expect(isReadable(joining, { index: 0, term: 0 })).toBe(false);
  lab.input("a", { kind: "change_membership", id: "add", change: { kind: "add", id: "b", address: "b:4100", as: "learner" } });
  for (const _round of [1, 2]) {
    lab.tick("a", 50);
    lab.deliver();
  }
  expect(isReadable(joining, { index: 0, term: 0 })).toBe(true);
});
