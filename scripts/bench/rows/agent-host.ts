import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { cpuTime } from "../cpu-time.ts";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder, startedWith } from "../processes.ts";
import { percentile, report } from "../result.ts";

/*
 * Compares an agent in the agent host with the same agent in the gateway, and measures how long a turn pauses when the gateway is killed and
 * started again.
 */

const AGENT = fileURLToPath(new URL("../../../conformance/agent/main.ts", import.meta.url));
const FRAMES = 30_000;
const ROUNDS = 3;
const KILLS = 9;

await inTemporaryFolder(async (folder) => {
  const dataDir = join(folder, "data");
  const agents = join(folder, "agents.json");
  const entry = { runtime: "acp", command: process.execPath, args: [AGENT] };
  await writeFile(agents, JSON.stringify({ hosted: entry, inside: { ...entry, outlivesGateway: false } }));
  const start = (port = 0) => startGateway(dataDir, port, { AGENTS_FILE: agents });
  let gateway = await start();

  /** Returns the CPU time of gateway and host for a frame of the agent, in µs. */
  const costOf = async (agentType: string) => {
    const client = await GatewayClient.connect(gateway.port);
    const sessionId = await client.createSession(agentType);
    await client.request({ type: "join_session", sessionId });
    await client.runTurn(sessionId, "flood 1000");
    const pids = [gateway.child.pid ?? 0, ...(await startedWith(dataDir))];
    const before = await cpuTime(pids);
    await client.runTurn(sessionId, `flood ${FRAMES}`);
    client.close();
    return ((await cpuTime(pids)) - before) / FRAMES;
  };
  const costs: { hosted: number; inside: number }[] = [];
  for (let round = 0; round < ROUNDS; round++) costs.push({ inside: await costOf("inside"), hosted: await costOf("hosted") });

  const pauses: number[] = [];
  const first = await GatewayClient.connect(gateway.port);
  const sessionId = await first.createSession("hosted");
  await first.request({ type: "join_session", sessionId });
  const written = first.event("text_delta");
  await first.request({ type: "run_turn", sessionId, text: `words 20 ${"word ".repeat(3_000)}` });
  await written;
  first.close();
  for (let kill = 0; kill < KILLS; kill++) {
    await gateway.end();
    const began = performance.now();
    gateway = await start(gateway.port);
    const client = await GatewayClient.connect(gateway.port);
    const next = client.event("text_delta");
    await client.request({ type: "join_session", sessionId });
    await next;
    pauses.push(performance.now() - began);
    client.close();
  }
  gateway.child.kill("SIGTERM");
  await new Promise((resolve) => gateway.child.once("exit", resolve));
  report({
    row: "agent host",
    figures: [
      {
        name: "way through the host, CPU time for a frame of the agent",
        value: percentile(
          costs.map(({ hosted, inside }) => hosted - inside),
          0.5,
        ),
        unit: "µs",
        target: { at: "most", value: 50 },
        note: `gateway and host together, less than the gateway needs alone; ${FRAMES} frames`,
      },
      {
        name: "start of the next gateway to the next event of a running turn, p50",
        value: percentile(pauses, 0.5),
        unit: "ms",
        target: { at: "most", value: 1_000 },
        note: `${KILLS} kills`,
      },
      { name: "the slowest", value: Math.max(...pauses), unit: "ms" },
    ],
  });
});
process.exit(0);
