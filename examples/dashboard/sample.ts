import { cpus, freemem, totalmem } from "node:os";
import { monitorEventLoopDelay } from "node:perf_hooks";

const RESOLUTION_MS = 10;
const delays = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
delays.enable();
let last = cpuTimes();

/** Measures the machine and this process since the last call. */
export function sample() {
  const times = cpuTimes();
  const cpu = (100 * (times.busy - last.busy)) / Math.max(1, times.total - last.total);
  const delayMs = Math.max(0, delays.max / 1e6 - RESOLUTION_MS);
  last = times;
  delays.reset();
  return { cpu, memory: 100 * (1 - freemem() / totalmem()), delayMs, heapMiB: process.memoryUsage().heapUsed / 2 ** 20 };
}

function cpuTimes(): { busy: number; total: number } {
  const all = cpus().map(({ times }) => times);
  const busy = all.reduce((sum, { user, nice, sys, irq }) => sum + user + nice + sys + irq, 0);
  return { busy, total: all.reduce((sum, { idle }) => sum + idle, busy) };
}
