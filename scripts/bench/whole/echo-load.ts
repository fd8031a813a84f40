import { setTimeout as sleep } from "node:timers/promises";
import { GatewayClient } from "../gateway-client.ts";
import type { MeasuredGateway } from "./gateway.ts";
import { size } from "./settings.ts";
import { costOf, settle } from "./usage.ts";

/** Turns in a row on one connection, below the rate limit. */
export const BURST = size(50, 2);
const WARM_SESSIONS = size(10, 1);
/** Turns of each session in the warm-up, and in a round of the measurement. All rounds together stay below the rate limit. */
const WARM_TURNS = size(40, 1);
const PACED_TURNS = size(2, 1);

/** A session, and a client that has joined it. */
export interface Joined {
  client: GatewayClient;
  sessionId: string;
}

/** Runs a function several times concurrently. */
export function times<T>(count: number, run: (index: number) => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: count }, (_, index) => run(index)));
}

/** Runs turns one after the other. */
export async function runTurns({ client, sessionId }: Joined, count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await client.runTurn(sessionId, "The quick brown fox jumps over the lazy dog.");
}

/** Joins a session. */
export async function joinSession(client: GatewayClient, sessionId: string): Promise<Joined> {
  await client.request({ type: "join_session", sessionId });
  return { client, sessionId };
}

/** Connects, creates a session of the echo agent, and runs its first turn. */
export async function firstTurn(port: number, token?: string): Promise<Joined> {
  const client = await GatewayClient.connect(port, token);
  const joined = await joinSession(client, await client.createSession("echo"));
  await runTurns(joined, 1);
  return joined;
}

/**
 * Warms a gateway up. Returns a function that measures the CPU time of a turn at 10 a second, in ms. At this rate, turns share no
 * commits.
 */
export async function preparePacedTurns({ pid, port }: MeasuredGateway): Promise<() => Promise<number>> {
  const sessions = await times(WARM_SESSIONS, () => firstTurn(port));
  for (const session of sessions) await runTurns(session, WARM_TURNS);
  await settle(pid);
  return async () => {
    const { cpuMs } = await costOf(pid, async () => {
      for (let turn = 0; turn < PACED_TURNS; turn++) {
        for (const session of sessions) await Promise.all([runTurns(session, 1), sleep(100)]);
      }
    });
    return cpuMs / (PACED_TURNS * WARM_SESSIONS);
  };
}
