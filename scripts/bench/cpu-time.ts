import { readFileSync } from "node:fs";
import { readProc, statFields } from "../../server/agents/process/process-table.ts";

/** Unit of the times in `/proc`, in µs. */
export const TICK_US = 10_000;

/** Returns the CPU time of a process and of the children that it has reaped, in ms; 0 if it has exited. Only on Linux. */
export function totalTimeOf(pid: number): number {
  return millisecondsIn(statFields(readProc(`${pid}/stat`)).slice(11, 15));
}

/** Returns the CPU time of the children that this process has reaped, including theirs, in ms. Only on Linux. */
export function cpuTimeOfChildren(): number {
  return millisecondsIn(statFields(readProc("self/stat")).slice(13, 15));
}

/** Returns the CPU time of a process alone, in µs; 0 if it has exited. Only on Linux. */
export function cpuTime(pid: number): number {
  return millisecondsIn(statFields(readProc(`${pid}/stat`)).slice(11, 13)) * 1000;
}

/** Returns the CPU time that the main thread of a process has used so far, in µs. Only on Linux. */
export function mainThreadTime(pid: number): number {
  return Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, "utf8"), 10) / 1000;
}

function millisecondsIn(ticks: readonly string[]): number {
  return (ticks.reduce((sum, count) => sum + Number(count), 0) * TICK_US) / 1000;
}
