import { expect, test } from "vitest";
import { startEndpoint } from "../../../server/agents/model/testing/start-endpoint.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("agents add stores a model with the key from standard input, and agents remove fails the turns of its sessions", async () => {
  const endpoint = await startEndpoint("openai", () => ({ steps: [{ text: "Hi" }] }));
  const { url } = await startTestGateway();
  const run = (args: string[], input = "") => new CommandProcess([...args, "--url", url], { input }).result;
  const model = ["--api", "openai", "--model", "m", "--endpoint", endpoint.url];
  expect(await run(["agents", "add", "mine", ...model, "--key", "MY_KEY"], "made-up-key\n")).toMatchObject({ code: 0 });
  expect(await run(["run", "Hello", "--name", "Named"])).toMatchObject({ code: 0, output: "Hi\n" });
  expect(endpoint.requests.map(({ headers }) => headers.authorization)).toEqual(["Bearer made-up-key"]);
  expect(await run(["agents", "remove", "mine"])).toMatchObject({ code: 0 });
  expect(await run(["run", "Again", "--continue"])).toMatchObject({ code: 1, errors: expect.stringContaining("AGENT_NOT_FOUND") });
});
