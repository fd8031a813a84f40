import { expect } from "vitest";
import { processRow } from "../../agents/process/process-table.ts";

type ProcessState = "running" | "held" | "ended";

/** Returns the state of a process. Needs `/proc`. */
export async function stateOf(pid: number): Promise<ProcessState> {
  const state = (await processRow(pid))?.state ?? "X";
  if (["Z", "X"].includes(state)) return "ended";
  return state === "T" ? "held" : "running";
}

/** Resolves when all processes are in a state. */
export async function untilAll(pids: readonly number[], state: ProcessState): Promise<void> {
  await expect.poll(() => Promise.all(pids.map(stateOf)), { interval: 20 }).toEqual(pids.map(() => state));
}
