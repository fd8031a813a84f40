import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { Random } from "../../../concordance/simulation/random.ts";
import { Database } from "../../../server/cluster/database/database.ts";
import { StatementCalls } from "../../../server/cluster/registries/statement-calls.ts";
import { startTestCluster } from "../../../server/cluster/testing/test-cluster.ts";
import { randomParts } from "./commit-simulation.ts";
import { ModelCommits } from "./model-commits.ts";

/** Each registry begins with this row, so it stands in for the balance. */
const ADD = "UPDATE file_totals SET bytes = bytes + ? WHERE bytes + ? >= 0";

test("the model of the simulation answers new, repeated and late commits as PostgreSQL does", async () => {
  const cluster = await startTestCluster();
  const database = new Database({ url: cluster.databaseUrl, name: "test", connections: 1 });
  onTestFinished(() => database.close());
  const [{ first } = { first: 0 }] = await database.query<{ first: number }>("SELECT max(number) AS first FROM changes");
  const [model, random, gateways] = [new ModelCommits(), new Random(1), [randomUUID(), randomUUID()]];
  for (let step = 1; step <= 150; step++) {
    const commit = { gateway: random.pick(gateways), serial: step + random.below(6), parts: randomParts(random) };
    const calls = new StatementCalls();
    const parts = commit.parts.map(({ tenantId: scope, amount }) => {
      return { scope, calls: calls.add(scope, [{ sql: ADD, params: [amount, amount], expectChanges: 1 }]), entry: "{}" };
    });
    const batch = JSON.stringify({ scopes: parts.map(({ scope }) => scope).sort(), parts });
    const sql = "SELECT commit_changes($1, 'transactions', $2, $3, $4) AS result";
    const [row] = await database.query<{ result: string }>(sql, [commit.gateway, commit.serial, batch, calls.texts]);
    const { number, outcomes } = JSON.parse(row?.result ?? "") as { number: number | null; outcomes: unknown[] };
    const steps = model.commit(commit);
    let modelled = steps.next();
    while (!modelled.done) modelled = steps.next();
    expect({ number: number && number - first, succeeded: outcomes.map(Array.isArray) }, `step ${step}`).toEqual(modelled.value);
  }
  const rows = await cluster.query<{ tenant_id: string; bytes: string }>("SELECT * FROM registry_file_totals WHERE tenant_id LIKE 't%'");
  expect(new Map(rows.map(({ tenant_id: tenantId, bytes }) => [tenantId, Number(bytes)]))).toEqual(model.balances);
  expect(model.history.length).toBeLessThan(130);
});
