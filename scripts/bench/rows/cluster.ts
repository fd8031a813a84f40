import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { appendTicks, runningSessions, type Stage, withPostgres, withStorage } from "../cluster/with-cluster.ts";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Measures three gateways and PostgreSQL on one machine. Each commit waits for the disk; there is no standby.
 */

const KILLS = 7;
/** Sessions of the gateway that is killed. */
const SESSIONS = 100;
const TICKS = 500;

const start = ({ folder, env }: Stage) => startGateway(join(folder, randomUUID()), 0, env);

// The commits come last, because the disk is busy with their data for a while.
const figures = [...(await withPostgres(takeovers)), ...(await withPostgres(commits))];
report({ row: "cluster", figures });
process.exit(0);

function commits(stage: Stage): Promise<Figure[]> {
  return withStorage(stage, async (cluster) => {
    const logs = await runningSessions(cluster, 100);
    await appendTicks(logs, 10, TICKS / 10);
    const began = performance.now();
    const durations = await appendTicks(logs, 10, TICKS);
    const value = (100 * 10 * TICKS) / ((performance.now() - began) / 1000);
    return [
      {
        name: "100 sessions × 10 events: committed",
        value,
        unit: "events/s",
        target: { at: "least", value: 50_000 },
        note: "300 bytes each",
      },
      { name: "100 sessions × 10 events: a commit, p50", value: percentile(durations, 0.5), unit: "ms" },
    ];
  });
}

async function takeovers(stage: Stage): Promise<Figure[]> {
  const others = await Promise.all([start(stage), start(stage)]);
  const times: number[] = [];
  for (let kill = 0; kill < KILLS; kill++) {
    const victim = await start(stage);
    const sessionIds = await Promise.all(Array.from({ length: SESSIONS }, () => usedSession(victim.port)));
    const clients = await Promise.all(sessionIds.map((_, index) => GatewayClient.connect(others[index % others.length]?.port ?? 0)));
    // At any moment between two heartbeats.
    await sleep(Math.random() * 500);
    const began = performance.now();
    await victim.end();
    const joined = async (client: GatewayClient, index: number) => {
      await client.request({ type: "join_session", sessionId: sessionIds[index] });
      times.push(performance.now() - began);
      client.close();
    };
    await Promise.all(clients.map(joined));
  }
  await Promise.all(others.map((gateway) => gateway.end()));
  const note = `${KILLS} kills of a gateway with ${SESSIONS} sessions`;
  return [
    {
      name: "takeover, SIGKILL to the answer to a join, p50",
      value: percentile(times, 0.5),
      unit: "ms",
      target: { at: "most", value: 7000 },
      note,
    },
    { name: "takeover, the slowest", value: Math.max(...times), unit: "ms" },
  ];
}

async function usedSession(port: number): Promise<string> {
  const client = await GatewayClient.connect(port);
  const sessionId = await client.createSession("echo");
  await client.request({ type: "join_session", sessionId });
  await client.runTurn(sessionId, "Hello");
  client.close();
  return sessionId;
}
