import { expect, test } from "vitest";
import type { AgentConfig, EnsembleAgent } from "../../../../generated/gateway/types.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { geminiApi } from "../testing/gemini-api.ts";
import { MOCK_KEY, type MockAnswer, type MockApi, rejection, startProvider } from "../testing/provider-mock.ts";
import { azureApi, openaiApi } from "../testing/responses-api.ts";

const LOOK = { name: "list_files", input: { path: "." } };
const LOOKING: MockAnswer = { thought: "I need the files.", text: "I look.", calls: [LOOK, LOOK] };

const entry = (fields: Pick<EnsembleAgent, "api" | "url" | "model"> & Partial<EnsembleAgent>): AgentConfig => ({
  runtime: "ensemble",
  apiKey: "MODEL_KEY",
  ...fields,
});

/** Starts a gateway whose tenant has the key of the mocks. `open` creates a session and joins it. */
async function stage(entries: Readonly<Record<string, AgentConfig>>, dataDir?: string) {
  const gateway = await startTestGateway({ catalogue: new AgentCatalogue(entries), ...(dataDir === undefined ? {} : { dataDir }) });
  await gateway.request("PUT", "/api/v1/credentials/MODEL_KEY", { body: { value: MOCK_KEY } });
  const client = await gateway.connect();
  const open = async (agentType: string) => {
    const sessionId = await client.createSession(agentType, { name: "Named" });
    await client.join(sessionId);
    return sessionId;
  };
  return { gateway, client, open };
}

/** Returns a server with chat completions at a path. `other` answers all other requests. */
function chatApi(path: string, other: MockApi["intercept"] = () => rejection(404, "Not Found")): MockApi {
  return {
    intercept: (request) => (request.path === path ? undefined : other(request)),
    write: ({ text }) => [{ choices: [{ index: 0, delta: { content: text }, finish_reason: "stop" }] }],
  };
}

test("OpenAI, Azure and Gemini accept turns with parallel calls, and receive their reasoning back", async () => {
  const openai = await startProvider(openaiApi, [LOOKING]);
  const azure = await startProvider(azureApi({ production: "gpt-6-astra" }), [LOOKING]);
  const gemini = await startProvider(geminiApi, [LOOKING]);
  const { gateway, client, open } = await stage({
    openai: entry({ api: "openai-responses", url: `${openai.url}/v1`, model: "gpt-6-astra", reasoningEffort: "high" }),
    azure: entry({ api: "azure", url: `${azure.url}/`, model: "gpt-6-astra", deployment: "production" }),
    gemini: entry({ api: "gemini", url: gemini.url, model: "gemini-3.8-flash", reasoningEffort: "low" }),
  });
  for (const [name, { accepted, rejected }] of Object.entries({ openai, azure, gemini })) {
    const sessionId = await open(name);
    const usage = { inputTokens: 2000, cachedInputTokens: 1200, outputTokens: 100 };
    expect(await client.runTurn(sessionId, "Look around"), name).toMatchObject({ type: "turn_complete", usage });
    expect(await client.runTurn(sessionId, "Thanks"), name).toMatchObject({ finalText: "Done." });
    expect(rejected, name).toEqual([]);
    expect(JSON.stringify(accepted[2]?.body), name).toMatch(/"encrypted:rs_1"|"signed:1"/);
  }
  expect(openai.accepted[0]?.body).toMatchObject({ store: false, reasoning: { effort: "high" } });
  expect(azure.accepted[0]?.body).toMatchObject({ store: false, model: "production" });
  expect(gemini.accepted[0]?.body.generationConfig.thinkingConfig).toEqual({ thinkingLevel: "low", includeThoughts: true });

  await gateway.request("PUT", "/api/v1/credentials/MODEL_KEY", { body: { value: "another-key" } });
  for (const name of ["openai", "azure", "gemini"]) {
    const check = await (await gateway.request("POST", `/api/v1/agents/${name}/check`)).json();
    expect(check, name).toMatchObject({ ready: false, message: expect.stringContaining("does not accept the key") });
  }
});

test("a session keeps its model and effort across a restart, and pays the prices of that model", async () => {
  const { url, accepted, rejected } = await startProvider(openaiApi);
  const own = { inputTokens: "10", cachedInputTokens: "1", cacheWriteTokens: "20", outputTokens: "100" };
  const pricing = { reserve: "1", inputTokens: "1", models: { "gpt-5": own } };
  const models = [{ model: "gpt-5", title: "Five", outputTokens: 700 }, { model: "gpt-4.1" }];
  const entries = { assistant: entry({ api: "openai-responses", url: `${url}/v1`, model: "gpt-6-astra", models, pricing }) };
  const first = await stage(entries);
  const sessionId = await first.open("assistant");
  await first.client.runTurn(sessionId, "Hello");
  const set = (client: typeof first.client, optionId: string, value: string) =>
    client.ask({ type: "set_option", sessionId, optionId, value });
  expect(await set(first.client, "reasoning_effort", "minimal")).toMatchObject({ type: "error" });
  await set(first.client, "model", "gpt-5");
  await set(first.client, "reasoning_effort", "minimal");
  await first.gateway.close();

  const { gateway, client } = await stage(entries, first.gateway.dataDir);
  await client.join(sessionId);
  const usage = { cacheWriteTokens: 300, unchargedCredits: "12.6", models: [{ model: "gpt-5", cacheWriteTokens: 300 }] };
  expect(await client.runTurn(sessionId, "Again")).toMatchObject({ usage });
  expect(accepted.at(-1)?.body).toMatchObject({ model: "gpt-5", reasoning: { effort: "minimal" }, max_output_tokens: 700 });
  await set(client, "model", "gpt-4.1");
  expect(await client.runTurn(sessionId, "Once more")).toMatchObject({ type: "turn_complete" });
  expect(rejected).toEqual([]);
  const settings = { options: { model: "gpt-5", reasoning_effort: "low" } };
  const chosen = await client.createSession("assistant", { name: "Named", settings });
  await client.join(chosen);
  await client.runTurn(chosen, "Hello");
  expect(accepted.at(-1)?.body).toMatchObject({ model: "gpt-5", reasoning: { effort: "low" } });
  const listed = [{ model: "gpt-6-astra", pricing: { inputTokens: "1" } }, { title: "Five", pricing: own }, { model: "gpt-4.1" }];
  const { items } = (await (await gateway.request("GET", "/api/v1/agents")).json()) as { items: object[] };
  expect(items[0]).toMatchObject({ models: listed });
});

test("servers with chat completions receive headers and efforts, and failures quote no secret", async () => {
  const plain = await startProvider(chatApi("/v1/chat/completions"));
  const router = await startProvider(chatApi("/api/v1/chat/completions"));
  const props = { status: 200, body: { default_generation_settings: { n_ctx: 4096 } } };
  const llama = await startProvider(
    chatApi("/v1/chat/completions", ({ path }) => (path.startsWith("/props") ? props : rejection(404, ""))),
  );
  const echo = await startProvider(chatApi("", ({ headers }) => rejection(404, `No route for ${headers["x-proxy"]}`)));
  const headers = { headers: { "X-Team": "docs" }, secretHeaders: { "X-Proxy": "MODEL_KEY" } };
  const { client, open } = await stage({
    plain: entry({ api: "openai-responses", url: `${plain.url}/v1`, model: "m", ...headers }),
    router: entry({ api: "openrouter", url: router.url, model: "a/b", reasoningEffort: "high" }),
    llama: entry({ api: "llama.cpp", url: llama.url, model: "m", reasoningEffort: "none" }),
    eager: entry({ api: "llama.cpp", url: llama.url, model: "m", reasoningEffort: "high" }),
    echo: { runtime: "ensemble", api: "ollama", url: echo.url, model: "m", ...headers },
  });
  for (const name of ["plain", "plain", "router", "llama"]) {
    expect(await client.runTurn(await open(name), "Hello"), name).toMatchObject({ finalText: "Done." });
  }
  // The Responses API is tried only once.
  expect(plain.rejected).toHaveLength(1);
  expect(plain.accepted[0]?.headers).toMatchObject({ authorization: `Bearer ${MOCK_KEY}`, "x-team": "docs", "x-proxy": MOCK_KEY });
  expect(router.accepted[0]?.body).toMatchObject({ reasoning: { effort: "high" }, provider: { require_parameters: true } });
  expect(llama.accepted[0]?.body).toMatchObject({ reasoning_effort: "none" });
  expect(await client.runTurn(await open("eager"), "Hello")).toMatchObject({ message: expect.stringContaining("Use one of none.") });
  expect(await client.runTurn(await open("echo"), "Hello")).toMatchObject({ message: expect.stringContaining("No route for [redacted]") });
});
