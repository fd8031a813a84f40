import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { commandLineOf, PROGRAMS, type Program } from "../../agents/agent-programs.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { stubClaude, stubNpm } from "./testing/stub-npm.ts";

const CLAUDE = PROGRAMS.find(({ id }) => id === "claude-code") as Program;

/** @param failsIf condition under which the adapter exits, in JavaScript */
async function stage(failsIf: string, args: string[] = [], fields: { startMs?: number } = {}) {
  const { bin, calls } = await stubNpm();
  await stubClaude(bin);
  await writeFile(join(bin, "agent.js"), `if (${failsIf}) process.exit(3); import(${JSON.stringify(testAgentEntry().args?.[0])});`);
  const gateway = await startTestGateway({
    catalogue: new AgentCatalogue({ claude: { runtime: "acp", ...commandLineOf({ ...CLAUDE, args }, null), ...fields } }),
  });
  const client = await gateway.connect();
  const sessionId = await client.createSession("claude");
  await client.join(sessionId);
  const run = async () => client.turnEnd((await client.request({ type: "run_turn", sessionId, text: "edit a b" }, "ack")).turnId ?? "");
  return { run, calls };
}

test.each([
  ["runs the user's claude", "!process.env.CLAUDE_CODE_EXECUTABLE", "turn_complete", 1],
  ["continues with the complete package if the user's claude fails", "process.env.CLAUDE_CODE_EXECUTABLE", "turn_complete", 2],
  ["fails if both fail", "true", "turn_error", 2],
])("the first turn %s", async (_name, failsIf, type, installations) => {
  const { run, calls } = await stage(failsIf);
  expect(await run()).toMatchObject({ type });
  expect(await calls()).toHaveLength(installations);
});

test("after the user's claude has hung, the next turn installs the complete package", async () => {
  const hangs = "process.env.CLAUDE_CODE_EXECUTABLE && Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000)";
  const { run, calls } = await stage(hangs, [], { startMs: 3000 });
  expect(await run()).toMatchObject({ type: "turn_error" });
  await run();
  expect(await calls()).toHaveLength(2);
});

test("a missing sign-in does not install the complete package", async () => {
  const { run, calls } = await stage("false", ["--auth"]);
  expect(await run()).toMatchObject({ type: "turn_error", message: expect.stringContaining("sign in") });
  expect(await calls()).toHaveLength(1);
});
