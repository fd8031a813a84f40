import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { startCuttingProxy } from "../../../server/cluster/testing/cutting-proxy.ts";
import { type Stage, withPostgres } from "../cluster/with-cluster.ts";
import { echoTurns, PER_CONNECTION } from "../echo-turns.ts";
import { startGateway } from "../gateway-process.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Measures echo turns on three gateways and PostgreSQL on one machine. Each commit waits for the disk; there is no standby.
 */

const TURNS = 500;
/** Delay of each answer of PostgreSQL while round trips are counted, in ms. All else in a turn takes a fraction of it. */
const DELAY_MS = 100;

const start = ({ folder, env }: Stage) => startGateway(join(folder, randomUUID()), 0, env);

report({ row: "cluster turn", figures: [...(await withPostgres(latencies)), await withPostgres(roundTrips)] });
process.exit(0);

async function latencies(stage: Stage): Promise<Figure[]> {
  const [owner, other, third] = await Promise.all([start(stage), start(stage), start(stage)]);
  await echoTurns(other.port, TURNS / 2, owner.port);
  const direct = await echoTurns(owner.port, TURNS);
  const relayed = await echoTurns(other.port, TURNS, owner.port);
  await Promise.all([owner, other, third].map((gateway) => gateway.end()));
  return [
    { name: "echo turn, p50", value: percentile(direct, 0.5), unit: "ms", target: { at: "most", value: 8 } },
    { name: "echo turn, p99", value: percentile(direct, 0.99), unit: "ms" },
    { name: "echo turn through another gateway, p50", value: percentile(relayed, 0.5), unit: "ms" },
  ];
}

async function roundTrips({ folder, env }: Stage): Promise<Figure> {
  const proxy = await startCuttingProxy(env["DATABASE_URL"] ?? "");
  const gateway = await start({ folder, env: { ...env, DATABASE_URL: proxy.url } });
  const near = percentile(await echoTurns(gateway.port, PER_CONNECTION), 0.5);
  proxy.delay(DELAY_MS);
  const added = percentile(await echoTurns(gateway.port, PER_CONNECTION), 0.5) - near;
  await gateway.end();
  await proxy.close();
  return {
    name: "round trips in a row, p50",
    value: Math.round(added / DELAY_MS),
    unit: "trips",
    target: { at: "most", value: 3 },
    note: `${DELAY_MS} ms to the database add ${Math.round(added)} ms`,
  };
}
