import { setTimeout as sleep } from "node:timers/promises";
import { progress, report } from "../result.ts";
import { alternate, compare, forEachSystem, type Sample } from "../whole/compare.ts";
import { firstTurn } from "../whole/echo-load.ts";
import { CHECKOUTS, type MeasuredGateway, withCheckouts, withGateway } from "../whole/gateway.ts";
import { rounds, size } from "../whole/settings.ts";
import { usageOf } from "../whole/usage.ts";

/*
 * Measures a gateway from the start of its process to its first completed turn, and while it is idle afterwards.
 */

// Fill the compile cache.
await alternate(size(1, 0), CHECKOUTS, (checkout) => withGateway(checkout, start));
progress("starts");
const starts = await alternate(rounds(5), CHECKOUTS, (checkout) => withGateway(checkout, start));
progress("idle memory");
const idles = await withCheckouts(async (gateways) => {
  await forEachSystem(gateways, start);
  await sleep(size(7000, 0));
  return forEachSystem(gateways, ({ pid }) => usageOf(pid));
});
report({
  row: "start",
  figures: [
    ...compare(starts, [
      { key: "cpu", name: "to the first completed turn, CPU time", unit: "ms", maxRatio: 1.15 },
      { key: "wall", name: "the same, wall time", unit: "ms" },
    ]),
    ...compare<"residentMiB">(idles, [{ key: "residentMiB", name: "idle memory", unit: "MiB", maxRatio: 1.1 }]),
  ],
});
process.exit(0);

async function start({ pid, port, startedAt }: MeasuredGateway): Promise<Sample<"wall" | "cpu">> {
  await firstTurn(port);
  return { wall: performance.now() - startedAt, cpu: (await usageOf(pid)).cpuMs };
}
