import { setTimeout as sleep } from "node:timers/promises";
import { type TenantStage, withTenants } from "../cluster/tenants.ts";
import { cpuTime } from "../cpu-time.ts";
import { PER_CONNECTION } from "../echo-turns.ts";
import type { GatewayProcess } from "../gateway-process.ts";
import { type Figure, report } from "../result.ts";

/*
 * Measures the CPU time of gateways for each echo turn of clients without pauses, each of another tenant. Heartbeats and other work in the
 * background are included.
 */

const CLIENTS = 12;
/** Sessions of each client in a measurement. */
const SESSIONS = 4;
/** Runs of each gateway before it is measured, in which its code is compiled. */
const WARM_UPS = 3;
/** Time for the work that follows the last turn, in ms. */
const SETTLE_MS = 1000;

const figures = await withTenants(async (stage): Promise<Figure[]> => {
  const first = await stage.start();
  const all = [first, ...(await Promise.all([stage.start(), stage.start()]))];
  for (let run = 0; run < WARM_UPS; run++) await runTurns(stage, all, 3 * CLIENTS);
  const shareOf = async (gateways: readonly GatewayProcess[], clients: number) =>
    (await costOfTurn(stage, gateways, gateways, clients)).reduce((sum, ms) => sum + ms) / all.length;
  let [alone, grown, shared] = [0, 0, 0];
  // The speed of a machine drifts, so the measurements alternate.
  for (const gateway of all) {
    alone += await shareOf([gateway], CLIENTS);
    grown += await shareOf(all, 3 * CLIENTS);
    shared += await shareOf(all, CLIENTS);
  }
  const [serving = 0, ...rest] = await costOfTurn(stage, [first], all);
  const idle = Math.max(...rest);
  await Promise.all(all.map((gateway) => gateway.end()));
  const note = (one: number, other: number) => `${one.toFixed(2)} and ${other.toFixed(2)} ms a turn`;
  const againstOne = (ms: number) => ({ value: ms / alone, unit: "×", target: { at: "most", value: 1.3 }, note: note(ms, alone) }) as const;
  return [
    {
      name: "a gateway without clients, against the serving one",
      value: (100 * idle) / serving,
      unit: "%",
      target: { at: "most", value: 10 },
      note: note(idle, serving),
    },
    { name: "three gateways against one, 12 clients on each", ...againstOne(grown) },
    { name: "three gateways against one, 12 clients in all", ...againstOne(shared) },
  ];
});
report({ row: "cluster CPU time", figures });
process.exit(0);

async function runTurns(stage: TenantStage, serving: readonly GatewayProcess[], clients: number): Promise<void> {
  const work = async (_: unknown, tenant: number) => {
    const gateway = serving[tenant % serving.length] as GatewayProcess;
    for (let session = 0; session < SESSIONS; session++) await stage.runTurns(gateway, tenant, PER_CONNECTION);
  };
  await Promise.all(Array.from({ length: clients }, work));
  await sleep(SETTLE_MS);
}

/** Returns the CPU time that each measured gateway spends for a turn of the cluster, in ms. */
async function costOfTurn(
  stage: TenantStage,
  serving: readonly GatewayProcess[],
  measured: readonly GatewayProcess[],
  clients = CLIENTS,
): Promise<number[]> {
  const used = () => Promise.all(measured.map(({ child }) => cpuTime([child.pid ?? 0])));
  const before = await used();
  await runTurns(stage, serving, clients);
  return (await used()).map((time, index) => (time - (before[index] ?? 0)) / 1000 / (clients * SESSIONS * PER_CONNECTION));
}
