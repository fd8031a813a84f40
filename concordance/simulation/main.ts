import { parseArgs } from "node:util";
import { FAULT_KINDS, type FaultKind } from "./scenario.ts";
import { type Outcome, SIMULATED_FLAWS, type SimulatedFlaw, simulate } from "./simulation.ts";

const { values } = parseArgs({
  options: {
    seeds: { type: "string", default: "200" },
    from: { type: "string", default: "1" },
    seed: { type: "string" },
    minutes: { type: "string" },
    flaw: { type: "string" },
    faults: { type: "string" },
    verbose: { type: "boolean", default: false },
    help: { type: "boolean", default: false },
  },
});

const USAGE = `Runs the Raft core of Concordance under simulated faults and checks its safety properties.

  --seeds N      number of runs (200)
  --from S       the first seed (1)
  --seed S       run only this seed
  --verbose      print every step
  --minutes M    stop after this time
  --faults LIST  comma-separated faults to use, instead of a choice by seed: ${FAULT_KINDS.join(", ")}
  --flaw NAME    enable a deliberate bug, which must be found: ${SIMULATED_FLAWS.join(", ")}
`;

function main(): number {
  if (values.help) {
    print(USAGE);
    return 0;
  }
  const flaw = flawNamed(values.flaw);
  if (values.seed !== undefined) return report(run(Number(values.seed), flaw), flaw) ? 0 : 1;
  return runMany(Number(values.from), Number(values.seeds), flaw);
}

function flawNamed(name: string | undefined): SimulatedFlaw | undefined {
  if (name === undefined) return undefined;
  const flaw = SIMULATED_FLAWS.find((known) => known === name);
  if (flaw === undefined) throw new Error(`Unknown flaw "${name}". Available: ${SIMULATED_FLAWS.join(", ")}.`);
  return flaw;
}

function faultsNamed(names: string | undefined): FaultKind[] | undefined {
  return names?.split(",").map((name) => {
    const fault = FAULT_KINDS.find((known) => known === name);
    if (fault === undefined) throw new Error(`Unknown fault "${name}". Available: ${FAULT_KINDS.join(", ")}.`);
    return fault;
  });
}

function run(seed: number, flaw: SimulatedFlaw | undefined): Outcome {
  const faults = faultsNamed(values.faults);
  return simulate(seed, {
    ...(flaw === undefined ? {} : { flaw }),
    ...(faults === undefined ? {} : { faults }),
    ...(values.verbose ? { log: print } : {}),
  });
}

function runMany(from: number, count: number, flaw: SimulatedFlaw | undefined): number {
  const began = performance.now();
  const end = values.minutes === undefined ? Number.POSITIVE_INFINITY : began + Number(values.minutes) * 60_000;
  let [seeds, steps, operations, failures, undecided] = [0, 0, 0, 0, 0];
  let reportedAt = began;
  const faults = new Map<string, number>();
  for (let seed = from; seed < from + count && performance.now() < end; seed += 1) {
    const outcome = run(seed, flaw);
    seeds += 1;
    steps += outcome.steps;
    operations += outcome.operations;
    undecided += outcome.undecided ? 1 : 0;
    for (const [kind, times] of outcome.faults) faults.set(kind, (faults.get(kind) ?? 0) + times);
    if (outcome.broken !== null) {
      failures += 1;
      report(outcome, flaw);
      if (flaw !== undefined) break;
    }
    if (performance.now() - reportedAt > 5000) {
      reportedAt = performance.now();
      print(`${seeds} seeds, ${failures} failed, ${((reportedAt - began) / seeds).toFixed(0)} ms each`);
    }
  }
  const seconds = ((performance.now() - began) / 1000).toFixed(1);
  print(
    `${seeds} seeds in ${seconds} s: ${failures} failed; ${steps} steps, ${operations} operations checked, ${undecided} histories undecided`,
  );
  print(`faults: ${[...faults].map(([kind, times]) => `${kind} ${times}`).join(", ")}`);
  return failures === 0 ? 0 : 1;
}

function report({ seed, broken, steps, digest }: Outcome, flaw: SimulatedFlaw | undefined): boolean {
  if (broken === null) {
    print(`seed ${seed} passed: ${steps} steps, digest ${digest.toString(16)}`);
    return true;
  }
  print(`seed ${seed} failed after ${steps} steps (digest ${digest.toString(16)}): ${broken}`);
  print(
    `  again: node concordance/simulation/main.ts --seed ${seed}${flaw === undefined ? "" : ` --flaw ${flaw}`}${values.faults === undefined ? "" : ` --faults ${values.faults}`} --verbose`,
  );
  return false;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

process.exitCode = main();
