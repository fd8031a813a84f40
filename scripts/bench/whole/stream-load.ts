import { fileURLToPath } from "node:url";
import { percentile } from "../result.ts";
import type { Sample } from "./compare.ts";
import { times } from "./echo-load.ts";
import { size } from "./settings.ts";
import { costBetween, settle, usageOf } from "./usage.ts";

export const AGENT_SCRIPT = fileURLToPath(new URL("../programs/streaming-agent.sh", import.meta.url));
export const AGENTS = size(100, 2);
/** Watchers of each agent. */
export const WATCHERS = 2;
const WARM_UP_PIECES = size(150, 1);
const PIECES = size(300, 10);

/** Times are in µs of CPU time, delays in ms, and memory in MiB. */
export type StreamSample = Sample<"eventCpu" | "pieceCpu" | "deliveryCpu" | "p50" | "p99" | "toolP50" | "toolP99" | "memory">;

/** Records an event that a watcher has received. @param content contains the times that the agent has written */
export type Deliver = (kind: "text" | "tool" | "other", content: string) => void;

/** Prompts an agent, and waits until all of its watchers have received the end of the turn. */
export type Prompt = (text: string) => Promise<unknown>;

/**
 * Measures a server while all agents stream through it.
 *
 * @param open starts an agent and connects its watchers
 * @throws Error if pieces are lost or repeated
 */
export async function measureStreams(pid: number, open: (deliver: Deliver, index: number) => Promise<Prompt>): Promise<StreamSample> {
  const delays = { text: [] as number[], tool: [] as number[] };
  let deliveries = 0;
  let isWarm = false;
  const deliver: Deliver = (kind, content) => {
    if (!isWarm) return;
    deliveries++;
    if (kind === "other") return;
    const now = performance.timeOrigin + performance.now();
    for (const [, writtenAt] of content.matchAll(/@(\d{16})/g)) delays[kind].push(now - Number(writtenAt) / 1000);
  };
  const agents = await times(AGENTS, (index) => open(deliver, index));
  await Promise.all(agents.map((prompt) => prompt(`pieces=${WARM_UP_PIECES}`)));
  const before = await settle(pid);
  isWarm = true;
  await Promise.all(agents.map((prompt) => prompt(`pieces=${PIECES}`)));
  const { residentMiB } = await usageOf(pid);
  const cpuUs = costBetween(before, await settle(pid)).cpuMs * 1000;
  const expected = AGENTS * PIECES * WATCHERS;
  if (delays.text.length !== expected) throw new Error(`The watchers received ${delays.text.length} of ${expected} pieces.`);
  return {
    eventCpu: cpuUs / (deliveries / WATCHERS),
    pieceCpu: cpuUs / (AGENTS * PIECES),
    deliveryCpu: cpuUs / deliveries,
    p50: percentile(delays.text, 0.5),
    p99: percentile(delays.text, 0.99),
    toolP50: percentile(delays.tool, 0.5),
    toolP99: percentile(delays.tool, 0.99),
    memory: residentMiB,
  };
}
