import { expect, test } from "vitest";
import type { ReviewPage } from "../../../../generated/gateway/types.ts";
import { startScriptedTasks } from "../testing/scripted-tasks.ts";

const NO_PRICE = { code: "INVALID_MESSAGE", detail: expect.stringContaining('the agent "echo" has no price') };

test("a session cannot get an agent without a price until its landing with a cost limit has ended", async () => {
  const { api, session, task } = await startScriptedTasks();
  const id = await task("Later", { maxCost: "5", after: [await session()] });
  const change = () => api.call("POST", `/sessions/${id}/conversations`, { agentType: "echo" });
  expect(await change()).toMatchObject(NO_PRICE);
  await api.stop(id);
  expect(await change()).toMatchObject({ agentType: "echo" });
});

test("an agent without a price cannot take over any paused turn that has a cost limit", async () => {
  const { api, agents, session, edit } = await startScriptedTasks();
  const id = await session();
  await expect.poll(() => api.call("GET", `/sessions/${id}`)).toMatchObject({ source: { state: "ready" } });
  edit(id);
  await api.post(`/sessions/${id}/reviews`, { agentType: "scripted", maxCost: "5" });
  const pause = { reason: "usageLimit", resetsAt: new Date(Date.now() + 3_600_000).toISOString() } as const;
  (await agents.next()).end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause });
  const readId = async () => (await api.call<ReviewPage>("GET", `/sessions/${id}/reviews`)).items[0]?.reviewerSessionId;
  await expect.poll(readId).toBeDefined();
  const reviewerSessionId = await readId();
  await expect.poll(() => api.call("GET", `/sessions/${reviewerSessionId}/queue`)).toMatchObject({ pause });
  expect(await api.call("POST", `/sessions/${reviewerSessionId}/pause/resume`, { agentType: "echo" })).toMatchObject(NO_PRICE);
});

test("a task whose agent has lost its price is held before its turn", async () => {
  const { api, agents, task, edit } = await startScriptedTasks();
  const [first, turn] = [await task("First"), await agents.next()];
  const id = await task("Later", { maxCost: "5", after: [first] });
  agents.catalogue.pricing = () => undefined;
  edit(first);
  turn.succeed();
  expect(await api.until(id)).toMatchObject({ state: "held", message: expect.stringContaining("has no price") });
  expect(await api.events(id, "turn_started")).toEqual([]);
});
