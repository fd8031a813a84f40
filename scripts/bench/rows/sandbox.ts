import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { bytesIn, readProc } from "../../../server/agents/process/process-table.ts";
import { readTree } from "../../../server/agents/sandbox/limits/process-tree.ts";
import { onPath } from "../../test/find-programs.ts";
import { cpuTime } from "../cpu-time.ts";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder, startedWith } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/* Compares two gateways that differ only in `SANDBOX`. Their measurements alternate, so that both meet the same machine. */

const AGENT = fileURLToPath(new URL("../programs/measuring-agent.ts", import.meta.url));
const SESSIONS = Number(process.env["BENCH_SESSIONS"] ?? 100);
const FILE_ROUNDS = Math.ceil(SESSIONS / 2);
const REQUESTS = SESSIONS * 10;
/** Time in ms until Node has collected the garbage of its start, and time for which idle sessions are observed. */
const SETTLE_MS = 30_000;
const IDLE_MS = 20_000;
const ANSWER = [
  { choices: [{ index: 0, delta: { content: "word" } }] },
  { choices: [{ index: 0, delta: {}, finish_reason: "stop" }], usage: { prompt_tokens: 4_000, completion_tokens: 1 } },
].map((chunk) => `data: ${JSON.stringify(chunk)}\n\n`);

if (onPath("bwrap") === null) {
  report({ row: "sandbox", figures: [{ name: "not measured", value: null, unit: "", note: "bwrap is not on the PATH" }] });
  process.exit(0);
}

const model = createServer((request, response) => {
  request.resume().once("end", () => {
    response.writeHead(200, { "content-type": "text/event-stream" }).write(ANSWER[0]);
    setTimeout(() => response.end(`${ANSWER[1]}data: [DONE]\n\n`), 2);
  });
});
await once(model.listen(0, "127.0.0.1"), "listening");

await inTemporaryFolder(async (folder) => {
  const agents = join(folder, "agents.json");
  const env = { OPENAI_API_KEY: "made-up-key", OPENAI_BASE_URL: `http://127.0.0.1:${(model.address() as AddressInfo).port}/v1` };
  await writeFile(agents, JSON.stringify({ measuring: { runtime: "acp", command: process.execPath, args: [AGENT], env } }));
  const sides = [await startSide(join(folder, "off"), agents, "off"), await startSide(join(folder, "on"), agents, "required")] as const;
  type Side = (typeof sides)[number];
  const both = (measure: (side: Side) => Promise<number>) => Promise.all([measure(sides[0]), measure(sides[1])]);
  const medians = async (rounds: number, measure: (side: Side) => Promise<number>): Promise<[number, number]> => {
    const samples = new Map<Side, number[]>(sides.map((side) => [side, []]));
    for (let round = 0; round < rounds; round++) {
      for (const side of round % 2 === 0 ? sides : sides.toReversed()) samples.get(side)?.push(await measure(side));
    }
    return both(async (side) => percentile(samples.get(side) ?? [], 0.5));
  };
  try {
    // The first session also starts the agent host.
    await both((side) => side.firstTurn());
    const before = await both((side) => side.memory());
    const firstTurn = await medians(SESSIONS, (side) => side.firstTurn());
    await delay(SETTLE_MS);
    const memory = await both(async (side) => ((await side.memory()) - (before[sides.indexOf(side)] ?? 0)) / SESSIONS);
    const idle = await both((side) => side.idleLoad());
    const files = await medians(FILE_ROUNDS, (side) => side.ask("files"));
    const token = await medians(REQUESTS, (side) => side.ask("token"));
    const figures = [
      added("time added to the first turn, p50", firstTurn, "ms", 200),
      added("memory added to a session", memory, "MiB", 20),
      { ...added("time added to work on 2,000 files, p50", files, "ms", 5), value: (files[1] / files[0] - 1) * 100, unit: "%" },
      added("time that the key proxy adds to the first token, p50", token, "ms", 2),
      added(`CPU time added by ${SESSIONS} idle sandboxes`, idle, "% of a core", 0.5),
    ];
    report({ row: "sandbox", figures });
  } finally {
    await Promise.all(sides.map((side) => side.stop()));
  }
});
process.exit(0);

function added(name: string, [without, within]: readonly [number, number], unit: string, max: number): Figure {
  const note = `${within.toFixed(2)} ${unit} with a sandbox, ${without.toFixed(2)} without`;
  return { name, value: within - without, unit, target: { at: "most", value: max }, note };
}

/** Starts one of the two gateways, and returns its measurements. */
async function startSide(dataDir: string, agents: string, mode: string) {
  const gateway = await startGateway(dataDir, 0, { AGENTS_FILE: agents, SANDBOX: mode });
  let sessionId = "";
  let client = await GatewayClient.connect(gateway.port);
  let messages = 0;
  /** Returns the gateway, the agent host and all of their descendants. */
  const processes = async () => {
    const trees = await Promise.all([gateway.child.pid ?? 0, ...(await startedWith(dataDir))].map((pid) => readTree(pid, Infinity)));
    return [...new Set(trees.flat().map(({ pid }) => pid))];
  };
  const reconnect = async () => {
    client.close();
    client = await GatewayClient.connect(gateway.port);
    messages = 0;
  };
  const ask = async (text: string) => {
    // Stay below the rate limit of a connection.
    if (++messages > 40) await reconnect().then(() => client.request({ type: "join_session", sessionId }));
    const [end] = await Promise.all([client.event("turn_complete"), client.request({ type: "run_turn", sessionId, text })]);
    return Number(end["finalText"]);
  };
  return {
    /** Returns the time in ms that the agent of the latest session has measured. */
    ask,
    async firstTurn(): Promise<number> {
      await reconnect();
      sessionId = await client.createSession("measuring");
      await client.request({ type: "join_session", sessionId });
      const began = performance.now();
      await ask("hello");
      return performance.now() - began;
    },
    /** Returns the memory of all processes in MiB, with shared pages counted once. */
    async memory(): Promise<number> {
      return (await processes()).reduce((sum, pid) => sum + bytesIn(readProc(`${pid}/smaps_rollup`), "Pss"), 0) / 2 ** 20;
    },
    /** Returns the CPU time of all processes, in % of a core. */
    async idleLoad(): Promise<number> {
      const pids = await processes();
      const before = await cpuTime(pids);
      await delay(IDLE_MS);
      return (((await cpuTime(pids)) - before) / 1000 / IDLE_MS) * 100;
    },
    async stop(): Promise<void> {
      client.close();
      gateway.child.kill("SIGTERM");
      await once(gateway.child, "exit");
    },
  };
}
