import { setTimeout as delay } from "node:timers/promises";
import type { Environment } from "./process-environment.ts";
import { groupOf, processesWith } from "./process-table.ts";
import { sharedRead } from "./shared-read.ts";

/** Environment variable that holds the ID of the agent that started a process. */
const MARKER = "DIMINUENDO_AGENT";
/** Maximum number of searches. A process forked during one search is found by the next. */
const ROUNDS = 5;
/** Interval in ms and maximum number of checks whether a killed process has exited. */
const CHECK_MS = 5;
const CHECKS = 100;

/** Adds the agent's ID to an environment, so that `killStrays` finds processes that have left the agent's process group. */
export function markEnvironment(environment: Environment, agentId: string): Environment {
  return { ...environment, [MARKER]: agentId };
}

/**
 * Kills the remaining processes of an agent that were started with an environment from `markEnvironment`. These have left
 * the agent's process group, for example with `setsid`.
 */
export async function killStrays(agentId: string): Promise<void> {
  await killFound(async () => (await findMarked(agentId)).map(({ id }) => id), signalProcesses, "SIGKILL");
}

/**
 * Kills the processes that a search returns, until it returns none. Returns whether there were any.
 *
 * @param firstSignal signal of the first round; the later ones send SIGKILL
 */
export async function killFound(
  find: () => Promise<number[]>,
  send: typeof signalProcesses,
  firstSignal: NodeJS.Signals,
): Promise<boolean> {
  for (let round = 0; round < ROUNDS; round++) {
    const found = await find();
    if (found.length === 0) return round > 0;
    await send(found, round === 0 ? firstSignal : "SIGKILL");
  }
  return true;
}

/** Returns the processes that were started with an environment from `markEnvironment`. */
export async function findMarked(agentId: string): Promise<{ id: number; environment: readonly string[] }[]> {
  return (await readMarked()).get(`${MARKER}=${agentId}`) ?? [];
}

/** Returns the processes of all agents, by the entry that marks their environment. */
const readMarked = sharedRead(async () => {
  const found = (await processesWith(MARKER)).flatMap(({ id, environment }) =>
    environment.filter((entry) => entry.startsWith(`${MARKER}=`)).map((mark) => ({ id, mark, environment })),
  );
  return Map.groupBy(found, ({ mark }) => mark);
});

/** Sends a signal to processes. Resolves when they have exited, or after a short time. */
export async function signalProcesses(ids: readonly number[], signal: NodeJS.Signals): Promise<void> {
  await Promise.all(ids.map((id) => kill(id, signal)));
}

async function kill(id: number, signal: NodeJS.Signals): Promise<void> {
  try {
    process.kill(id, signal);
  } catch {
    // The process has already exited.
  }
  for (let check = 0; check < CHECKS && (await groupOf(id)) !== null; check++) await delay(CHECK_MS);
}
