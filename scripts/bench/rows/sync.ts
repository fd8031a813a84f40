import { echoTurns } from "../echo-turns.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { percentile, report } from "../result.ts";
import { alternate, compare, type Sample } from "../whole/compare.ts";
import { times } from "../whole/echo-load.ts";
import { type MeasuredGateway, withGateway } from "../whole/gateway.ts";
import { rounds, size } from "../whole/settings.ts";

/*
 * Measures the cost of syncing each group of commits before it is acknowledged. It depends on the disk of the temporary folder.
 */

const TURNS = size(200, 1);
const CLIENTS = size(20, 2);
const SETTINGS: Record<string, string>[] = [{ DATA_SYNC: "commit" }, {}];

const [synced, byDefault] = await alternate(rounds(), SETTINGS, (environment) => withGateway(CHECKOUT, measure, environment));
const beside = { name: "default" };
report({
  row: "sync",
  figures: compare(
    [synced, undefined, byDefault],
    [
      { key: "p50", name: "`DATA_SYNC=commit`: echo turn, p50", unit: "ms", beside },
      { key: "p99", name: "the same, p99", unit: "ms", beside },
      { key: "rate", name: `echo turns of ${CLIENTS} clients`, unit: "/s", beside },
    ],
  ),
});
process.exit(0);

async function measure({ port }: MeasuredGateway): Promise<Sample<"p50" | "p99" | "rate">> {
  // Warm up.
  await echoTurns(port, size(TURNS, 0));
  const durations = await echoTurns(port, TURNS);
  const start = performance.now();
  const { length } = (await times(CLIENTS, () => echoTurns(port, size(50, 1)))).flat();
  return { rate: (length * 1000) / (performance.now() - start), p50: percentile(durations, 0.5), p99: percentile(durations, 0.99) };
}
