import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { bulkhead } from "cockatiel";
import { type CheckResult, expectedFailures, type Outcome, outcomeOf } from "./expected-failures.ts";
import { installLlama } from "./llama/install.ts";
import { parseOptions, USAGE, type VerifyOptions } from "./options.ts";
import { isolationProblem, spawnIsolated } from "./rig/isolation.ts";
import { installPrograms } from "./rig/programs.ts";
import type { CheckPlan } from "./run-checks.ts";
import { PAGE, withTable } from "./table.ts";
import type { Target } from "./targets.ts";

/*
 * Runs the listed agent programs against a scripted model, and the model agent against llama.cpp, through a gateway
 * and without a network: `npm run verify:agents`. Exits with 1 if a result is unexpected, and with 2 if the checks cannot run.
 */

const RUN_CHECKS = fileURLToPath(new URL("run-checks.ts", import.meta.url));

const interruption = new AbortController();
const counts: Record<Outcome["status"], number> = { ok: 0, expected: 0, FAILED: 0 };
/** By target and check. */
const outcomes = new Map<string, Outcome>();

function cannotRun(message: string): never {
  console.error(message);
  process.exit(2);
}

function readOptions(): VerifyOptions {
  try {
    return parseOptions(process.argv.slice(2));
  } catch (error) {
    return cannotRun(`${(error as Error).message}\n\n${USAGE}`);
  }
}

function report(target: Target, result: CheckResult): void {
  const { status, detail } = outcomeOf(target, result, expectedFailures(options.isSandboxed));
  outcomes.set(`${target}: ${result.check}`, { status, detail });
  counts[status]++;
  console.log(`${status.padEnd(8)} ${target}: ${result.check} (${result.seconds} s)`);
  if (detail !== null) console.log(detail.trim().replace(/^/gm, " ".repeat(11)));
}

/** Runs checks in isolation, and reports each of them. No process of the agent remains afterwards. */
async function runIsolated(plan: CheckPlan): Promise<void> {
  const child = spawnIsolated([process.execPath, RUN_CHECKS, JSON.stringify(plan)], { HOME: plan.folder });
  interruption.signal.addEventListener("abort", () => child.stdin.destroy());
  const closed = once(child, "close");
  const remaining = new Set(plan.checks);
  for await (const line of createInterface({ input: child.stdout })) {
    const result = JSON.parse(line) as CheckResult;
    remaining.delete(result.check);
    report(plan.target, result);
  }
  await closed;
  if (interruption.signal.aborted) return;
  for (const check of remaining) report(plan.target, { check, failure: "The run ended before this check.", seconds: 0 });
}

async function verify(target: Target, checks: readonly string[], { isSandboxed, pace, keepsFolders }: VerifyOptions): Promise<void> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), "verify-agents-")));
  try {
    if (!interruption.signal.aborted) await runIsolated({ target, folder, checks, isSandboxed, pace, recordsMessages: keepsFolders });
  } finally {
    if (keepsFolders) console.log(`kept     ${folder}`);
    else await rm(folder, { recursive: true, force: true });
  }
}

async function install({ checks }: VerifyOptions): Promise<void> {
  if (checks.keys().some((target) => target !== "llama.cpp") && !installPrograms()) cannotRun("Cannot install the agents.");
  if (!checks.has("llama.cpp")) return;
  await installLlama().catch((error: Error) => cannotRun(`Cannot install llama.cpp: ${error.message}\nName agents to run without it.`));
}

async function writeTable(): Promise<void> {
  const page = await readFile(PAGE, "utf8");
  await writeFile(
    PAGE,
    withTable(page, (target, check) => outcomes.get(`${target}: ${check}`) ?? { status: "FAILED", detail: null }),
  );
}

const options = readOptions();
if (options.showsHelp) {
  console.log(USAGE);
  process.exit(0);
}
const problem = isolationProblem();
if (problem !== null) {
  cannotRun(`Cannot run the agents without a network: ${problem}\nThis needs Linux with user namespaces, util-linux and iproute2.`);
}
if (options.isSandboxed && spawnSync("bwrap", ["--version"]).status !== 0) cannotRun("Install bubblewrap, or add --no-sandbox.");
await install(options);
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => interruption.abort());
// The agents wait for their model half of the time. More than two for each core miss the gateway's time limits.
const slots = bulkhead(2 * availableParallelism(), Number.POSITIVE_INFINITY);
// llama.cpp needs all cores.
for (const group of Map.groupBy(options.checks, ([target]) => target === "llama.cpp").values()) {
  await Promise.all(group.map(([target, checks]) => slots.execute(() => verify(target, checks, options))));
  if (interruption.signal.aborted) cannotRun("Interrupted.");
}
if (options.isComplete && counts.FAILED === 0) await writeTable();
console.log(`\n${counts.ok} passed, ${counts.expected} failed as expected, ${counts.FAILED} failed`);
process.exitCode = counts.FAILED === 0 ? 0 : 1;
