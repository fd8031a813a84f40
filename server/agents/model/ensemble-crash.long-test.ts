import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startEndpoint } from "./testing/start-endpoint.ts";

/** Lets a model agent greet, and kills its gateway while it tells a story. Returns the next gateway. */
async function killedDuringStory(outlivesGateway: boolean) {
  const end = Promise.withResolvers<void>();
  const endpoint = await startEndpoint("openai", (_, index) =>
    index === 1
      ? { steps: [{ text: "Once upon" }, { until: end.promise }, { text: " a time" }] }
      : { steps: [{ thought: "A greeting." }, { text: "Hello" }] },
  );
  const folder = await temporaryFolder();
  const agents = join(folder, "agents.json");
  const assistant = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m", outlivesGateway };
  await writeFile(agents, JSON.stringify({ assistant }));
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env: { AGENTS_FILE: agents } });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  await client.runTurn(sessionId, "Hi");
  await client.request({ type: "run_turn", sessionId, text: "Tell a story" }, "ack");
  await client.next("text_delta", ({ text }) => text === "Once upon");
  await gateway.kill();
  await gateway.restart();
  const next = await TestClient.connect(gateway.url);
  const { session } = await next.join(sessionId);
  return {
    client: next,
    sessionId,
    status: session.status,
    end: end.resolve,
    messages: () => endpoint.requests.map(({ body }) => body.messages.slice(1)),
  };
}

const conversation = (story: string) => [
  { role: "user", content: "Hi" },
  { role: "assistant", content: "Hello", reasoning_content: "A greeting." },
  { role: "user", content: "Tell a story" },
  { role: "assistant", content: story },
  { role: "user", content: "Continue" },
];

test("after kill -9 of the gateway, the same answer of the model continues, without another request", async () => {
  const { client, sessionId, status, end, messages } = await killedDuringStory(true);
  expect(status).toBe("running");
  expect(messages()).toHaveLength(2);
  end();
  expect(await client.next("turn_complete")).toMatchObject({ finalText: "Once upon a time" });
  expect(await client.runTurn(sessionId, "Continue")).toMatchObject({ finalText: "Hello" });
  expect(messages().slice(2)).toEqual([conversation("Once upon a time")]);
});

test("the request after a turn that ended with its gateway holds the whole conversation", async () => {
  const { client, sessionId, status, messages } = await killedDuringStory(false);
  expect(status).toBe("inactive");
  expect(await client.runTurn(sessionId, "Continue")).toMatchObject({ finalText: "Hello" });
  expect(messages().slice(2)).toEqual([conversation("Once upon")]);
});
