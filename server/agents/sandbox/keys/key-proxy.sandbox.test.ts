import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { eventually } from "../../../../scripts/test/eventually.ts";
import { TestClient } from "../../../test/fixtures/test-client.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import { AGENT, ASK, KEY, PRICING, startMetered } from "./testing/metered-gateway.ts";
import { startProvider } from "./testing/mock-provider.ts";

test("the model receives the key and the sandbox never does, and billed tokens equal served tokens across kill -9", async () => {
  const { provider, gateway, rest, client, sessionId, workspace } = await startMetered(PRICING, "100");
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
