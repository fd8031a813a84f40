import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { TurnQueue } from "../../../generated/gateway/types.ts";
import { ScriptedAgents, type ScriptedTurn } from "../../agents/testing/scripted-agents.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { comparisonClient, PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { answerWith, labelsOf, reviewClient } from "./testing/test-reviews.ts";

const WAIT_MS = 5 * 3_600_000;

/** Returns a session with a change, on a gateway whose clock can jump. */
async function start() {
  const agents = new ScriptedAgents();
  let aheadMs = 0;
  const now = () => Date.now() + aheadMs;
  const options = { catalogue: agents.catalogue, now, config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } };
  let gateway = await startTestGateway(options);
  const address = { url: gateway.url };
  const [reviews, comparisons] = [reviewClient(address), comparisonClient(address)];
  const { id: repositoryId } = await reviews.post("/repositories", { kind: "folder", location: await createRepository() });
  const { id } = await reviews.post("/sessions", { agentType: "scripted", source: { repositoryId } });
  const [result, turn] = [reviews.run(id, "Greet the user"), await agents.next()];
  writeFileSync(join(gateway.workspaceOf(id), "a.txt"), "Changed\n");
  turn.succeed();
  await result;
  const pauseOf = async (sessionId = "") => (await reviews.call<TurnQueue>("GET", `/sessions/${sessionId}/queue`)).pause;
  return {
    ...{ agents, reviews, comparisons, id, pauseOf },
    async reachLimit(limited: ScriptedTurn, sessionId: string | undefined): Promise<void> {
      const pause = { reason: "usageLimit", resetsAt: new Date(now() + WAIT_MS).toISOString() } as const;
      limited.end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause, limitsSignIn: true });
      await expect.poll(() => pauseOf(sessionId), PATIENT).toMatchObject(pause);
    },
    async restart(): Promise<void> {
      await gateway.close();
      gateway = await startTestGateway({ ...options, dataDir: gateway.dataDir });
      address.url = gateway.url;
    },
    /** Returns the turn that continues the work. */
    reset(): Promise<ScriptedTurn> {
      aheadMs += WAIT_MS;
      return agents.next();
    },
  };
}

test("a review and its fix wait for the reset, also across a restart, and a fix without one needs a person", async () => {
  const { agents, reviews, id, reachLimit, restart, reset } = await start();
  const review = await reviews.post(`/sessions/${id}/reviews`, {});
  await reachLimit(await agents.next(), (await reviews.until(id, "reviewing")).reviewerSessionId);
  await restart();
  answerWith(await reset(), [{}]);
  expect(labelsOf(await reviews.until(id))).toEqual(["1 unchecked open"]);
  await reviews.post(`/sessions/${id}/reviews/${review.id}/send`, { numbers: [1] });
  await reachLimit(await agents.next(), id);
  const needsPerson = async () => (await reviews.list(id))[0]?.needsPerson;
  expect(await needsPerson()).toBeUndefined();
  (await reset()).end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause: { reason: "usageLimit" }, limitsSignIn: true });
  await expect.poll(needsPerson, PATIENT).toBe(true);
  await reviews.post(`/sessions/${id}/pause/resume`, {});
  (await agents.next()).succeed();
  expect(labelsOf(await reviews.until(id))).toEqual(["1 unchecked sent"]);
});

test("an attempt waits for the reset, and its duration leaves the wait out", async () => {
  const { agents, comparisons, id, reachLimit, reset } = await start();
  const comparison = await comparisons.start(id, "Go", ["scripted", "echo"]);
  await reachLimit(await agents.next(), comparison.attempts[0]?.sessionId);
  (await reset()).succeed();
  const [attempt] = (await comparisons.until(comparison.id)).attempts;
  expect(attempt?.state).toBe("completed");
  const starts = await comparisons.events(attempt?.sessionId ?? "", "turn_started");
  expect(Number(starts.at(-1)?.["ts"]) - Number(starts.at(-2)?.["ts"])).toBeGreaterThan(WAIT_MS);
  expect(attempt?.durationMs).toBeLessThan(WAIT_MS);
});

test("a stop ends the wait of an attempt, and that of a review which has not reached its agent", async () => {
  const { agents, reviews, comparisons, id, reachLimit, pauseOf } = await start();
  const comparison = await comparisons.start(id, "Go", ["scripted", "echo"]);
  await reachLimit(await agents.next(), comparison.attempts[0]?.sessionId);
  await comparisons.post(`/comparisons/${comparison.id}/stop`, {});
  await comparisons.until(comparison.id, ({ attempts }) => attempts[0]?.state === "stopped");
  expect(await pauseOf(comparison.attempts[0]?.sessionId)).toBeUndefined();
  const review = await reviews.post(`/sessions/${id}/reviews`, {});
  const pauseOfReviewer = async () => pauseOf((await reviews.list(id))[0]?.reviewerSessionId);
  await expect.poll(pauseOfReviewer, PATIENT).toBeDefined();
  expect(await reviews.post(`/sessions/${id}/reviews/${review.id}/stop`)).toMatchObject({ state: "stopped" });
  await expect.poll(pauseOfReviewer, PATIENT).toBeUndefined();
});
