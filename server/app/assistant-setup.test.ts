import { once } from "node:events";
import { readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { startTestGateway, type TestGateway } from "../test/fixtures/test-gateway.ts";

const WITH_FILE = { AGENTS_FILE: "agents.json", OPENAI_API_KEY: "o" };

/** Starts and stops a gateway, and returns its default agent and its warnings. */
async function run(dataDir: string, env: Record<string, string>, use?: (gateway: TestGateway) => Promise<unknown>) {
  const lines: string[] = [];
  const gateway = await startTestGateway({ dataDir, env, logLevel: "warn", logTo: (line) => lines.push(line) });
  await use?.(gateway);
  const { items } = await (await gateway.request("GET", "/api/v1/agents")).json();
  await gateway.close();
  return { ...items.find(({ isDefault }: { isDefault: boolean }) => isDefault), warnings: lines.join() };
}

test("the assistant keeps its provider beside a file, and its loss is a warning", async () => {
  const dataDir = await temporaryFolder();
  const { model } = await run(dataDir, { OPENAI_API_KEY: "o" });
  expect(await run(dataDir, { ...WITH_FILE, ANTHROPIC_API_KEY: "of a program" })).toMatchObject({ agentType: "assistant", model });
  const withoutKey = await run(dataDir, { ...WITH_FILE, OPENAI_API_KEY: "", ANTHROPIC_API_KEY: "of a program" });
  expect(withoutKey).toMatchObject({ agentType: "coding-agent", warnings: expect.stringContaining("no longer offered") });
});

test("without a record, only a session of the operator's assistant shows that it was offered", async () => {
  const dataDir = await temporaryFolder();
  const forget = () => rm(new Layout(dataDir).offeredAssistant);
  const create = (gateway: TestGateway) => gateway.request("POST", "/api/v1/sessions", { body: { agentType: "assistant" } });
  const addOwn = async (gateway: TestGateway) => {
    expect((await create(gateway)).status).toBe(404);
    await gateway.request("PUT", "/api/v1/agents/assistant", { body: { api: "ollama", url: "http://127.0.0.1:1", model: "own" } });
    expect((await create(gateway)).status).toBe(201);
  };
  await run(dataDir, WITH_FILE, addOwn);
  await forget();
  await run(dataDir, WITH_FILE, async (gateway) => expect((await gateway.request("DELETE", "/api/v1/agents/assistant")).status).toBe(204));
  await forget();
  expect(await run(dataDir, { ...WITH_FILE, OPENAI_BASE_URL: "https://a.example/v1" })).toMatchObject({ agentType: "coding-agent" });
  await forget();
  expect(await run(dataDir, WITH_FILE)).toMatchObject({ agentType: "assistant", editable: false });
  expect(JSON.parse(await readFile(new Layout(dataDir).offeredAssistant, "utf8"))).toEqual({ provider: "openai" });
});

test("the last model of Ollama is offered before Ollama answers", async () => {
  const dataDir = await temporaryFolder();
  await writeFile(new Layout(dataDir).offeredAssistant, JSON.stringify({ provider: "ollama", model: "qwen3" }));
  const starting = createServer((_, response) => response.writeHead(503, { connection: "close" }).end()).listen(0, "127.0.0.1");
  onTestFinished(() => void starting.close());
  await once(starting, "listening");
  expect(await run(dataDir, { OLLAMA_HOST: `:${(starting.address() as AddressInfo).port}` })).toMatchObject({
    agentType: "assistant",
    model: "qwen3",
  });
});
