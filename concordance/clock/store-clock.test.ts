import { expect, test } from "vitest";
import { createRaft, NOTHING_RESTORED } from "../raft/create-raft.ts";
import type { Message } from "../raft/messages.ts";
import { EncodedCommand } from "../store/command.ts";
import { type ClockOffsets, StoreClock } from "./store-clock.ts";

const START = 1_700_000_000_000;
const HOUR = 3_600_000;
const KNOWN: ClockOffsets = { offset: START, trusted: START };
const HEARTBEAT = { kind: "heartbeat", commit: 0, round: 1 } as const;
const VOTE = { kind: "vote_response", pre: false, granted: true } as const;

/** Returns voters whose last write was a minute ago. @param errors error of each machine's clock */
function cluster(errors: readonly number[], known: ClockOffsets | null = KNOWN) {
  let elapsed = 0;
  const membership = errors.map((_, at) => ({ id: `n${at}`, address: `n${at}:1`, role: "voter" as const }));
  const payload = EncodedCommand.of({ at: START - 60_000, actor: "a", operations: [] });
  const entries = [{ index: 1, term: 1, kind: "command", payload } as const];
  const nodes = errors.map((error, at) => {
    const raft = createRaft({ id: `n${at}`, cluster: "c" }, { ...NOTHING_RESTORED, entries, snapshot: { index: 0, term: 0, membership } });
    const machine = { error, elapsed: () => elapsed, wall: (): number => START + elapsed + machine.error };
    const clock = new StoreClock(machine, raft, known);
    const plain = (body: object) => ({ cluster: "c", from: raft.id, to: "", term: 1, ...body }) as Message;
    return { raft, machine, clock, plain, send: (body: object) => clock.stamp(plain(body)), error: () => clock.now() - START - elapsed };
  });
  type Node = (typeof nodes)[number];
  const pass = (ms: number) => {
    elapsed += ms;
  };
  /** Elects a leader, which then exchanges heartbeats with its voters. */
  const lead = (leader: Node, voters: readonly Node[], ms = 0) => {
    for (const { raft } of nodes) raft.role = raft === leader.raft ? "candidate" : "follower";
    for (const voter of voters) leader.clock.receive(voter.send(VOTE));
    leader.raft.role = "leader";
    for (let passed = 0; passed < ms; passed += 100) {
      pass(100);
      const heartbeat = leader.send(HEARTBEAT);
      for (const voter of voters) {
        voter.clock.receive(heartbeat);
        leader.clock.receive(voter.send({ kind: "heartbeat_response", round: 1 }));
      }
    }
  };
  const [a, b, c] = nodes as [Node, Node, Node];
  return { a, b, c, pass, lead };
}

test.each([0, HOUR, -HOUR])("stalled elections lose no time, with clocks that were set by %i ms", (error) => {
  const { a, b, c, pass, lead } = cluster([error, error, error]);
  let [leader, next] = [a, b];
  for (let election = 0; election < 20; election += 1) {
    lead(leader, [next, c], 1_500);
    const heartbeat = leader.send(HEARTBEAT);
    pass(20_000);
    for (const { clock } of [next, c]) clock.receive(heartbeat);
    [leader, next] = [next, leader];
    expect([leader.error(), c.error()]).toEqual([0, 0]);
  }
});

test.each([HOUR, -HOUR])("one clock that is wrong by %i ms never counts, also if a node is down", (error) => {
  const { a, b, c, lead } = cluster([error, 0, 0]);
  lead(a, [b], 700_000);
  expect([a.error(), a.clock.difference]).toEqual([0, error]);
  lead(b, [a], 10_000);
  lead(a, [b, c], 10_000);
  expect([a.error(), b.error(), c.error()]).toEqual([0, 0, 0]);
});

test("the clocks of a majority count ten minutes after they were set ahead", () => {
  const { a, b, c, lead } = cluster([0, 0, 0]);
  lead(a, [b, c], 600_000);
  b.machine.error = HOUR;
  c.machine.error = HOUR;
  lead(a, [b, c], 599_000);
  expect(a.error()).toBe(0);
  lead(a, [b, c], 2_000);
  expect([a.error(), b.error()]).toEqual([HOUR, HOUR]);
});

test("time that is ahead of the clocks slows down by a tenth, and followers keep up", () => {
  const { a, b, c, lead } = cluster([0, 0, 0], { ...KNOWN, offset: START + 10_000 });
  lead(a, [b, c], 50_000);
  expect(Math.abs(a.error() - 5_000)).toBeLessThanOrEqual(100);
  expect(b.error() - a.error()).toBeLessThanOrEqual(200);
  lead(a, [b, c], 60_000);
  expect([a.error(), b.error()]).toEqual([1, 1]);
});

test("time that fell behind catches up when a majority reports its clocks", () => {
  const { a, b, c, lead } = cluster([0, 0, 0], { offset: START - 20_000 });
  lead(a, []);
  a.clock.receive(b.plain({ ...VOTE, time: START - 20_000, isTimeGuessed: false }));
  expect(a.error()).toBe(-20_000);
  lead(a, [b]);
  c.clock.receive(a.send({ kind: "read_response", context: "1", index: 1 }));
  expect([a.error(), c.error()]).toEqual([0, 0]);
});

test.each([
  [[0], 0],
  [[0, 0, 0], 0],
  [[HOUR, 0, 0], 0],
  [[0, HOUR, 0], 0],
  [[-HOUR, -HOUR, -HOUR], -60_000],
])("after a restart of all machines with clocks wrong by %j, the time is wrong by %i ms", (errors, error) => {
  const { a, b, lead } = cluster(errors, null);
  lead(a, errors.length > 1 ? [b] : []);
  expect(a.error()).toBe(error);
});

test("restarted machines take the time from a node that knows it, even against their own majority", () => {
  const { a, b, c, lead } = cluster([0, HOUR, HOUR], null);
  b.clock.receive(a.plain({ ...HEARTBEAT, time: START }));
  lead(c, [b], 10_000);
  expect([b.error(), c.error()]).toEqual([0, 0]);
});

test("a machine that starts with its clock behind does not keep the time of a delayed vote", () => {
  const { a, b, c, pass, lead } = cluster([-HOUR, 0, 0], null);
  lead(b, [c], 100);
  const delayed = b.send(VOTE);
  pass(800);
  a.clock.receive(delayed);
  lead(a, [c]);
  expect(a.error()).toBe(0);
});
