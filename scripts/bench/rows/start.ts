import { setTimeout as sleep } from "node:timers/promises";
import { report } from "../result.ts";
import { alternate, compare, type Sample } from "../whole/compare.ts";
import { firstTurn } from "../whole/echo-load.ts";
import { CHECKOUTS, type MeasuredGateway, withGateway } from "../whole/gateway.ts";
import { size } from "../whole/settings.ts";
import { costBetween, usageOf } from "../whole/usage.ts";

/*
 * Measures a gateway from the start of its process to its first completed turn, and while it is idle afterwards.
 */

// Fill the compile cache.
await alternate(size(1, 0), CHECKOUTS, (checkout) => withGateway(checkout, start));
const starts = await alternate(size(5, 1), CHECKOUTS, (checkout) => withGateway(checkout, start));
// Idle gateways do not compete for the machine.
const idles = await Promise.all(CHECKOUTS.map((checkout) => withGateway(checkout, idle)));
report({
  row: "start",
  figures: [
    ...compare(starts, [
      { key: "cpu", name: "to the first completed turn, CPU time", unit: "ms", maxRatio: 0.6 },
      { key: "elapsed", name: "the same, elapsed time", unit: "ms" },
    ]),
    ...compare(idles, [
      { key: "startCpu", name: "with the 30 s after it, CPU time", unit: "ms" },
      { key: "memory", name: "idle: memory", unit: "MiB", maxRatio: 0.75 },
      { key: "cpu", name: "idle: CPU time", unit: "ms/s", maxRatio: 0.15 },
      { key: "wakeUps", name: "idle: wake-ups", unit: "/s" },
    ]),
  ],
});
process.exit(0);

async function start({ pid, port, startedAt }: MeasuredGateway): Promise<Sample<"elapsed" | "cpu">> {
  await firstTurn(port);
  return { elapsed: performance.now() - startedAt, cpu: (await usageOf(pid)).cpuMs };
}

async function idle({ pid, port }: MeasuredGateway): Promise<Sample<"startCpu" | "memory" | "cpu" | "wakeUps">> {
  await firstTurn(port);
  await sleep(size(7000, 0));
  const { residentMiB } = await usageOf(pid);
  // Work that happens once, such as closing databases and shrinking heaps, belongs to the start.
  await sleep(size(23_000, 0));
  const before = await usageOf(pid);
  await sleep(size(10_000, 50));
  const after = await usageOf(pid);
  const { cpuMs, wakeUps, seconds } = costBetween(before, after);
  return { startCpu: before.cpuMs, memory: residentMiB, cpu: cpuMs / seconds, wakeUps: wakeUps / seconds };
}
