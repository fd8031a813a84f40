import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { type ClusterGateway, startTestCluster } from "../testing/test-cluster.ts";
import { ADA, ask } from "../work/testing/two-gateways.ts";

/** Statements that timers send: notifications, the readers of the journal, and the feed of the configuration. */
const IN_BACKGROUND = /pg_notify|journal_readers|config_state/;

/**
 * Returns the lower quartile of the statements that a gateway sends for a request. Timers add further ones, the more often the slower the
 * machine is, and a request sometimes saves one by sharing their commit.
 */
async function usualStatements({ cluster: { database, changes } }: ClusterGateway, request: () => Promise<unknown>): Promise<number> {
  // A poll sends the same statement as a request, and a gateway that is alone needs none.
  changes.poll = () => undefined;
  const once = database.once.bind(database);
  let count = 0;
  database.once = (sql, params, answerMs) => {
    const isTick = typeof sql !== "string" && sql.name === "tick";
    if (isTick || !IN_BACKGROUND.test(JSON.stringify([sql, params]))) count++;
    return once(sql, params, answerMs);
  };
  const counts: number[] = [];
  for (let time = 0; time < 20; time++) {
    count = 0;
    await request();
    counts.push(count);
  }
  database.once = once;
  return counts.toSorted((left, right) => left - right)[counts.length / 4] as number;
}

test("a turn takes three round trips, one more to reserve credits, and a list of sessions two", async () => {
  const echo = { runtime: "demo", script: "echo" } as const;
  const catalogue = new AgentCatalogue({ free: echo, priced: { ...echo, pricing: { reserve: "5", turn: "1" } } });
  const gateway = await (await startTestCluster()).start({ withTokens: true, catalogue, config: { creditGrants: "tenant" } });
  await ask(gateway, "POST", "/billing/grants", { amount: "100" });
  await ask(gateway, "PUT", "/billing/budget", { members: { ada: { month: { soft: "80", hard: "90" } } } });

  for (const [agentType, trips] of Object.entries({ free: 3, priced: 4 })) {
    const client = await gateway.connect(ADA);
    const sessionId = await client.createSession(agentType);
    await client.join(sessionId);
    expect(await usualStatements(gateway, () => client.runTurn(sessionId, "Hello")), agentType).toBe(trips);
    // The reply comes first, although one commit has the turn and its start.
    const types = client.heard.map(({ type }) => type).filter((type) => type === "ack" || type === "turn_started");
    expect(types.join(" ")).toMatch(/^(ack turn_started ?)+$/);
  }
  expect(await ask(gateway, "GET", "/billing/balance")).toMatchObject({ available: "80" });

  const client = await gateway.connect(ADA);
  expect(await usualStatements(gateway, () => client.request({ type: "list_sessions" }, "session_list"))).toBe(2);
});
