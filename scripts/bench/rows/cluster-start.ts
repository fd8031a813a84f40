import { setTimeout as sleep } from "node:timers/promises";
import { type TenantStage, withTenants } from "../cluster/tenants.ts";
import { cpuTime } from "../cpu-time.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Measures the CPU time of a new gateway of a cluster with one tenant and with many. Each tenant has a member, a session and a turn.
 */

const TENANTS = 1000;
const AT_ONCE = 20;
const STARTS = 3;
/** Time after the start in which work in the background is counted, in ms. */
const AFTER_MS = 2000;
/** Time in which a gateway reads the journals and indexes the turns, in ms. */
const SETTLE_MS = 3000;

/** Medians of CPU time, in ms. */
interface StartCost {
  readonly ready: number;
  readonly later: number;
}

const figures = await withTenants(async (stage): Promise<Figure[]> => {
  await addTenants(stage, 0, 1);
  const one = await measureStarts(stage);
  await addTenants(stage, 1, TENANTS);
  const many = await measureStarts(stage);
  const ratio = (key: keyof StartCost) => ({ value: many[key] / one[key], unit: "×", note: `${many[key]} and ${one[key]} ms` });
  return [
    { name: "CPU time to ready, 1,000 tenants against 1", ...ratio("ready"), target: { at: "most", value: 1.3 } },
    { name: "the same until 2 s later", ...ratio("later") },
  ];
});
report({ row: "cluster start", figures });
process.exit(0);

async function addTenants({ start, runTurns }: TenantStage, from: number, until: number): Promise<void> {
  const gateway = await start();
  let next = from;
  const add = async () => {
    while (next < until) await runTurns(gateway, next++, 1);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, add));
  await sleep(SETTLE_MS);
  await gateway.end("SIGTERM");
}

async function measureStarts({ start }: TenantStage): Promise<StartCost> {
  const ready: number[] = [];
  const later: number[] = [];
  for (let count = 0; count < STARTS; count++) {
    const { child, port, end } = await start();
    const used = async () => (await cpuTime([child.pid ?? 0])) / 1000;
    while (!(await fetch(`http://127.0.0.1:${port}/ready`)).ok) await sleep(50);
    ready.push(await used());
    await sleep(AFTER_MS);
    later.push(await used());
    await end("SIGTERM");
  }
  return { ready: percentile(ready, 0.5), later: percentile(later, 0.5) };
}
