import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { comparisonClient, PATIENT } from "./testing/test-comparisons.ts";

test.each(["completed", "stopped"])("an attempt waits for its background work until that is %s", async (state) => {
  const agents = new ScriptedAgents();
  const { post, call, start, until, events } = comparisonClient(await startTestGateway({ catalogue: agents.catalogue }));
  const { id, attempts } = await start((await post("/sessions", { agentType: "echo" })).id, "Go", ["scripted", "echo"]);
  agents.leaveWork(await agents.next());
  await expect.poll(() => events(attempts[0]?.sessionId ?? "", "turn_complete"), PATIENT).toHaveLength(1);
  await until(id, (comparison) => comparison.attempts[1]?.state === "completed");
  expect(await call("GET", `/comparisons/${id}`)).toMatchObject({ attempts: [{ state: "running" }, {}] });
  if (state === "stopped") await post(`/comparisons/${id}/stop`, {});
  else (await agents.resumeWork()).succeed();
  await until(id, (comparison) => comparison.attempts[0]?.state === state);
});
