import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";

/** Unit of the times in `/proc`, in µs. */
export const TICK_US = 10_000;

/** Returns the CPU time of the processes that a process has started and that have ended, including theirs, in µs. Only on Linux. */
export async function cpuTimeOfChildren(pid = process.pid): Promise<number> {
  const fields = await statusOf(pid);
  return (Number(fields[13]) + Number(fields[14])) * TICK_US;
}

/** Returns the CPU time that processes have used so far, in µs. Only on Linux. */
export async function cpuTime(pids: readonly number[]): Promise<number> {
  const times = await Promise.all(
    pids.map(async (pid) => {
      const fields = await statusOf(pid);
      return (Number(fields[11]) + Number(fields[12])) * TICK_US;
    }),
  );
  return times.reduce((sum, time) => sum + time, 0);
}

/** Returns the CPU time that the main thread of a process has used so far, in µs. Only on Linux. */
export function mainThreadTime(pid: number): number {
  return Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, "utf8"), 10) / 1000;
}

async function statusOf(pid: number): Promise<string[]> {
  return (await readFile(`/proc/${pid}/stat`, "utf8")).replace(/^.*\) /s, "").split(" ");
}
