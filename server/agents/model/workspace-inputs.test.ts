import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import { testContext } from "../acp/testing/start-test-agent.ts";
import type { TurnInput } from "../runtime/agent-runtime.ts";
import { RecordingOutput } from "../testing/recording-output.ts";
import { EnsembleRuntime } from "./ensemble-runtime.ts";
import { ModelClient } from "./requests/model-client.ts";
import { startEndpoint } from "./testing/start-endpoint.ts";

/** Starts a model agent. `ask` runs a turn, and returns the messages of its request as JSON. */
async function start(fields: Partial<EnsembleAgent> = {}) {
  const endpoint = await startEndpoint("openai", () => ({ steps: [{ text: "Done." }] }));
  const { context } = await testContext();
  const models = new ModelClient();
  onTestFinished(() => models.close());
  const agent = await new EnsembleRuntime({ runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", ...fields }, models).start(
    context,
  );
  const ask = async (attachments: TurnInput["attachments"] = []) => {
    await agent.prompt({ text: "Hello", attachments }, new RecordingOutput());
    return JSON.stringify(endpoint.requests.at(-1)?.body.messages);
  };
  return { workspace: context.workspace, ask };
}

test("each turn has the current AGENTS.md, and stores the attachments that the model sees", async () => {
  const { workspace, ask } = await start();
  const table = { name: "a.csv", mimeType: "text/csv", data: btoa("1,2") };
  await writeFile(join(workspace, "AGENTS.md"), "Use tabs.");
  expect(await ask([table])).toMatch(/Use tabs\..*1,2/);
  await writeFile(join(workspace, "AGENTS.md"), "Use spaces.");
  expect(await ask([table])).toMatch(/Use spaces\..*stored as attachments\/a-2\.csv/);
  expect((await readdir(join(workspace, "attachments"))).sort()).toEqual(["a-2.csv", "a.csv"]);
});

test("an agent without access to the workspace does not receive AGENTS.md", async () => {
  const { workspace, ask } = await start({ tools: [] });
  await writeFile(join(workspace, "AGENTS.md"), "Use tabs.");
  expect(await ask()).not.toContain("Use tabs.");
});
