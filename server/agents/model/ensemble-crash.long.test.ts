import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startEndpoint } from "./testing/start-endpoint.ts";

async function startSession(url: string, outlivesGateway: boolean) {
  const folder = await temporaryFolder();
  const agents = join(folder, "agents.json");
  const assistant = { runtime: "ensemble", api: "openai", url, model: "m", outlivesGateway };
  await writeFile(agents, JSON.stringify({ assistant }));
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env: { AGENTS_FILE: agents } });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  return { gateway, client, sessionId };
}

/** Lets a model agent greet, and kills its gateway while it tells a story. Returns the next gateway. */
async function killedDuringStory(outlivesGateway: boolean) {
  const end = Promise.withResolvers<void>();
  const endpoint = await startEndpoint("openai", (_, index) =>
    index === 1
      ? { steps: [{ text: "Once upon" }, { until: end.promise }, { text: " a time" }] }
      : { steps: [{ thought: "A greeting." }, { text: "Hello" }] },
  );
  const { gateway, client, sessionId } = await startSession(endpoint.url, outlivesGateway);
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

test.each([
  ["SIGKILL", true],
  ["SIGKILL", false],
  ["replace", true],
  ["SIGTERM", false],
] as const)(
  "after %s during a wait for the model, the snapshot has the wait only if the agent lives on (%s)",
  async (how, outlivesGateway) => {
    const overloaded = { status: 529, headers: { "retry-after": "300" } };
    const endpoint = await startEndpoint("openai", (_, index) => (index === 0 ? overloaded : { steps: [{ text: "Hello" }] }));
    const { gateway, client, sessionId } = await startSession(endpoint.url, outlivesGateway);
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "Hi" }, "ack");
    const { retryAt } = await client.next("agent.retrying");
    if (how === "replace") await gateway.replace();
    else {
      await gateway.end(how);
      await gateway.restart();
    }
    const next = await TestClient.connect(gateway.url);
    const { activeTurn } = await next.join(sessionId);
    if (outlivesGateway) {
      expect(activeTurn).toMatchObject({ turnId, retry: { reason: "overloaded", retryAt } });
      await next.request({ type: "stop_turn", sessionId }, "ack");
      expect(await next.turnEnd(turnId)).toMatchObject({ type: "turn_stopped" });
    } else expect(activeTurn).toBeNull();
    expect(await next.runTurn(sessionId, "Again")).toMatchObject({ finalText: "Hello" });
    expect(endpoint.requests).toHaveLength(2);
  },
);
