import { expect, test } from "vitest";
import { testContext } from "../acp/testing/start-test-agent.ts";
import { RecordingOutput } from "../testing/recording-output.ts";
import { EnsembleRuntime } from "./ensemble-runtime.ts";
import { ModelClient } from "./requests/model-client.ts";

test("a turn that waits for an MCP server can be stopped, and its agent shut down", async () => {
  const silent = { name: "silent", command: process.execPath, args: ["-e", "setInterval(() => {}, 1000)"], env: [] };
  const { context } = await testContext({ mcpServers: [silent] });
  const runtime = new EnsembleRuntime({ runtime: "ensemble", api: "openai", url: "http://127.0.0.1:9", model: "m" }, new ModelClient());
  const agent = await runtime.start(context);
  const running = agent.prompt({ text: "Hello", attachments: [] }, new RecordingOutput());
  agent.cancel();
  expect(await running).toEqual({ kind: "cancelled" });
  await agent.close();
});
