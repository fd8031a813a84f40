import { once } from "node:events";
import { mkdtemp, realpath, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { type CheckResult, type Outcome, outcomeOf } from "./expected-failures.ts";
import { type Options, parseOptions, USAGE } from "./options.ts";
import type { AgentName } from "./rig/agents.ts";
import { isolationProblem, spawnIsolated } from "./rig/isolation.ts";
import { installPrograms } from "./rig/programs.ts";
import type { CheckPlan } from "./run-checks.ts";

/*
 * Runs Claude Code, Codex, Gemini CLI and OpenCode through a gateway, against a scripted model and without a network: `npm run
 * verify:agents`. Exits with 1 if a result is unexpected, and with 2 if the checks cannot run.
 */

const RUN_CHECKS = fileURLToPath(new URL("run-checks.ts", import.meta.url));

const interruption = new AbortController();
const counts: Record<Outcome["status"], number> = { ok: 0, expected: 0, FAILED: 0 };

function cannotRun(message: string): never {
  console.error(message);
  process.exit(2);
}

function readOptions(): Options {
  try {
    return parseOptions(process.argv.slice(2));
  } catch (error) {
    return cannotRun(`${(error as Error).message}\n\n${USAGE}`);
  }
}

function report(agent: AgentName, result: CheckResult): void {
  const { status, detail } = outcomeOf(agent, result);
  counts[status]++;
  console.log(`${status.padEnd(8)} ${agent}: ${result.check} (${result.seconds} s)`);
  if (detail !== null) console.log(detail.trim().replace(/^/gm, " ".repeat(11)));
}

/** Runs checks in isolation, and reports each of them. No process of the agent remains afterwards. */
async function runIsolated(plan: CheckPlan): Promise<void> {
  const child = spawnIsolated([process.execPath, RUN_CHECKS, JSON.stringify(plan)], { HOME: plan.folder });
  interruption.signal.onabort = () => child.stdin.destroy();
  const closed = once(child, "close");
  const remaining = new Set(plan.checks);
  for await (const line of createInterface({ input: child.stdout })) {
    const result = JSON.parse(line) as CheckResult;
    remaining.delete(result.check);
    report(plan.agent, result);
  }
  await closed;
  if (interruption.signal.aborted) return;
  for (const check of remaining) report(plan.agent, { check, failure: "The run ended before this check.", seconds: 0 });
}

async function verify(agent: AgentName, { checks, keepsFolders }: Options): Promise<void> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), "verify-agents-")));
  try {
    if (!interruption.signal.aborted) await runIsolated({ agent, folder, checks, recordsMessages: keepsFolders });
  } finally {
    if (keepsFolders) console.log(`kept     ${folder}`);
    else await rm(folder, { recursive: true, force: true });
  }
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
if (!installPrograms()) cannotRun("Cannot install the agents.");
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => interruption.abort());
for (const agent of options.agents) {
  await verify(agent, options);
  if (interruption.signal.aborted) cannotRun("Interrupted.");
}
console.log(`\n${counts.ok} passed, ${counts.expected} failed as expected, ${counts.FAILED} failed`);
process.exitCode = counts.FAILED === 0 ? 0 : 1;
