import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import { testContext } from "../acp/testing/start-test-agent.ts";
import { NO_LAUNCH_SETTINGS, type TurnInput } from "../runtime/agent-runtime.ts";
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

test("a notice about the start is shown once, also after a restart", async () => {
  const { url } = await startEndpoint("openai", () => ({ steps: [{ text: "Done." }] }));
  const models = new ModelClient();
  onTestFinished(() => models.close());
  const runtime = new EnsembleRuntime({ runtime: "ensemble", api: "openai", url, model: "m" }, models);
  const { context } = await testContext();
  const output = new RecordingOutput();
  const notice = (title: string) => ({ type: "agent.notice", severity: "warning", code: "LEFT_OUT", title }) as const;
  const [first, second] = [notice("First"), notice("Second")];
  for (const notices of [[first], [first, second]]) {
    const agent = await runtime.start({ ...context, launchSettings: { ...NO_LAUNCH_SETTINGS, notices } });
    for (const text of ["Hello", "Again"]) await agent.prompt({ text, attachments: [] }, output);
    await agent.close();
  }
  expect(output.of("agent.notice")).toEqual([first, second]);
});
