import { expect, test } from "vitest";
import { ScriptedAgents } from "../../../server/agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("run reports a rejected host on standard error, also without a terminal", async () => {
  const agents = new ScriptedAgents();
  const { url } = await startTestGateway({ catalogue: agents.catalogue });
  const command = new CommandProcess(["run", "Hi", "--agent", "scripted", "--url", url]);
  const { output, succeed } = await agents.next();
  output.emit({ type: "agent.notice", severity: "info", title: "A hint of the agent." });
  output.emit({ type: "agent.notice", severity: "warning", code: "HOST_NOT_PERMITTED", title: "Rejected.", description: "Permit it." });
  succeed();
  expect(await command.result).toEqual({ code: 0, output: "Done.\n", errors: "! Rejected.\n  Permit it.\n" });
});
