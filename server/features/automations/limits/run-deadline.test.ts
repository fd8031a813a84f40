import { expect, test } from "vitest";
import { AutomatedGateway } from "../testing/automated-gateway.ts";

const HOURS_MS = 3 * 3_600_000;

test.each([{}, { steps: [{ type: "agent", name: "work", prompt: "Go" }] }])(
  "a run waits for a usage limit beyond its time limit, across a restart: %j",
  async (fields) => {
    const first = await AutomatedGateway.start({ isPrivate: true });
    const { id } = await first.create({ ...fields, timeoutMinutes: 1 });
    await first.call("PUT", "/api/v1/agents/scripted/limit-choice", { action: "switch", to: "echo" });
    await first.watcher.request({ type: "watch_sessions" }, "ack");
    const { id: runId } = await first.run(id);
    const pause = { reason: "usageLimit", resetsAt: new Date(Date.now() + HOURS_MS).toISOString() } as const;
    (await first.agents.next()).end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause });
    await first.watcher.next("session_activity", (activity) => activity.pause !== undefined);
    await first.gateway.close();

    let aheadMs = HOURS_MS / 2;
    const second = await AutomatedGateway.start({ isPrivate: true, dataDir: first.gateway.dataDir, now: () => Date.now() + aheadMs });
    aheadMs = HOURS_MS;
    const turn = await second.agents.next();
    turn.output.text("Done.");
    turn.complete();
    expect(await second.until("succeeded", runId)).toMatchObject({ status: "succeeded" });
  },
);

test("a run waits for its background work, and for a usage limit in it; only the real end starts another automation", async () => {
  let aheadMs = 0;
  const acme = await AutomatedGateway.start({ isPrivate: true, now: () => Date.now() + aheadMs });
  const follower = await acme.create({
    prompt: "After",
    overlap: "allow",
    triggers: [{ type: "event", types: ["turn.completed", "turn.failed"] }],
  });
  const { id } = await acme.create({});
  await acme.watcher.request({ type: "watch_sessions" }, "ack");
  const { id: runId } = await acme.run(id);
  acme.agents.leaveWork(await acme.agents.next());
  await acme.watcher.next("session_activity", ({ activeTurn, background }) => activeTurn === null && background !== undefined);
  const pause = { reason: "usageLimit", resetsAt: new Date(Date.now() + HOURS_MS).toISOString() } as const;
  (await acme.agents.resumeWork()).end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause });
  await acme.watcher.next("session_activity", (activity) => activity.pause !== undefined);
  aheadMs = HOURS_MS;
  const turn = await acme.agents.next();
  turn.output.text("Tests pass.");
  turn.complete();
  expect(await acme.until("succeeded", runId)).toMatchObject({ answer: "Tests pass." });
  expect((await acme.agents.next()).input.text).toBe("After");
  expect(await acme.runs(follower.id)).toHaveLength(1);
});
