import { type Figure, report } from "../result.ts";
import { alternate, compare } from "../whole/compare.ts";
import { CHECKOUTS } from "../whole/gateway.ts";
import { streamThroughGateway } from "../whole/gateway-streams.ts";
import { findNats, streamThroughNats } from "../whole/nats-streams.ts";
import { ROUNDS } from "../whole/settings.ts";
import { AGENTS } from "../whole/stream-load.ts";

/*
 * Measures agents that stream text and tool calls to their watchers, through the gateway and through NATS JetStream.
 */

const nats = findNats();
const systems = CHECKOUTS.map((checkout) => () => streamThroughGateway(checkout));
if (nats !== null) systems.push(() => streamThroughNats(nats.path));
const samples = await alternate(ROUNDS, systems, (measure) => measure());
const besidePrevious = compare(samples.slice(0, CHECKOUTS.length), [
  { key: "eventCpu", name: `${AGENTS} agents: CPU time per event`, unit: "µs", maxRatio: 0.6 },
  { key: "pieceCpu", name: "CPU time per piece of text", unit: "µs" },
  { key: "p50", name: "text from agent to watcher, p50", unit: "ms", maxRatio: 0.15 },
  { key: "p99", name: "the same, p99", unit: "ms", maxRatio: 0.3 },
  { key: "toolP50", name: "tool call from agent to watcher, p50", unit: "ms" },
  { key: "toolP99", name: "the same, p99", unit: "ms" },
  { key: "memory", name: "memory", unit: "MiB", maxRatio: 0.7 },
]);
report({ row: "stream", figures: [...besidePrevious, ...besideNats()] });
process.exit(0);

function besideNats(): Figure[] {
  if (nats === null) return [{ name: "NATS JetStream", value: null, unit: "", note: "not measured: nats-server is not on the PATH" }];
  return compare(
    [samples[0], samples.at(-1)],
    [
      { key: "deliveryCpu", name: "CPU time per delivery", unit: "µs", maxRatio: 1 },
      { key: "p50", name: "text from agent to watcher, p50", unit: "ms" },
      { key: "p99", name: "the same, p99", unit: "ms" },
      { key: "memory", name: "memory", unit: "MiB" },
    ],
    nats.name,
  );
}
