import { inTemporaryFolder, Program, startIdleProcesses } from "../processes.ts";
import { type Figure, progress, report } from "../result.ts";
import { alternate, compare, forAllSystems, forEachSystem, type Lineup } from "../whole/compare.ts";
import { type MeasuredGateway, SHELL_AGENT, withAndWithoutSandbox } from "../whole/gateway.ts";
import { rounds } from "../whole/settings.ts";
import { AGENTS, MANY_AGENTS, StreamLoad } from "../whole/stream-load.ts";

/*
 * Measures agents that stream text and tool calls to their watchers, through the gateway and through `floor.ts`.
 */

await startIdleProcesses();
const figures = await inTemporaryFolder((folder) => withAndWithoutSandbox(SHELL_AGENT, (gateways) => measure(gateways, folder)));
report({ row: "stream", figures });
process.exit(0);

async function measure(gateways: Lineup<MeasuredGateway>, folder: string): Promise<Figure[]> {
  const program = Program.start("floor.ts", [folder, SHELL_AGENT.command, ...SHELL_AGENT.args]);
  const { port } = await program.next<{ port: number }>();
  progress("starting agents");
  const loads = await forAllSystems([{ pid: Number(program.child.pid), port }, ...gateways], StreamLoad.open);
  progress("streaming");
  const [floor, ours, baseline, sandboxed] = await alternate(rounds(), loads, (load) => load.measure());
  const many = await measureMany(loads.slice(1, 3));
  progress("stopping agents");
  const beside = [{ name: "floor" }];
  const plain = compare(
    [ours, baseline, floor],
    [
      { key: "cpu", name: `${AGENTS} agents: CPU time per piece of text`, unit: "µs", beside },
      { key: "events", name: "stored events per piece", unit: "events", beside },
      { key: "writes", name: "writes to sockets and files per piece", unit: "writes", beside },
      { key: "p50", name: "text from agent to watcher, p50", unit: "ms", beside },
      { key: "p99", name: "the same, p99", unit: "ms", beside },
    ],
  );
  if (sandboxed === undefined) return [...plain, ...many];
  const inSandbox = compare(
    [sandboxed, undefined, ours],
    [{ key: "cpu", name: "in a sandbox: CPU time per piece", unit: "µs", beside: [{ name: "no sandbox", maxRatio: 1.3 }] }],
  );
  return [...plain, ...inSandbox, ...many];
}

/** @param loads those of this checkout and of the baseline */
async function measureMany(loads: Lineup<StreamLoad>): Promise<Figure[]> {
  progress(`streaming with ${MANY_AGENTS} agents`);
  await forEachSystem(loads, (load) => load.growTo(MANY_AGENTS));
  return compare(await alternate(rounds(), loads, (load) => load.measureMany()), [
    { key: "memory", name: `${MANY_AGENTS} agents: memory`, unit: "MiB" },
    { key: "hostMemory", name: "of this, the agent host", unit: "MiB" },
    { key: "toolP99", name: "tool call from agent to watcher, p99", unit: "ms" },
  ]);
}
