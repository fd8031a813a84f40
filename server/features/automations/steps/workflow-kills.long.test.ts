import { expect, test } from "vitest";
import type { Automation, MessagePage, RecordedRun } from "../../../../generated/gateway/types.ts";
import { useSample } from "../../../../scripts/test/sample.ts";
import { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";

const STEPS = [
  { type: "agent", name: "a", prompt: "A" },
  { type: "agent", name: "b", after: [], prompt: "B" },
  { type: "agent", name: "c", after: ["a", "b"], prompt: "{{steps.a.result}}{{steps.b.result}}C" },
  { type: "approval", name: "decide", question: "{{steps.c.result}}?" },
  { type: "agent", name: "d", prompt: "{{steps.c.result}}{{steps.decide.result}}" },
  { type: "agent", name: "e", prompt: "{{steps.d.result}}E" },
] as const;
/** Times after which the gateway is killed, in ms. The steps begin and end within them. */
const KILLS = useSample().oneIn(3, [50, 200, 400]);

test("a workflow whose gateway is killed again and again ends as if it was not, and no step has two answers", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { LOG_LEVEL: "fatal" } });
  const call = async <Body>(method: string, path: string, body?: object): Promise<Body> => {
    const headers = { "content-type": "application/json" };
    const response = await fetch(`${gateway.url}/api/v1${path}`, { method, headers, ...(body ? { body: JSON.stringify(body) } : {}) });
    expect(response.ok, await response.clone().text()).toBe(true);
    return (await response.json()) as Body;
  };
  const { id } = await call<Automation>("POST", "/automations", { name: "Alphabet", agentType: "echo", steps: STEPS });
  const { id: runId } = await call<RecordedRun>("POST", `/automations/${id}/run`);
  const read = () => call<RecordedRun>("GET", `/automation-runs/${runId}`);
  const killSome = async () => {
    for (const delay of KILLS) {
      await new Promise((resolve) => setTimeout(resolve, delay));
      await gateway.kill();
      await gateway.restart();
    }
  };
  await killSome();
  await expect.poll(async () => (await read()).status).toBe("waiting");
  await call("POST", `/automation-runs/${runId}/steps/decide/decide`, { approved: true, comment: "D" });
  await killSome();
  await expect.poll(async () => (await read()).status).toBe("succeeded");
  const { steps = [], answer } = await read();
  expect(answer).toBe("ABCDE");
  for (const { sessionId, name } of steps.filter(({ type }) => type === "agent")) {
    const { items } = await call<MessagePage>("GET", `/sessions/${sessionId}/messages`);
    // The turn that a kill has interrupted ended with an error.
    const answers = items.filter(({ role, stopReason }) => role === "agent" && stopReason !== "error");
    expect(answers.length, `${name} ${JSON.stringify(items)}`).toBe(1);
  }
});
