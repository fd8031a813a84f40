import { readFile } from "node:fs/promises";

/** Unit of the times in `/proc`, in µs. */
const TICK_US = 10_000;

/** Returns the CPU time that processes have used so far, in µs. Only on Linux. */
export async function cpuTime(pids: readonly number[]): Promise<number> {
  const times = await Promise.all(
    pids.map(async (pid) => {
      const fields = (await readFile(`/proc/${pid}/stat`, "utf8")).replace(/^.*\) /s, "").split(" ");
      return (Number(fields[11]) + Number(fields[12])) * TICK_US;
    }),
  );
  return times.reduce((sum, time) => sum + time, 0);
}
