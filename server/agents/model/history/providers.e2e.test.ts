import { expect, test } from "vitest";
import type { EnsembleAgent } from "../../../../generated/gateway/types.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { geminiApi } from "../testing/gemini-api.ts";
import { cachedForm } from "../testing/message-rules.ts";
import { callStep, modelSession } from "../testing/model-session.ts";
import { MOCK_KEY, type MockAnswer, startProvider } from "../testing/provider-mock.ts";
import { azureApi, openaiApi } from "../testing/responses-api.ts";

const LOOK = { name: "list_files", input: {} };
const LOOKING: MockAnswer = { thought: "I need the files.", text: "I look.", calls: [LOOK, LOOK] };
const SIGNATURES = /encrypted:rs_\d|signed:\d/g;

const entry = (api: EnsembleAgent["api"], url: string, model: string) =>
  ({ runtime: "ensemble", apiKey: "MODEL_KEY", api, url, model }) as const;

test("the reasoning of OpenAI, Azure and Gemini survives later turns and a restart, and reaches no other provider", async () => {
  const mocks = {
    openai: await startProvider(openaiApi, [LOOKING]),
    azure: await startProvider(azureApi({ "gpt-5": "gpt-5" }), [LOOKING]),
    gemini: await startProvider(geminiApi, [LOOKING]),
  };
  const openai = entry("openai-responses", `${mocks.openai.url}/v1`, "gpt-5");
  const azure = entry("azure", mocks.azure.url, "gpt-5");
  const gemini = entry("gemini", mocks.gemini.url, "gemini-3.8-flash");
  const sessions = new Map<string, string>();
  let dataDir: string | undefined;
  /** Starts the gateway, runs turns in the session of each entry, and closes it. */
  const run = async (entries: Record<keyof typeof mocks, EnsembleAgent>, prompts: readonly string[]) => {
    const gateway = await startTestGateway({ catalogue: new AgentCatalogue(entries), ...(dataDir === undefined ? {} : { dataDir }) });
    dataDir = gateway.dataDir;
    await gateway.request("PUT", "/api/v1/credentials/MODEL_KEY", { body: { value: MOCK_KEY } });
    const client = await gateway.connect();
    for (const name of Object.keys(entries)) {
      const sessionId = sessions.get(name) ?? (await client.createSession(name, { name: "Named" }));
      sessions.set(name, sessionId);
      await client.join(sessionId);
      for (const prompt of prompts) expect(await client.runTurn(sessionId, prompt), name).toMatchObject({ type: "turn_complete" });
    }
    await gateway.close();
  };

  await run({ openai, azure, gemini }, ["one", "two"]);
  await run({ openai, azure, gemini }, ["three"]);
  for (const [name, { accepted }] of Object.entries(mocks)) {
    const conversations: unknown[][] = accepted.map(({ body }) => body.input ?? body.contents);
    const last = conversations.at(-1) ?? [];
    for (const earlier of conversations) expect(JSON.stringify(last.slice(0, earlier.length)), name).toBe(JSON.stringify(earlier));
    expect(JSON.stringify(last).match(SIGNATURES), name).toHaveLength(3);
  }

  await run({ openai: azure, azure: gemini, gemini: openai }, ["four"]);
  for (const [name, { accepted, rejected }] of Object.entries(mocks)) {
    expect(rejected, name).toEqual([]);
    expect(JSON.stringify(accepted.at(-1)?.body), name).toMatch(/I look\..*four/);
    expect(JSON.stringify(accepted.at(-1)?.body).match(SIGNATURES), name).toBeNull();
  }
});

test("OpenRouter receives its reasoning details back after a restart, unless the instructions before them have changed", async () => {
  const session = await modelSession("openai", { api: "openrouter", model: "anthropic/claude" });
  session.answers.push([{ thought: "Think a" }, ...["a", "b", "c", "d", "e"].map((id) => callStep(id, "list_files", {}))]);
  const first = await session.turn("one");
  await session.restart();
  const { messages } = await session.turn("two");
  expect(messages[2].reasoning_details).toMatchObject([{ text: "Think a", signature: expect.any(String) }]);
  expect(cachedForm(messages.slice(0, first.messages.length))).toBe(cachedForm(first.messages));
  expect(JSON.stringify(messages.at(-1))).toContain("cache_control");
  await session.restart({ instructions: "Be brief." });
  expect(JSON.stringify(await session.turn("three"))).not.toContain("Think a");
});
