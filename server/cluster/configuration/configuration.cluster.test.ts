import { expect, onTestFinished, test } from "vitest";
import type { AuditPage } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { ConcordanceCluster } from "../../test/fixtures/concordance-process.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { startCuttingProxy } from "../testing/cutting-proxy.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const ADA = "acme~ada";
const scope = "tenant";

const connect = ({ url }: TestGateway, token = ADA) => RawClient.initialized(url, { token });
const updatesOf = ({ heard }: RawClient) => heard.filter(({ method }) => method === "config/update").map(({ params }) => params ?? {});

async function auditOf(gateway: TestGateway, search: string) {
  const response = await gateway.request("GET", `/api/v1/audit?order=oldest&limit=200&search=${search}`, { token: ADA });
  return ((await response.json()) as AuditPage).items;
}

test.each(["the database", "Concordance"])("with %s, gateways read, push and record each other's writes", async (store) => {
  const [cluster, nodes] = await Promise.all([startTestCluster(), store === "Concordance" ? ConcordanceCluster.start(1) : null]);
  const options = { withTokens: true, config: { concordance: nodes && { addresses: nodes.addresses, apiKey: "dev" } } };
  const [first, second] = await Promise.all([cluster.start(options), cluster.start(options)]);
  const [ada, again] = [await connect(first), await connect(second)];
  const body = { name: "CI", permissions: ["config:read", "config:write", "config:manage"] };
  const key = (await (await first.request("POST", "/api/v1/api-keys", { token: ADA, body })).json()) as { id: string; key: string };
  const program = await connect(first, key.key);
  const { revision: since } = await ada.result("config/subscribe", { scope });
  await again.result("config/subscribe", { scope });

  for (let value = 1; value <= 10; value += 1) {
    const [writer, reader] = value % 2 === 0 ? [again, ada] : [program, again];
    await writer.result("config/set", { scope, key: "turns", value });
    expect(await reader.result("config/get", { scope, key: "turns" })).toEqual({ value, version: value });
  }
  await ada.result("config/set", { scope, key: "racing", value: 0 });
  const racers = [ada, again, ada, again].map((client) => client.call("config/set", { scope, key: "racing", value: 1, cas: 1 }));
  expect((await Promise.all(racers)).filter(({ error }) => error === undefined)).toHaveLength(1);
  await Promise.all([program, again, program, again].map((client) => client.result("config/set", { scope, key: "turns", value: 0 })));
  await again.result("config/set", { scope, key: "brief", value: 1, expiresAt: Date.now() + 100 });

  const late = await connect(second);
  await late.result("config/subscribe", { scope, since });
  for (const client of [ada, again, late]) await client.next(({ params }) => params?.["op"] === "expire");
  expect(updatesOf(ada)).toHaveLength(18);
  expect([updatesOf(again), updatesOf(late)]).toEqual([updatesOf(ada), updatesOf(ada)]);
  expect(await ada.refusal("config/get", { scope, key: "brief" })).toBe("NOT_FOUND");

  await expect.poll(async () => (await auditOf(first, "brief")).map(({ actor }) => actor)).toEqual(["user:ada", "system"]);
  const entries = await auditOf(second, "turns");
  expect(entries.map(({ data }) => (data as { version: number }).version)).toEqual(Array.from({ length: 14 }, (_, index) => index + 1));
  const actors = entries.map(({ actor, address }) => `${actor} ${address}`);
  const inTurn = [`key:${key.id} 127.0.0.1`, "user:ada 127.0.0.1"];
  expect(actors.slice(0, 10)).toEqual(Array(5).fill(inTurn).flat());
  expect(actors.slice(10).sort()).toEqual([...inTurn, ...inTurn].sort());
  expect((await cluster.query("SELECT FROM config_entries")).length).toBe(nodes === null ? 3 : 0);
});

test("while the database is away, requests for configuration fail as such and change nothing", async () => {
  const cluster = await startTestCluster();
  const proxy = await startCuttingProxy(cluster.databaseUrl);
  const gateway = await cluster.start({ withTokens: true, env: { DATABASE_URL: proxy.url } });
  onTestFinished(async () => {
    proxy.restore();
    await gateway.close();
    await proxy.close();
  });
  const client = await connect(gateway);
  await client.result("config/set", { scope, key: "limit", value: 1 });
  proxy.cut();
  const [patched, refusal] = await Promise.all([
    gateway.request("PATCH", "/api/v1/settings", { token: ADA, body: { settings: { limit: 2 } } }),
    client.refusal("config/set", { scope, key: "limit", value: 3 }),
  ]);
  expect([patched.status, await patched.text(), refusal]).toEqual([
    503,
    expect.stringContaining("CONFIG_UNAVAILABLE"),
    "CONFIG_UNAVAILABLE",
  ]);
  proxy.restore();
  expect(await client.result("config/get", { scope, key: "limit" })).toMatchObject({ value: 1, version: 1 });
});

test("a model agent reads what another gateway has just set for its session", async () => {
  const endpoint = await startEndpoint("openai", (_, index) => ({
    steps: [index % 2 === 0 ? { call: `call-${index}`, name: "read_config", input: "{}" } : { text: "Done." }],
  }));
  const catalogue = new AgentCatalogue({ assistant: { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m" } });
  const cluster = await startTestCluster();
  const [first, second] = await Promise.all([cluster.start({ catalogue }), cluster.start({ catalogue })]);
  const [client, writer] = [await first.connect(), await RawClient.initialized(second.url)];
  const sessionId = await client.createSession("assistant", { name: "Named" });
  await client.join(sessionId);
  for (const value of [1, 2]) {
    await writer.result("config/set", { scope: "session", sessionId, key: "ticket", value });
    await client.runTurn(sessionId, "Go");
    expect(endpoint.requests.at(-1)?.body.messages.at(-1).content).toBe(`{"ticket":${value}}`);
  }
});
