import { expect, test } from "vitest";
import type { LandingState, Session, SessionActivity } from "#sdk";
import { idle } from "#sdk/gateway/activity-watch";
import { trueStatus } from "./true-status.ts";

const failure = { turnId: "t", code: "AGENT_FAILED", message: "No." } as const;
const activeTurn = { turnId: "t", startedAt: 1 };
const landing = (state: LandingState) => ({ landing: { id: "l", state, round: 1, maxRounds: 3 } });
const until = (resumesAt: string) => ({ pause: { reason: "usageLimit", resumesAt } }) as const;

test.each<[Partial<Session>, Partial<SessionActivity>, string]>([
  [{}, {}, "idle: "],
  [{ failure, isInTerminal: true }, {}, "background: open in a terminal"],
  [{ failure }, {}, "failed: Failed"],
  [{ status: "error" }, {}, "failed: Failed"],
  [{ failure, reviewState: "testing" }, {}, "reviewing: in review"],
  [{ reviewState: "fixing" }, { activeTurn }, "running: Working"],
  [{}, { queuedTurns: 1 }, "running: Working"],
  [{}, { activeTurn, pendingCount: 1 }, "waiting: asks for permission"],
  [{}, { background: [{ kind: "command", title: "npm test", startedAt: 1 }] }, "background: works in the background"],
  [{ failure }, { ...until("2026-03-12T23:21:00Z"), queuedTurns: 2 }, "paused: waits until 00:21"],
  [{}, until("2026-03-16T01:21:00Z"), "paused: waits until Mar 16, 02:21"],
  [{ failure }, { pause: { reason: "signIn" }, queuedTurns: 2 }, "held: needs a sign-in"],
  [landing("repairing"), { activeTurn }, "reviewing: landing: repair 1 of 3"],
  [landing("repairing"), { activeTurn, pendingCount: 1 }, "waiting: asks for permission"],
  [landing("repairing"), until("2026-03-12T23:21:00Z"), "paused: waits until 00:21"],
  [{ ...landing("held"), failure }, {}, "held: has a held landing"],
  [landing("waiting"), {}, "paused: landing: waiting"],
  [landing("working"), {}, "running: Working"],
  [{ landing: { ...landing("waiting").landing, reason: "other_tasks" } }, {}, "paused: waits for other tasks"],
  [landing("stopped"), {}, "idle: "],
])("%j with %j is %s", (fields, activity, expected) => {
  const session = { status: "ready", updatedAt: "2026-03-12T20:00:00Z", ...fields } as Session;
  const { kind, text } = trueStatus({ ...idle(session), ...activity }, "Europe/Berlin");
  expect(`${kind}: ${text}`).toBe(expected);
});
