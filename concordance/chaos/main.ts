import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { measureFailover } from "./failover.ts";
import { FAULT_NAMES, FAULTS, type FaultName } from "./faults/faults.ts";
import { formatReport, isPassed } from "./report.ts";
import { runChaos } from "./run.ts";

const USAGE = `Usage: npm run concordance:chaos -- [--seconds 60] [--history FILE] [--seed N] [--faults LIST] …
       npm run concordance:chaos -- --failover 20

Runs a cluster of real processes under load and faults, ends the faults, and checks the responses to clients and watchers.

  --seconds N      duration of the faults (60)
  --history FILE   file for the history of the clients, one operation per line (in the run's folder)
  --seed N         seed of the random choices; the timing of processes still differs between runs (by the clock)
  --nodes N        number of nodes (3)
  --clients N      number of clients (8)
  --watchers N     number of watchers (6)
  --folder FOLDER  folder for data and logs, always kept (a temporary one, kept only after a failure)
  --faults LIST    comma-separated faults to use (all):
${FAULT_NAMES.map((name) => `                     ${name.padEnd(15)} ${FAULTS[name].help}`).join("\n")}
  --failover N     instead: kill the leader N times during writes and print the time without a successful write

Exit code: 0 if all checks pass, 1 if not, 64 for a usage error.
`;
const EXIT_USAGE = 64;
const EXIT_BROKEN = 1;

class UsageError extends Error {}

function readArguments(args: readonly string[]) {
  const text = { type: "string" } as const;
  const options = {
    seconds: { ...text, default: "60" },
    nodes: { ...text, default: "3" },
    clients: { ...text, default: "8" },
    watchers: { ...text, default: "6" },
    seed: { ...text, default: String(Math.floor(Date.now() / 1000) % 1_000_000) },
    history: text,
    folder: text,
    faults: { ...text, default: FAULT_NAMES.join(",") },
    failover: text,
    help: { type: "boolean", default: false },
  } as const;
  try {
    const { values } = parseArgs({ args: [...args], options, strict: true });
    const count = (name: "seconds" | "nodes" | "clients" | "watchers" | "seed" | "failover", least = 1) => {
      const value = Number(values[name]);
      if (!Number.isInteger(value) || value < least) throw new UsageError(`--${name} must be an integer of at least ${least}.`);
      return value;
    };
    return {
      isHelp: values.help,
      failovers: values.failover === undefined ? null : count("failover"),
      history: values.history,
      folder: values.folder,
      seconds: count("seconds"),
      seed: count("seed", 0),
      nodes: count("nodes"),
      clients: count("clients"),
      watchers: count("watchers", 0),
      faults: faultsNamed(values.faults),
    };
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

function faultsNamed(list: string): FaultName[] {
  return list
    .split(",")
    .filter((name) => name !== "")
    .map((name) => {
      const found = FAULT_NAMES.find((known) => known === name);
      if (found === undefined) throw new UsageError(`Unknown fault "${name}". Available: ${FAULT_NAMES.join(", ")}.`);
      return found;
    });
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

async function main(): Promise<number> {
  const { isHelp, failovers, ...given } = readArguments(process.argv.slice(2));
  if (isHelp) {
    print(USAGE);
    return 0;
  }
  const folder = resolve(given.folder ?? (await mkdtemp(join(tmpdir(), "concordance-chaos-"))));
  const isKept = given.folder !== undefined;
  const isRight =
    failovers === null
      ? await chaos({ ...given, folder, history: resolve(given.history ?? join(folder, "history.jsonl")) })
      : await failover(folder, failovers, given.nodes);
  if (isRight && !isKept) await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  return isRight ? 0 : EXIT_BROKEN;
}

async function chaos(options: Parameters<typeof runChaos>[0]): Promise<boolean> {
  try {
    const report = await runChaos(options);
    print(formatReport(report));
    if (isPassed(report)) return true;
  } catch (error) {
    print(`seed ${options.seed}: the run failed: ${(error as Error).stack}`);
  }
  print(`\nSee ${options.folder} for data and log of each node (n1.log …) and faults.log. The history is ${options.history}`);
  print(`  npm run check:linearizable -- ${options.history}`);
  print(`  npm run concordance:chaos -- --seed ${options.seed} --seconds ${options.seconds} --faults ${options.faults.join(",")}`);
  return false;
}

async function failover(folder: string, times: number, nodes: number): Promise<boolean> {
  const gaps = await measureFailover({ folder, times, nodes, print });
  const sorted = gaps.toSorted((a, b) => a - b);
  const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
  print(
    `time without a successful write after SIGKILL of the leader: median ${median.toFixed(0)} ms, maximum ${sorted.at(-1)?.toFixed(0)} ms, ${times} runs`,
  );
  return true;
}

try {
  process.exitCode = await main();
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`${error.message}\n\n${USAGE}`);
  process.exitCode = EXIT_USAGE;
}
