import assert from "node:assert/strict";
import type { Subscription } from "../model/subscription.ts";
import { type Rig, SUBSCRIBED_CLAUDE } from "../rig/rig.ts";
import { completionOf, type ScriptedSession } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** Long enough for two restarts on a busy machine. */
const LIMIT_SECONDS = 25;

/** Runs a check with the account of the rig's agent at its provider. */
async function withAccount({ agent, model }: Rig, check: (account: Subscription) => Promise<void>): Promise<void> {
  assert(agent === "claude" || agent === "codex", "The agent reports no usage limits.");
  const account = model.subscriptions[agent === "claude" ? "anthropic" : "openai"];
  await check(account).finally(() => account.clear());
}

function subscribedSession(rig: Rig): Promise<ScriptedSession> {
  return rig.createSession(rig.agent === "claude" ? SUBSCRIBED_CLAUDE : rig.agent);
}

/** Checks of usage limits and of credits at a provider. */
export const USAGE_LIMIT_CHECKS: Checks = {
  "a usage limit pauses the work until its reset": (_, rig) =>
    withAccount(rig, async (account) => {
      const [session, other] = [await subscribedSession(rig), await subscribedSession(rig)];
      account.reachLimit(LIMIT_SECONDS, 1);
      const first = await session.begin([{ run: "touch before" }, { run: "touch after" }], { text: "First step" });
      const queued = await session.begin([], { text: "Second step" });
      const end = await first.ended;
      const resetsAt = new Date(account.resetsAt).toISOString();
      assert.equal(end.type === "turn_error" && end.pause?.resumesAt, resetsAt, JSON.stringify(end));
      const { limits } = (await rig.rest.agents.read({ agentType: session.joined.snapshot.session.agentType })).body;
      assert.deepEqual(limits, [{ name: "5-hour limit", usedPercent: 100, resetsAt }]);
      const waiting = await other.begin([]);
      assert.equal(waiting.ack.pause?.resumesAt, resetsAt, "Another session of the sign-in does not wait.");
      await rig.restart("SIGKILL");
      await rig.restart("SIGTERM");
      await Promise.all([completionOf(queued), completionOf(waiting)]);
      assert(session.has("after"), "The interrupted work was not continued.");
      const last = rig.model.requests.findLast(({ body }) => body.includes("Second step"))?.body ?? "";
      for (const text of ["First step", "Continue the work where", "Second step"]) assert.equal(last.split(text).length - 1, 1, text);
    }),

  "exhausted credits hold the queue": (session, rig) =>
    withAccount(rig, async (account) => {
      account.isOutOfCredits = true;
      const [first, queued] = [await session.begin([{ run: "touch first" }]), await session.begin([])];
      const end = await first.ended;
      assert.equal(end.type === "turn_error" && end.pause?.reason, "credits", JSON.stringify(end));
      account.isOutOfCredits = false;
      await rig.rest.sessionPauses.resume({ sessionId: session.id, body: {} });
      await completionOf(queued);
      assert(session.has("first"), "The rejected prompt was not repeated.");
    }),
};
