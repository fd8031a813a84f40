import { echoTurns, PER_CONNECTION } from "../echo-turns.ts";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Measures the latency for one client that sends one request after the other.
 */

const SAMPLES = 1000;
/** Number of sessions with a turn before their list is requested. More than there can be open databases. */
const BUSY_SESSIONS = 600;
const BUSY_PER_CONNECTION = 15;
const LISTS = 5;

await inTemporaryFolder(async (folder) => {
  const gateway = await startGateway(folder);
  const { port } = gateway;
  await connects(port, SAMPLES / 4);
  const connected = await connects(port, SAMPLES);
  const created = await creations(port);
  const turns = await echoTurns(port, SAMPLES);
  const lists = await listsAfterTurns(port);
  await gateway.end();
  report({
    row: "latency",
    figures: [
      ...both("connect + authenticate (dev)", connected, 1),
      ...both("create_session", created, 1),
      ...both("echo turn, run_turn to turn_complete", turns, 5),
      {
        name: `list_sessions right after turns in ${BUSY_SESSIONS} sessions, p50`,
        value: percentile(lists, 0.5),
        unit: "ms",
        target: { at: "most", value: 100 },
      },
    ],
  });
});
process.exit(0);

function both(name: string, samples: number[], target: number): Figure[] {
  return [
    { name: `${name}, p50`, value: percentile(samples, 0.5), unit: "ms", target: { at: "most", value: target } },
    { name: `${name}, p99`, value: percentile(samples, 0.99), unit: "ms" },
  ];
}

async function connects(port: number, count: number): Promise<number[]> {
  const samples: number[] = [];
  for (let done = 0; done < count; done++) {
    const start = performance.now();
    const client = await GatewayClient.connect(port);
    samples.push(performance.now() - start);
    client.close();
  }
  return samples;
}

async function creations(port: number): Promise<number[]> {
  const samples: number[] = [];
  while (samples.length < SAMPLES) {
    const client = await GatewayClient.connect(port);
    for (let count = 0; count < PER_CONNECTION; count++) {
      const start = performance.now();
      await client.createSession("echo");
      samples.push(performance.now() - start);
    }
    client.close();
  }
  return samples;
}

async function listsAfterTurns(port: number): Promise<number[]> {
  const samples: number[] = [];
  while (samples.length < LISTS) {
    await Promise.all(Array.from({ length: BUSY_SESSIONS / BUSY_PER_CONNECTION }, () => turnInEachOfSeveral(port)));
    const client = await GatewayClient.connect(port);
    const start = performance.now();
    await client.request({ type: "list_sessions" });
    samples.push(performance.now() - start);
    client.close();
  }
  return samples;
}

async function turnInEachOfSeveral(port: number): Promise<void> {
  const client = await GatewayClient.connect(port);
  for (let count = 0; count < BUSY_PER_CONNECTION; count++) {
    const sessionId = await client.createSession("echo");
    await client.request({ type: "join_session", sessionId });
    await client.runTurn(sessionId, "The quick brown fox jumps over the lazy dog.");
  }
  client.close();
}
