import { expect, test } from "vitest";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { startOllama } from "../testing/ollama-server.ts";
import { findOllama } from "./ollama.ts";
import { OllamaApi } from "./ollama-api.ts";

test("the assistant offers the language models of Ollama, the newest first", async () => {
  const { url, loaded } = await startOllama();
  const models = [{ model: "qwen3:short" }, { model: "large:cloud" }];
  expect(await findOllama(url)).toMatchObject({ api: "ollama", url, model: "qwen3:latest", models });
  expect(loaded.size).toBe(0);
});

test("the context size is that of the loaded model, and until then what the model allows", async () => {
  const { url, loaded } = await startOllama();
  const ollama = new OllamaApi(url);
  expect(await ollama.contextTokens("qwen3", false)).toBe(40_960);
  expect(await ollama.contextTokens("qwen3:short", false)).toBe(2_048);
  expect(await ollama.contextTokens("large:cloud", true)).toBe(40_960);
  expect(loaded.size).toBe(0);
  expect(await ollama.contextTokens("Qwen3", true)).toBe(4_096);
  expect(await ollama.contextTokens("qwen3", false)).toBe(4_096);
  await expect(ollama.contextTokens("missing", true)).rejects.toThrow("404");
});

test("no request exceeds the context that Ollama has at the time, whatever the entry says", async () => {
  const ollama = await startOllama();
  const assistant = { runtime: "ensemble" as const, ...(await findOllama(ollama.url)), contextTokens: 100_000, tools: [] };
  const client = await (await useGateway({ catalogue: new AgentCatalogue({ assistant }) })).connect();
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  const long = "word ".repeat(4_000);
  expect(await client.runTurn(sessionId, long)).toMatchObject({ type: "turn_error", message: expect.stringContaining("context has 4096") });
  expect(ollama.requests).toEqual([]);
  expect(await client.runTurn(sessionId, "Hello")).toMatchObject({ finalText: "Done." });
  expect(client.eventsOf(sessionId)).toContainEqual(expect.objectContaining({ context: expect.objectContaining({ size: 4_096 }) }));
  expect(JSON.stringify(ollama.requests.map(({ body }) => body))).not.toContain(long);

  ollama.loaded.clear();
  ollama.contextLength = 32_768;
  expect(await client.runTurn(sessionId, long)).toMatchObject({ finalText: "Done." });
  expect(ollama.requests.at(-1)?.body.messages.at(-1).content).toBe(long);
});
