import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { SlowDisk } from "../../../server/test/power-cut/testing/slow-disk.ts";
import { onPath } from "../../test/find-programs.ts";
import { echoTurns } from "../echo-turns.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, notMeasured, percentile, report } from "../result.ts";
import { alternate, compare, type Sample } from "../whole/compare.ts";
import { times } from "../whole/echo-load.ts";
import { type MeasuredGateway, SHELL_AGENT, withGateway } from "../whole/gateway.ts";
import { rounds, size } from "../whole/settings.ts";
import { StreamLoad } from "../whole/stream-load.ts";

/*
 * Measures the cost of syncing each group of commits before it is acknowledged: on the disk of the temporary folder, and with a delay
 * in each sync.
 */

const TURNS = size(200, 1);
const CLIENTS = size(20, 2);
const DELAY_MS = 20;
const SETTINGS: Record<string, string>[] = [{}, { DATA_SYNC: "interval" }];
const beside = [{ name: "`DATA_SYNC=interval`" }];

const [byDefault, unsynced] = await alternate(rounds(), SETTINGS, (environment) => withGateway(CHECKOUT, measure, environment));
const plain = compare(
  [byDefault, undefined, unsynced],
  [
    { key: "p50", name: "echo turn, p50", unit: "ms", beside },
    { key: "p99", name: "the same, p99", unit: "ms", beside },
    { key: "rate", name: `echo turns of ${CLIENTS} clients`, unit: "/s", beside },
  ],
);
const slow = onPath("cc") ? await inTemporaryFolder(onSlowDisk) : [notMeasured("slow disk", "no C compiler is installed")];
report({ row: "sync", figures: [...plain, ...slow] });
process.exit(0);

async function measure({ port }: MeasuredGateway): Promise<Sample<"p50" | "p99" | "rate">> {
  // Warm up.
  await echoTurns(port, size(TURNS, 0));
  const durations = await echoTurns(port, TURNS);
  const start = performance.now();
  const { length } = (await times(CLIENTS, () => echoTurns(port, size(50, 1)))).flat();
  return { rate: (length * 1000) / (performance.now() - start), p50: percentile(durations, 0.5), p99: percentile(durations, 0.99) };
}

async function onSlowDisk(folder: string): Promise<Figure[]> {
  const env = { ...new SlowDisk(folder, DELAY_MS).env, AGENTS_FILE: join(folder, "agents.json"), MAX_RUNNING_AGENTS: String(CLIENTS) };
  await writeFile(env.AGENTS_FILE, JSON.stringify({ measured: { runtime: "acp", ...SHELL_AGENT } }));
  const [ours, others] = await alternate(1, SETTINGS, (setting) => withGateway(CHECKOUT, measureStreams, { ...env, ...setting }));
  return compare(
    [ours, undefined, others],
    [
      { key: "echo", name: `syncs take ${DELAY_MS} ms: echo turn, p50`, unit: "ms", beside },
      { key: "oneP50", name: "text from one agent to its watchers, p50", unit: "ms", beside },
      { key: "oneP99", name: "one agent, p99", unit: "ms", beside },
      { key: "manyP50", name: `${CLIENTS} agents, p50`, unit: "ms", beside },
      { key: "manyP99", name: `${CLIENTS} agents, p99`, unit: "ms", beside },
    ],
  );
}

async function measureStreams(gateway: MeasuredGateway): Promise<Sample<"echo" | "oneP50" | "oneP99" | "manyP50" | "manyP99">> {
  const load = await StreamLoad.open(gateway, 1);
  const one = await load.measure();
  await load.growTo(CLIENTS);
  const many = await load.measure();
  const echo = percentile(await echoTurns(gateway.port, 1), 0.5);
  return { echo, oneP50: one.p50, oneP99: one.p99, manyP50: many.p50, manyP99: many.p99 };
}
