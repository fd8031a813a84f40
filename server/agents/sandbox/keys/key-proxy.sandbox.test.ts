import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { AcpAgent, AgentPricing } from "../../../../generated/gateway/types.ts";
import { eventually } from "../../../../scripts/test/eventually.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { runningWith } from "../../process/testing/processes.ts";
import { answerMessage, events, startProvider } from "./testing/mock-provider.ts";

const KEY = "made-up-key-of-the-operator";
const AGENT = fileURLToPath(new URL("./testing/shell-agent.ts", import.meta.url));
/** Uses 1,000 input and 50 output tokens. */
const ASK = `curl -s "$ANTHROPIC_BASE_URL/v1/messages" -H "x-api-key: $ANTHROPIC_API_KEY" -d '{"model":"m","max_tokens":50}'`;
/** Each request costs 1 credit. */
const PRICING = { reserve: "5", outputTokens: "20", cost: { USD: "100" } };

/** Its response has 1,000 input and 50 output tokens so far, and never ends. */
const ASK_ENDLESSLY = `${ASK.replace('"m"', '"endless"')} -N`;

async function start(pricing: AgentPricing, grant: string, fields: Partial<AcpAgent> = {}) {
  const begun = events({ type: "message_start", message: { usage: { input_tokens: 1000, output_tokens: 50 } } });
  const provider = await startProvider((response, { body }) =>
    body.includes("endless") ? response.write(begun) : body.includes("rejected") ? response.writeHead(401).end() : answerMessage(response),
  );
  const folder = await temporaryFolder();
  const env = { ANTHROPIC_BASE_URL: provider.url, CHECK: ASK, ...fields.env };
  const coder = { runtime: "acp", command: process.execPath, args: [AGENT], passEnv: ["ANTHROPIC_API_KEY"], pricing, ...fields, env };
  const AGENTS_FILE = join(folder, "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify({ coder }));
  const variables = { AGENTS_FILE, SANDBOX: "required", ANTHROPIC_API_KEY: KEY, CREDIT_GRANTS: "tenant" };
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env: variables });
  const rest = async (path: string, body?: object, method = "GET") => {
    const post = body && { method: "POST", body: JSON.stringify(body), headers: { "content-type": "application/json" } };
    const response = await fetch(`${gateway.url.replace(/^ws(.*?)(\/ws)?$/, "http$1")}/api/v1${path}`, post ?? { method });
    return response.status === 204 ? null : response.json();
  };
  await rest("/billing/grants", { amount: grant });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("coder", { name: "Named" });
  await client.join(sessionId);
  return { provider, gateway, rest, client, sessionId, workspace: new Layout(gateway.dataDir).workspace(sessionId) };
}

test("the model receives the key and the sandbox never does, and billed tokens equal served tokens across kill -9", async () => {
  const { provider, gateway, rest, client, sessionId, workspace } = await start(PRICING, "100");
  const until = (name: string) => `until test -e ${name}; do sleep 0.02; done`;
  const script = ["cat /proc/*/environ /proc/*/cmdline > seen", ASK, until("away"), ASK, ASK, "touch asked", until("back"), ASK];
  await client.request({ type: "run_turn", sessionId, text: script.join(";") }, "ack");
  await client.next("usage.updated");
  await gateway.kill();
  await writeFile(join(workspace, "away"), "");
  await eventually(() => readFile(join(workspace, "asked")));
  expect(provider.requests).toHaveLength(3);
  await gateway.restart();
  const next = await TestClient.connect(gateway.url);
  await next.join(sessionId);
  await writeFile(join(workspace, "back"), "");
  const tokens = { inputTokens: 4000, outputTokens: 200, credits: "4" };
  const usage = { ...tokens, models: [{ model: "m-1", ...tokens }], cost: { amount: "9" }, meteredByProxy: true };
  expect(await next.next("turn_complete")).toMatchObject({ usage });
  expect(next.eventsOf(sessionId).findLast(({ type }) => type === "usage.updated")).toMatchObject({ context: { used: 77 } });
  expect(provider.requests.map(({ headers }) => headers["x-api-key"])).toEqual([KEY, KEY, KEY, KEY]);
  const seen = await readFile(join(workspace, "seen"), "utf8");
  expect([seen.includes("ANTHROPIC_API_KEY=placeholder-"), seen.includes(KEY)]).toEqual([true, false]);
  expect(await rest("/billing/balance")).toMatchObject({ available: "96", reserved: "0" });
});

test("a check, a failed turn and a request between turns are charged, and parallel requests end with the credits", async () => {
  const { provider, rest, client, sessionId, workspace } = await start({ ...PRICING, reserve: "0.5" }, "6");
  expect(JSON.stringify(await rest("/agents")).match(/"meteredByProxy":\w+/g)).toEqual(['"meteredByProxy":true']);
  expect(await rest("/agents/coder/check", {})).toMatchObject({ ready: true });
  expect(await rest("/billing/balance")).toMatchObject({ available: "5", reserved: "0" });

  expect(await client.runTurn(sessionId, `${ASK}; kill $PPID`)).toMatchObject({ code: "AGENT_FAILED", usage: { credits: "1" } });

  const first = await client.runTurn(
    sessionId,
    `(until test -e later; do sleep 0.02; done; ${ASK}; ${ASK} > second) >/dev/null 2>&1 & ${ASK}`,
  );
  expect(first).toMatchObject({ usage: { credits: "1" } });
  await writeFile(join(workspace, "later"), "");
  const { turnId } = await client.next("turn_started", ({ startedBy }) => startedBy === "agent");
  await eventually(async () => expect(await readFile(join(workspace, "second"), "utf8")).toContain("Hello"));
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ usage: { inputTokens: 2000, credits: "2" } });

  expect(JSON.stringify(await rest("/billing/ledger"))).not.toContain('"system"');

  const end = await client.runTurn(sessionId, `for i in 1 2 3 4 5 6; do ${ASK} >> answers & done; wait`);
  expect(end).toMatchObject({ type: "turn_error", code: "INSUFFICIENT_CREDITS", usage: { credits: "2" } });
  expect(provider.requests).toHaveLength(7);
  expect(await rest("/billing/balance")).toMatchObject({ available: "-1", reserved: "0" });
});

test("a request that is open when its session is deleted is charged", async () => {
  const { rest, client, sessionId, workspace } = await start(PRICING, "100");
  await client.request({ type: "run_turn", sessionId, text: `${ASK_ENDLESSLY} > answer` }, "ack");
  await eventually(async () => expect(await readFile(join(workspace, "answer"), "utf8")).toContain("message_start"));
  await rest(`/sessions/${sessionId}`, undefined, "DELETE");
  expect(await rest("/billing/balance")).toMatchObject({ available: "99", reserved: "0" });
});

test("a turn that ends with the gateway is charged what the proxy has counted", async () => {
  const { gateway, rest, client, sessionId } = await start(PRICING, "100", { outlivesGateway: false });
  await client.request({ type: "run_turn", sessionId, text: `${ASK}; sleep 60` }, "ack");
  await client.next("usage.updated");
  await gateway.kill();
  await gateway.restart();
  await (await TestClient.connect(gateway.url)).join(sessionId);
  await eventually(async () => expect(await rest("/billing/balance")).toMatchObject({ available: "99", reserved: "0" }));
});

/** Starts a gateway without a network for its sandboxes, whose agent takes a tenant's key for the mock provider. */
async function startWithTenants() {
  const provider = await startProvider();
  const env = { OPENAI_BASE_URL: `${provider.url}/v1` };
  const coder: AcpAgent = { runtime: "acp", command: process.execPath, args: [AGENT], credentials: ["OPENAI_API_KEY"], env };
  const variables = { SANDBOX: "required", SANDBOX_HOSTS: "none" };
  const gateway = await startTestGateway({ catalogue: new AgentCatalogue({ coder }), withTokens: true, env: variables });
  const open = async (tenant: string) => {
    const token = `${tenant}~ada`;
    const client = await gateway.connect(token);
    const store = async (value: string) =>
      expect((await gateway.request("PUT", "/api/v1/credentials/OPENAI_API_KEY", { token, body: { value } })).ok).toBe(true);
    await store(`made-up-key-${tenant}`);
    const sessionId = await client.createSession("coder", { name: "Named" });
    await client.join(sessionId);
    return { store, run: (text: string) => client.runTurn(sessionId, text) };
  };
  return { provider, open };
}

/** As Codex does: stores the first key that it receives in its home, and sends that one from then on. */
const ASK_WITH_STORED_KEY = `test -e ~/key || printf %s "$OPENAI_API_KEY" > ~/key
curl -s "$OPENAI_BASE_URL/responses" -H "authorization: Bearer $(cat ~/key)" -d '{"model":"m"}' > /dev/null`;

test("each tenant's current key reaches the provider, although the agent stores the first one in its home", async () => {
  const { provider, open } = await startWithTenants();
  const [acme, globex] = await Promise.all([open("acme"), open("globex")]);
  for (const tenant of [acme, globex]) await tenant.run(ASK_WITH_STORED_KEY);
  await acme.store("made-up-key-new");
  expect(await acme.run("cat ~/key")).toMatchObject({ finalText: expect.stringMatching(/^placeholder-/) });
  for (const tenant of [acme, globex]) await tenant.run(ASK_WITH_STORED_KEY);
  const sent = provider.requests.map(({ headers }) => headers.authorization);
  expect(sent).toEqual(["acme", "globex", "new", "globex"].map((name) => `Bearer made-up-key-${name}`));
});

test("a turn whose request is rejected costs no tokens, and one that may have gone round the proxy costs `unreported`", async () => {
  const { client, sessionId } = await start({ ...PRICING, turn: "0.1" }, "100", { env: { REPORTS_NOTHING: "1" } });
  const usage = { inputTokens: 0, outputTokens: 0, credits: "0.1", meteredByProxy: true };
  expect(await client.runTurn(sessionId, ASK.replace('"m"', '"rejected"'))).toMatchObject({ type: "turn_complete", usage });
  expect(await client.runTurn(sessionId, "true")).toMatchObject({ usage: { credits: "5" } });
});

test.each([
  ["after", `${ASK};`, 3],
  ["before", "", 2],
])("tokens are charged once if the gateway is killed %s the first request, and the agent host later", async (_when, first, count) => {
  const { provider, gateway, rest, client, sessionId, workspace } = await start(PRICING, "100");
  const text = `${first} touch begun; until test -e away; do sleep 0.02; done; ${ASK}; ${ASK}; sleep 60`;
  await client.request({ type: "run_turn", sessionId, text }, "ack");
  await eventually(() => readFile(join(workspace, "begun")));
  await client.next("session_state", ({ status }) => status === "running");
  const hosts = runningWith(gateway.dataDir);
  expect(hosts).toHaveLength(1);
  await gateway.kill();
  await writeFile(join(workspace, "away"), "");
  const record = new Layout(gateway.dataDir).usageRecord(sessionId);
  await eventually(async () => expect(await readFile(record, "utf8")).toContain(`"inputTokens":${count}000`));
  for (const pid of hosts) process.kill(pid, "SIGKILL");
  await gateway.restart();
  await (await TestClient.connect(gateway.url)).join(sessionId);
  const balance = { available: String(100 - count), reserved: "0" };
  await eventually(async () => expect(await rest("/billing/balance")).toMatchObject(balance));
  expect(provider.requests).toHaveLength(count);
});
