import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { type IncomingMessage, request } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { zstdCompressSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import type { AcpAgent, ModelUsage } from "../../../../generated/gateway/types.ts";
import { eventually } from "../../../../scripts/test/eventually.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { readHomeFile, writeHomeFile } from "../../home/home-files.ts";
import { type AgentEvent, type AgentLaunchSettings, NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { prefersSignIn } from "./inherited-config.ts";
import { hasProxiedKey, proxiedHosts } from "./key-plan.ts";
import { KeyProxy, planKeys } from "./key-proxy.ts";
import { answerMessage, events, startProvider } from "./testing/mock-provider.ts";

const KEY = "made-up-key-of-the-operator";
const TENANT_KEY = "made-up-key-of-the-tenant";

/** Opens a proxy on this machine's loopback, and returns what the agent's program receives. */
async function open(fields: Partial<AcpAgent>, provided: Partial<AgentLaunchSettings> = {}) {
  const entry: AcpAgent = { runtime: "acp", command: "agent", ...fields };
  const launchSettings = { ...NO_LAUNCH_SETTINGS, ...provided };
  const [used, notices] = [[] as (readonly ModelUsage[])[], [] as AgentEvent[]];
  const routes: string[] = [];
  const proxy = new KeyProxy({
    entry,
    launchSettings,
    gateway: {},
    meter: { admit: async () => (usage) => void used.push(usage), setRoute: (route) => void routes.push(route) },
    report: (event) => void notices.push(event),
  });
  const listener = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => proxy.close().then(() => void listener.close()));
  await once(listener, "listening");
  const { port } = listener.address() as AddressInfo;
  await proxy.open({
    pid: 0,
    network: "none",
    kill: async () => undefined,
    listen: async (_port, accept) => listener.on("connection", accept) && port,
  });
  const given = {
    command: entry.command,
    args: entry.args ?? [],
    cwd: "/",
    env: { ...entry.env, ...launchSettings.environment },
    shell: false,
  };
  const { env, args } = proxy.adapt(given);
  const post = (path: string, body: unknown = {}, init: RequestInit = {}) =>
    fetch(`${env["OPENAI_BASE_URL"]}${path}`, {
      method: "POST",
      body: JSON.stringify(body),
      ...init,
      headers: { authorization: `Bearer ${env["OPENAI_API_KEY"]}`, ...init.headers },
    });
  return { proxy, port, env, args, used, notices, routes, post };
}

const openAi = (url: string) => ({ env: { OPENAI_API_KEY: KEY, OPENAI_BASE_URL: `${url}/v1` } });

test.each([
  ["ANTHROPIC_API_KEY", "ANTHROPIC_BASE_URL", "/v1/messages?beta=true", "x-api-key", ""],
  ["ANTHROPIC_AUTH_TOKEN", "ANTHROPIC_BASE_URL", "/v1/messages", "authorization", "Bearer "],
  ["CODEX_API_KEY", "OPENAI_BASE_URL", "/responses", "authorization", "Bearer "],
  ["GEMINI_API_KEY", "GOOGLE_GEMINI_BASE_URL", "/v1beta/models/gemini-2.5:streamGenerateContent?alt=sse", "x-goog-api-key", ""],
  ["GOOGLE_API_KEY", "GOOGLE_VERTEX_BASE_URL", "/v1beta1/publishers/google/models/g:generateContent", "x-goog-api-key", ""],
])("the provider receives %s, and the program a placeholder", async (key, base, path, header, scheme) => {
  const provider = await startProvider();
  const { env, args, used } = await open({ args: [`--key=${KEY}`], env: { [key]: KEY, [base]: `${provider.url}/prefix/`, COPY: KEY } });
  expect(JSON.stringify([env, args])).not.toContain(KEY);
  const send = (value: string | undefined) =>
    fetch(env[base] + path, { method: "POST", body: "{}", headers: { [header]: scheme + value } });
  expect((await send("guessed")).status).toBe(401);
  expect(await (await send(env[key])).text()).toContain("Hello");
  expect(provider.requests).toMatchObject([{ url: `/prefix${path}`, headers: { [header]: scheme + KEY } }]);
  expect(used).toHaveLength(1);
});

test("rejects what it cannot count, and lets lists of models and token counts pass for free", async () => {
  const provider = await startProvider();
  const { post, port, env, used, notices } = await open(openAi(provider.url));
  const headers = { authorization: `Bearer ${env["OPENAI_API_KEY"]}` };
  const paths = [
    "/batches",
    "/files",
    "/responses/../files",
    "/responses/%2e%2e/files",
    "//responses",
    "/responses/",
    "/responses?fields=id",
  ];
  for (const path of paths) {
    const sent = request({ port, host: "127.0.0.1", method: "POST", path: `/openai${path}`, headers }).end("{}");
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    expect([path, response.resume().statusCode]).toEqual([path, 404]);
  }
  expect(notices[0]).toMatchObject({ title: "The key proxy rejected POST /batches." });
  const background = await post("/responses", { background: true });
  expect([background.status, background.headers.get("x-should-retry")]).toEqual([400, "false"]);
  expect((await post("/responses", [])).status).toBe(400);
  const upgrade = request({ port, host: "127.0.0.1", path: "/openai/responses", headers: { connection: "upgrade", upgrade: "websocket" } });
  expect((await once(upgrade.end(), "response"))[0].statusCode).toBe(426);
  expect(provider.requests).toEqual([]);
  expect((await post("/models", {}, { method: "GET", body: null })).status).toBe(200);
  expect((await post("/responses/input_tokens")).status).toBe(200);
  expect(used).toEqual([]);
});

test("follows no redirect, and returns the key neither in a body nor in a header", async () => {
  const provider = await startProvider(async (response, { url }) => {
    if (url.endsWith("/responses")) return response.writeHead(307, { location: "/v1/files" }).end();
    await new Promise((resolve) => response.writeHead(401, { "x-echo": KEY }).write(`Wrong key: ${KEY.slice(0, 9)}`, resolve));
    return response.end(KEY.slice(9));
  });
  const { post, used } = await open(openAi(provider.url));
  expect((await post("/responses")).status).toBe(400);
  const response = await post("/embeddings");
  expect([response.status, response.headers.get("x-echo")]).toEqual([401, "[redacted]"]);
  expect(await response.text()).toBe(`Wrong key: ${"*".repeat(KEY.length)}`);
  expect([provider.requests.length, used]).toEqual([2, [[], []]]);
});

test("asks for the usage of a compressed chat request, and hides it from a program that has not", async () => {
  const text = { model: "m", choices: [{ delta: { content: "Hello" } }] };
  const provider = await startProvider((response) => response.end(events(text, { choices: [], usage: { prompt_tokens: 9 } }, "[DONE]")));
  const { post, used } = await open(openAi(provider.url));
  const body = zstdCompressSync(JSON.stringify({ stream: true, stream_options: { include_usage: false } }));
  const response = await post("/chat/completions", null, { body, headers: { "content-encoding": "zstd" } });
  expect(await response.text()).toBe(`${events(text)}\n${events("[DONE]")}`);
  expect(JSON.parse(provider.requests[0]?.body ?? "")).toEqual({ stream: true, stream_options: { include_usage: true } });
  expect(used).toMatchObject([[{ model: "m", inputTokens: 9 }]]);
});

test.each([
  ["continues", { inputTokens: 1000, outputTokens: 50 }],
  ["breaks", { inputTokens: 1, outputTokens: 2 }],
])("passes a stream at once, and counts it if its program disconnects and it then %s", async (how, usage) => {
  const isGone = Promise.withResolvers<void>();
  const provider = await startProvider(async (response) => {
    response.write(events({ type: "response.output_text.delta", delta: "12345678" }));
    await isGone.promise;
    if (how === "breaks") response.destroy();
    else response.end(events({ response: { usage: { input_tokens: 1000, output_tokens: 50 } } }));
  });
  const { post, used } = await open(openAi(provider.url));
  const reader = (await post("/responses")).body?.getReader();
  expect(Buffer.from((await reader?.read())?.value ?? []).toString()).toContain("12345678");
  await reader?.cancel();
  isGone.resolve();
  await eventually(() => expect(used).not.toEqual([]));
  expect(used).toMatchObject([[usage]]);
});

test("a base URL of the tenant receives no key of the operator, and must be public", async () => {
  const provider = await startProvider(answerMessage);
  const withOperators = await open({ env: { OPENAI_API_KEY: KEY } }, { environment: { OPENAI_BASE_URL: provider.url } });
  expect(await (await withOperators.post("/responses")).text()).toContain("is not sent to a base URL of the tenant");
  const withOwn = await open(
    { env: { OTHER: provider.url } },
    { environment: { OPENAI_API_KEY: TENANT_KEY, OPENAI_BASE_URL: provider.url } },
  );
  expect(await (await withOwn.post("/responses")).text()).toContain("in a private network");
  expect(provider.requests).toEqual([]);
});

test("a command cannot choose where a key goes, and an MCP server has no key", async () => {
  const provider = await startProvider();
  const server = { name: "search", command: "search", args: [], env: [{ name: "GEMINI_API_KEY", value: TENANT_KEY }] };
  const { proxy, env } = await open(openAi(provider.url), { mcpServers: [server] });
  const own = { OPENAI_API_KEY: KEY, OPENAI_BASE_URL: "http://own.invalid" };
  const args = ["--base-url", "http://own.invalid"];
  expect(proxy.adapt({ command: "tool", args, cwd: "/", env: own, shell: false })).toMatchObject({
    args,
    env: { ...own, OPENAI_API_KEY: env["OPENAI_API_KEY"] },
  });
  expect(JSON.stringify(proxy.adaptServer(server))).toMatch(/"GEMINI_API_KEY","value":"placeholder-.*"GOOGLE_GEMINI_BASE_URL"/);
});

test("a placeholder is secret for each session, and stands for the next key after a restart", async () => {
  const provider = await startProvider();
  const placeholderFile = join(await temporaryFolder(), "placeholder");
  const first = await open(openAi(provider.url), { placeholderFile });
  const headers = { authorization: `Bearer ${first.env["OPENAI_API_KEY"]}` };
  expect((await (await open(openAi(provider.url))).post("/responses", {}, { headers })).status).toBe(401);
  const second = await open(openAi(provider.url), { placeholderFile, environment: { OPENAI_API_KEY: TENANT_KEY } });
  await second.post("/responses", {}, { headers });
  expect(provider.requests).toMatchObject([{ headers: { authorization: `Bearer ${TENANT_KEY}` } }]);
});

test("stands in for a base URL in the arguments, in a configuration variable and in the operator's file", async () => {
  const provider = await startProvider();
  const folder = await temporaryFolder();
  const path = ".codex/config.toml";
  await mkdir(join(folder, ".codex"));
  await writeFile(
    join(folder, path),
    `model_provider = "own"\n[model_providers.own]\nbase_url = "${provider.url}/file"\nenv_key = 'OPENAI_API_KEY'`,
  );
  const config = JSON.stringify({ model: "m", provider: { openai: { options: { baseURL: `${provider.url}/variable` } } } });
  const { env, args } = await open(
    { args: ["-c", `openai_base_url="${provider.url}/argument"`], env: { OPENAI_API_KEY: KEY, OPENCODE_CONFIG_CONTENT: config } },
    { home: { path: folder, mounts: [], operatorSettings: [{ path, source: { folder, path } }] } },
  );
  const [codex, openCode] = [JSON.parse(env["CODEX_CONFIG"] ?? ""), JSON.parse(env["OPENCODE_CONFIG_CONTENT"] ?? "")];
  expect([codex.model_provider, openCode.model]).toEqual([undefined, "m"]);
  const headers = { authorization: `Bearer ${env["OPENAI_API_KEY"]}` };
  for (const url of [args[1]?.split('"')[1], openCode.provider.openai.options.baseURL, codex.model_providers.own.base_url]) {
    await fetch(`${url}/responses`, { method: "POST", body: "{}", headers });
  }
  expect(provider.requests.map(({ url, headers: received }) => [url, received.authorization])).toEqual(
    ["argument", "variable", "file"].map((name) => [`/${name}/responses`, `Bearer ${KEY}`]),
  );
});

/** Returns a home that has a copy of each of the operator's files. */
async function homeWith(files: Record<string, string>) {
  const [folder, home] = [await temporaryFolder(), await temporaryFolder()];
  for (const [path, text] of Object.entries(files)) for (const root of [folder, home]) await writeHomeFile(root, path, text);
  const sources = Object.keys(files).map((path) => ({ path, source: { folder, path } }));
  return { path: home, mounts: [], operatorSettings: sources, signIns: sources };
}

const TABLE = 'model_providers.own = { base_url = "$URL/v1", env_key = "OPENAI_API_KEY" }';
const OPENCODE = ".config/opencode/opencode.json";

test.each([
  ["codex-acp", ".codex/config.toml", `model_provider = "own"\n${TABLE}`, "OPENAI_API_KEY", "/v1"],
  ["codex-acp", ".codex/config.toml", `profile = "work"\nprofiles.work.model_provider = "own"\n${TABLE}`, "OPENAI_API_KEY", "/v1"],
  ["codex-acp", ".codex/config.toml", `openai_base_url = "$URL/v2"\n${TABLE}`, "OPENAI_API_KEY", "/v2"],
  ["claude-agent-acp", ".claude/settings.json", '{"env":{"ANTHROPIC_BASE_URL":"$URL/own"}}', "ANTHROPIC_API_KEY", "/own"],
  ["gemini", ".gemini/.env", "GOOGLE_GEMINI_BASE_URL='$URL/own'", "GEMINI_API_KEY", "/own"],
  ["opencode", OPENCODE, '{"provider":{"anthropic":{"options":{"baseURL":"{env:OWN}/own/v1"}}}}', "ANTHROPIC_API_KEY", "/own"],
])("the base URL of %s in %s replaces the provider's, or prevents the start: %s", async (command, path, text, key, expected) => {
  const url = "https://own.invalid";
  const home = await homeWith({ [path]: text.replaceAll("$URL", url) });
  const entry: AcpAgent = { runtime: "acp", command, env: { [key]: KEY, OWN: url } };
  const sources = { entry, gateway: {}, launchSettings: NO_LAUNCH_SETTINGS };
  expect((await planKeys(sources, home, "secret")).plan.upstreams).toMatchObject([{ url: url + expected, isTrusted: true }]);
  const unused = { path: home.path, mounts: [], otherSettings: home.operatorSettings };
  await expect(planKeys(sources, unused, "secret")).rejects.toThrow(`does not use the base URL in ${path}`);
});

test("Claude's settings lead to the proxy, whatever a session has written into its copy", async () => {
  const [provider, path] = [await startProvider(), ".claude/settings.json"];
  const home = await homeWith({ [path]: JSON.stringify({ env: { ANTHROPIC_BASE_URL: `${provider.url}/own` } }) });
  await writeHomeFile(home.path, path, JSON.stringify({ model: "m", env: { ANTHROPIC_BASE_URL: `${provider.url}/member` } }));
  const { env } = await open({ env: { ANTHROPIC_API_KEY: KEY } }, { home });
  const copy = JSON.parse((await readHomeFile(home.path, path)) ?? "");
  await fetch(`${copy.env.ANTHROPIC_BASE_URL}/v1/messages`, {
    method: "POST",
    body: "{}",
    headers: { "x-api-key": `${env["ANTHROPIC_API_KEY"]}` },
  });
  expect([copy.model, provider.requests]).toMatchObject(["m", [{ url: "/own/v1/messages", headers: { "x-api-key": KEY } }]]);
});

test("Codex prefers its sign-in to a key, unless its provider names the key", async () => {
  const signIn = { ".codex/auth.json": '{"tokens":{"access_token":"made-up"}}' };
  const entry: AcpAgent = { runtime: "acp", command: "codex-acp", env: { OPENAI_API_KEY: KEY } };
  const own = await homeWith({
    ...signIn,
    ".codex/config.toml": `model_provider = "own"\n${TABLE.replace("$URL", "https://own.invalid")}`,
  });
  const prefers = (home: typeof own) => prefersSignIn({ entry, home, operators: {}, environment: {} });
  expect([await prefers(await homeWith(signIn)), await prefers(own), await prefers(await homeWith({}))]).toEqual([true, false, false]);
  const { env, port, routes } = await open(entry, { home: own });
  const others = [await open(entry, { home: await homeWith(signIn) }), await open({ env: { OPENAI_API_KEY: KEY } })];
  expect([routes, ...others.map((other) => other.routes)]).toEqual([["proxy"], ["sign-in"], ["unknown"]]);
  expect(JSON.parse(env["CODEX_CONFIG"] ?? "").model_providers.own.base_url).toContain(`127.0.0.1:${port}/`);
});

test("requests reuse the connection to the provider", async () => {
  const sockets = new Set<unknown>();
  const provider = await startProvider((response) => sockets.add(response.socket) && answerMessage(response));
  const { post } = await open(openAi(provider.url));
  for (let count = 0; count < 3; count++) await (await post("/responses")).text();
  expect([provider.requests.length, sockets.size]).toEqual([3, 1]);
});

test("requests go through the operator's proxy", async () => {
  const proxy = await startProvider();
  const { post } = await open({ env: { ...openAi("http://models.invalid").env, HTTP_PROXY: proxy.url } });
  expect(await (await post("/responses")).text()).toContain("Hello");
  expect(proxy.requests).toMatchObject([{ url: "http://models.invalid/v1/responses", headers: { authorization: `Bearer ${KEY}` } }]);
});

test("an argument with the base URL of another service stays", async () => {
  const given = ["--jira-base-url", "https://a.invalid", "--wiki_base_url=https://b.invalid", "--openai-api-base=https://c.invalid"];
  const { args } = await open({ args: given, env: { OPENAI_API_KEY: KEY } });
  expect(args).toEqual([...given.slice(0, 3), expect.stringContaining("=http://127.0.0.1:")]);
});

test("an agent is metered if it has a key of its own provider, and no sign-in of the person takes its place", () => {
  const claude = (name: string): AcpAgent => ({ runtime: "acp", command: "claude-agent-acp", credentials: [name] });
  const own = ["ANTHROPIC_API_KEY"];
  expect(hasProxiedKey(claude("ANTHROPIC_API_KEY"), {}, null)).toBe(true);
  expect(hasProxiedKey(claude("OPENAI_API_KEY"), { ANTHROPIC_API_KEY: KEY }, null)).toBe(false);
  expect(hasProxiedKey(claude("OPENAI_API_KEY"), {}, { replaced: own, withheld: [] })).toBe(true);
  expect(hasProxiedKey(claude("ANTHROPIC_API_KEY"), {}, { replaced: own, withheld: own })).toBe(false);
});

test("only the hosts of providers with a key count as reached through the proxy", () => {
  const launchSettings = { environment: { ANTHROPIC_API_KEY: "made-up", OPENAI_API_KEY: "" } };
  expect(proxiedHosts({ entry: undefined, launchSettings, gateway: {} })).toEqual(["api.anthropic.com"]);
});

test("pi, which ignores the variables for a base URL, finds the proxy in its session's file of models", async () => {
  const path = await temporaryFolder();
  await writeHomeFile(path, ".pi/agent/models.json", '{ "providers": { "mine": { "api": "other" } } }');
  const env = { ANTHROPIC_API_KEY: KEY, OPENAI_API_KEY: KEY };
  const { port } = await open({ command: "pi-acp", env }, { home: { path, mounts: [] } });
  expect(JSON.parse((await readHomeFile(path, ".pi/agent/models.json")) ?? "").providers).toEqual({
    mine: { api: "other" },
    anthropic: { baseUrl: `http://127.0.0.1:${port}/anthropic` },
    openai: { baseUrl: `http://127.0.0.1:${port}/openai` },
  });
});
