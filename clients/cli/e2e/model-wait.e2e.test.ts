import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startEndpoint } from "../../../server/agents/model/testing/start-endpoint.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("run explains a wait for the model on standard error, and keeps it out of the answer", async () => {
  const overloaded = { status: 529, body: '{"error":{"message":"Busy."}}' };
  const endpoint = await startEndpoint("openai", (_, index) => (index === 0 ? overloaded : { steps: [{ text: "Hello" }] }));
  const file = join(await temporaryFolder(), "agents.json");
  await writeFile(
    file,
    JSON.stringify({ model: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", outlivesGateway: false } }),
  );
  const { url } = await GatewayProcess.start({ AGENTS_FILE: file });
  expect(await new CommandProcess(["run", "Hi", "--agent", "model", "--url", url]).result).toEqual({
    code: 0,
    output: "Hello\n",
    errors: "The model is overloaded. Retrying in 1 s. Reason: Busy.\n",
  });
});
