import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ALL_CHECKS } from "./checks/all-checks.ts";
import type { Check } from "./checks/check.ts";
import { SHORT_SCENARIO } from "./checks/short-scenario.ts";
import type { CheckResult } from "./expected-failures.ts";
import { Rig, type RigOptions } from "./rig/rig.ts";

/* Runs checks of one agent. `main.ts` starts it in isolation, with a `CheckPlan` as JSON, and reads a `CheckResult` from each line. */

export interface CheckPlan extends RigOptions {
  /** Names of the checks. */
  readonly checks: readonly string[];
}

/** Time after which a check is considered to hang. */
const CHECK_LIMIT_MS = 5 * 60_000;

async function run(check: Check, rig: Rig): Promise<void> {
  await rig.deleteSessions();
  await check(await rig.createSession(), rig);
}

/** Returns the reason for which a check fails; null if it holds. */
function failureOf(check: Check, rig: Rig): Promise<string | null> {
  return Promise.race([
    run(check, rig).then(
      () => null,
      (error: Error) => error.message,
    ),
    sleep(CHECK_LIMIT_MS, `The check did not end within ${CHECK_LIMIT_MS / 60_000} minutes.`),
  ]);
}

// Standard input closes when `main.ts` is interrupted or killed. Exiting ends all processes of the namespace.
process.stdin.once("end", () => process.exit(1)).resume();

const plan = JSON.parse(process.argv[2] ?? "") as CheckPlan;
const rig = await Rig.start(plan);
for (const [name, check] of Object.entries({ ...SHORT_SCENARIO, ...ALL_CHECKS })) {
  if (!plan.checks.includes(name)) continue;
  const began = performance.now();
  const result: CheckResult = {
    check: name,
    failure: await failureOf(check, rig),
    seconds: Math.round((performance.now() - began) / 1000),
  };
  await writeFile(join(plan.folder, "gateway.log"), [...rig.gateway.output, rig.gateway.errors].join("\n"));
  console.log(JSON.stringify(result));
}
process.exit(0);
