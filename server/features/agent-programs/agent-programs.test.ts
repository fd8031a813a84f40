import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { delimiter, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { AgentProgramPage, ModelList } from "../../../generated/gateway/types.ts";
import { geminiApi } from "../../agents/model/testing/gemini-api.ts";
import { LISTED_MODELS } from "../../agents/model/testing/model-pages.ts";
import { startOllama } from "../../agents/model/testing/ollama-server.ts";
import { MOCK_KEY, startProvider } from "../../agents/model/testing/provider-mock.ts";
import { azureApi, openaiApi } from "../../agents/model/testing/responses-api.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { filesWith } from "../tenants/testing/test-tenants.ts";

async function stage(integrationNetworks = ["127.0.0.1"]) {
  const gateway = await startTestGateway({ withTokens: true, config: { integrationNetworks } });
  const list = async (body: object, token = "acme~ada") => {
    const response = await gateway.request("POST", "/api/v1/model-lists", { token, body, headers: { "idempotency-key": "k" } });
    return (await response.json()) as ModelList;
  };
  return { gateway, list };
}

async function serve(listener: RequestListener) {
  const server = createServer(listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const close = () => server.close().closeAllConnections();
  onTestFinished(close);
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close };
}

function rejection(field: string, text: string) {
  return { code: "INVALID_MESSAGE", detail: expect.stringContaining(text), details: [{ path: `/body/${field}` }] };
}

function stubVariable(name: string, value: string): void {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

const IDS = ["claude-code", "codex", "copilot-cli", "gemini-cli", "opencode", "pi", "qwen-code"];

test("installed programs come first, without their paths", async () => {
  const { gateway } = await stage();
  const folder = await temporaryFolder();
  await writeFile(join(folder, "opencode"), "", { mode: 0o755 });
  stubVariable("PATH", [folder, join(folder, "missing")].join(delimiter));
  const text = await (await gateway.request("GET", "/api/v1/agent-programs", { token: "acme~ada" })).text();
  expect((JSON.parse(text) as AgentProgramPage).items.map(({ id }) => id)).toEqual(["opencode", ...IDS.filter((id) => id !== "opencode")]);
  expect(text).not.toContain(folder);
});

test("a program that is installed during a listing keeps its place", async () => {
  const { gateway } = await stage();
  const folder = await temporaryFolder();
  stubVariable("PATH", folder);
  const page = async (query: string) =>
    (await (await gateway.request("GET", `/api/v1/agent-programs?${query}`, { token: "acme~ada" })).json()) as AgentProgramPage;
  const first = await page("limit=1");
  await writeFile(join(folder, "opencode"), "", { mode: 0o755 });
  const { items } = await page(`cursor=${first.nextCursor}`);
  expect([...first.items, ...items].map(({ id }) => id)).toEqual(IDS);
});

test("each provider's language models are listed from all pages, and the key is not stored", async () => {
  const { gateway, list } = await stage();
  const checked = {
    "openai-responses": `${(await startProvider(openaiApi)).url}/v1`,
    gemini: (await startProvider(geminiApi)).url,
    azure: (await startProvider(azureApi({}))).url,
  };
  const { url: openai } = await startEndpoint("openai", () => ({}));
  const { url: anthropic } = await startEndpoint("anthropic", () => ({}));
  const others = { openai, anthropic, openrouter: openai, "llama.cpp": openai, ollama: (await startOllama()).url };
  for (const [api, url] of Object.entries({ ...checked, ...others })) {
    const expected = { items: LISTED_MODELS.map((model) => ({ model })), truncated: false };
    expect(await list({ api, url, apiKey: MOCK_KEY }), api).toMatchObject(expected);
  }
  expect((await list({ api: "anthropic", url: anthropic })).items[0]).toEqual({
    model: "large",
    title: "Claude large",
    contextTokens: 200_000,
  });
  for (const [api, url] of Object.entries(checked)) {
    expect(await list({ api, url, apiKey: "wrong" })).toMatchObject(rejection("apiKey", "rejects the key"));
  }
  await gateway.close();
  expect(filesWith(gateway.dataDir, MOCK_KEY)).toEqual([]);
});

test("a list that is an array, as Together AI sends it, is read without the models of other types", async () => {
  const { list } = await stage();
  const models = [
    { id: "maker/talker", object: "model", created: 0, type: "chat", display_name: "Talker", context_length: 2048 },
    { id: "maker/painter", object: "model", created: 0, type: "image", display_name: "Painter" },
  ];
  const { url } = await serve((_, response) => response.end(JSON.stringify(models)));
  expect((await list({ api: "openai", url })).items).toEqual([{ model: "maker/talker", title: "Talker", contextTokens: 2048 }]);
});

test("a provider receives the key of the request or the tenant, and never that of the operator", async () => {
  const { gateway, list } = await stage();
  stubVariable("ANTHROPIC_API_KEY", "of-the-operator");
  const received: unknown[] = [];
  const { url } = await serve(({ headers }, response) => {
    received.push([headers["x-api-key"], headers["anthropic-version"]]);
    response.writeHead(401).end("private text");
  });
  const stored = { api: "anthropic", url, credential: "ANTHROPIC_API_KEY" };
  expect(await list({ api: "anthropic", url })).toMatchObject(rejection("apiKey", "requires a key"));
  expect(await list(stored)).toMatchObject(rejection("credential", "does not exist"));
  await gateway.request("PUT", "/api/v1/credentials/ANTHROPIC_API_KEY", { token: "acme~ada", body: { value: "of-the-tenant" } });
  expect(await list(stored, "other~eve")).toMatchObject(rejection("credential", "does not exist"));
  expect(await list({ ...stored, apiKey: "a" })).toMatchObject(rejection("credential", "either"));
  expect(await list({ api: "anthropic", url, apiKey: "a\nb" })).toMatchObject(rejection("apiKey", "character"));
  expect(JSON.stringify(await list(stored))).not.toContain("private text");
  expect(received).toEqual([undefined, "of-the-tenant"].map((key) => [key, "2023-06-01"]));
});

test("an address that is not permitted, not reachable or no provider fails for its URL, and an endless list is cut", async () => {
  const { list } = await stage();
  let requests = 0;
  const { url, close } = await serve((request, response) => {
    const kind = request.url?.split("/")[1];
    requests += 1;
    if (request.url === "/api/v1/key") response.writeHead(401).end();
    else if (kind === "moved") response.writeHead(302, { location: "/endless/models" }).end();
    else if (kind === "busy") response.writeHead(503).end();
    else if (kind === "endless") response.end(JSON.stringify({ data: [{ id: `m${requests}` }], has_more: true, last_id: "m" }));
    else response.end(kind === "large" ? " ".repeat(9_000_000) : "<html>");
  });
  expect(await (await stage([])).list({ api: "openai", url })).toMatchObject(rejection("url", "INTEGRATION_NETWORKS"));
  expect(await list({ api: "anthropic", url: `${url}/endless` })).toMatchObject({ items: { length: 10 }, truncated: true });
  expect(requests).toBe(10);
  for (const [path, text] of Object.entries({ moved: "HTTP 302", busy: "not available", large: "exceeds", page: "no list" })) {
    expect(await list({ api: "openai", url: `${url}/${path}` })).toMatchObject(rejection("url", text));
  }
  expect(await list({ api: "openrouter", url, apiKey: "wrong" })).toMatchObject(rejection("apiKey", "rejects the key"));
  expect(await list({ api: "azure" })).toMatchObject(rejection("url", "requires a valid URL"));
  close();
  expect(await list({ api: "openai", url })).toMatchObject(rejection("url", "ECONNREFUSED"));
});
