import { expect, test } from "vitest";
import type { TurnHost } from "../../agents/runtime/turn-host.ts";
import { openTestSessions } from "../testing/test-sessions.ts";

const hostOf = (name: string): TurnHost => ({ files: { read: async () => name, write: null }, terminals: null });
const [ADA, BOB] = [hostOf("ada"), hostOf("bob")];

test("a host serves only the turn that it was set for, from start to end", async () => {
  const { session, agents, accept } = await openTestSessions();
  const first = await accept("ada");
  session.turn.setHost(first.turnId, ADA);
  const second = await accept("bob", "queue");
  session.turn.setHost(second.turnId, BOB);
  const third = await accept("eve", "queue");
  for (const { begin } of [first, second, third]) begin();
  for (const host of [ADA, BOB, null]) {
    const turn = await agents.next();
    expect(agents.context?.host()).toBe(host);
    turn.complete();
    await expect
      .poll(() => session.state.active?.turn.turnId)
      .not.toBe(host === ADA ? first.turnId : host === BOB ? second.turnId : third.turnId);
    if (host === null) expect(agents.context?.host()).toBeNull();
  }
});

test("a host is removed when the agent has ended the turn, while file versions are still being stored", async () => {
  const { session, agents, accept } = await openTestSessions();
  const { turnId, begin } = await accept();
  session.turn.setHost(turnId, ADA);
  begin();
  const turn = await agents.next();
  turn.complete();
  // Only as long as the agent's own answer takes to arrive.
  for (let step = 0; step < 10; step++) await Promise.resolve();
  expect(session.state.active?.turn.turnId).toBe(turnId);
  expect(agents.context?.host()).toBeNull();
});

test("a host that reconnects during its turn serves it again, and one that leaves is removed at once", async () => {
  const { session, agents, accept } = await openTestSessions();
  const { turnId, begin } = await accept();
  begin();
  const turn = await agents.next();
  expect(agents.context?.host()).toBeNull();
  session.turn.setHost(turnId, ADA);
  expect(agents.context?.host()).toBe(ADA);
  session.turn.releaseHost(turnId, ADA);
  expect(agents.context?.host()).toBeNull();
  turn.complete();
});

test("releasing an old host does not remove its successor", async () => {
  const { session, agents, accept } = await openTestSessions();
  const { turnId, begin } = await accept();
  begin();
  const turn = await agents.next();
  session.turn.setHost(turnId, ADA);
  session.turn.setHost(turnId, BOB);
  session.turn.releaseHost(turnId, ADA);
  expect(agents.context?.host()).toBe(BOB);
  turn.complete();
});

test("steering or an answer by another user removes the host for the rest of the turn", async () => {
  for (const [userId, host] of [
    ["ada", ADA],
    ["bob", null],
  ] as const) {
    for (const how of ["steer", "permission"]) {
      const { session, agents, accept } = await openTestSessions();
      const { turnId, begin } = await accept();
      begin();
      const turn = await agents.next();
      session.turn.setHost(turnId, ADA);
      if (how === "steer") {
        await session.turn.steer("now this", userId);
      } else {
        const answered = turn.output.requestPermission({ title: "May I?", options: [{ optionId: "y", name: "Yes", kind: "allow_once" }] });
        await expect.poll(() => session.state.requests.size).toBe(1);
        const [requestId = ""] = session.state.requests.keys();
        await session.turn.answer(requestId, { optionId: "y", dismissed: false }, userId);
        await answered;
      }
      expect(agents.context?.host(), `${how} by ${userId}`).toBe(host);
      turn.complete();
    }
  }
});

test.each(["complete", "crash", "stop before it begins"])("no host can be set after the end of a turn: %s", async (how) => {
  const { session, agents, accept } = await openTestSessions();
  const release = how.startsWith("stop") ? agents.holdStarts() : () => undefined;
  const { turnId, begin } = await accept();
  session.turn.setHost(turnId, ADA);
  begin();
  if (how === "complete") (await agents.next()).complete();
  else if (how === "crash") await agents.next().then(() => agents.crash());
  else await session.turn.stop("ada");
  await expect.poll(() => session.state.active).toBeNull();
  session.turn.setHost(turnId, BOB);
  release();
  const next = await accept("eve");
  next.begin();
  await agents.next();
  expect(agents.context?.host()).toBeNull();
});

test("no host can be set for an unknown turn", async () => {
  const { session, agents, accept } = await openTestSessions();
  session.turn.setHost("00000000-0000-4000-8000-000000000000", ADA);
  const { begin } = await accept();
  begin();
  await agents.next();
  expect(agents.context?.host()).toBeNull();
});

test("an old agent cannot reach the host of a turn of its successor", async () => {
  const { session, agents, accept } = await openTestSessions();
  await session.agent.activate();
  const former = agents.context;
  agents.crash();
  await expect.poll(() => session.state.status).toBe("error");
  const { turnId, begin } = await accept();
  session.turn.setHost(turnId, ADA);
  begin();
  await agents.next();
  expect(agents.context?.host()).toBe(ADA);
  expect(former?.host()).toBeNull();
});

test("there is no host between turns and while the agent is starting without a turn", async () => {
  const { session, agents, accept } = await openTestSessions();
  await session.agent.activate();
  expect(agents.context?.host()).toBeNull();
  const { turnId } = await accept();
  session.turn.setHost(turnId, ADA);
  expect(agents.context?.host()).toBeNull();
});
