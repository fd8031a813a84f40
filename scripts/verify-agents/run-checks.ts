import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { GatewayProcess } from "../../server/test/fixtures/gateway-process.ts";
import type { CheckResult } from "./expected-failures.ts";
import { LLAMA_CHECKS } from "./llama/checks.ts";
import { LlamaRig } from "./llama/llama-rig.ts";
import type { Pace } from "./model/pace.ts";
import { Rig, type RigOptions } from "./rig/rig.ts";
import { agentChecks, type Target } from "./targets.ts";

/* Runs checks of one target. `main.ts` starts it in isolation, with a `CheckPlan` as JSON, and reads a `CheckResult` from each line. */

export interface CheckPlan extends Omit<RigOptions, "agent"> {
  readonly target: Target;
  /** Names of the checks. */
  readonly checks: readonly string[];
  /** Pace of the scripted model at the start of each check. */
  readonly pace: Pace;
}

/** A started gateway, and its checks by name. */
interface Suite {
  readonly gateway: GatewayProcess;
  readonly checks: readonly (readonly [name: string, run: () => Promise<void>])[];
}

/** Time after which a check is considered to hang. */
const CHECK_LIMIT_MS = 5 * 60_000;

async function startSuite({ target, pace, ...options }: CheckPlan): Promise<Suite> {
  if (target === "llama.cpp") {
    const rig = await LlamaRig.start(options.folder);
    return { gateway: rig.gateway, checks: Object.entries(LLAMA_CHECKS).map(([name, check]) => [name, () => check(rig)]) };
  }
  const rig = await Rig.start({ ...options, agent: target });
  const checks: Suite["checks"] = Object.entries({ ...agentChecks(target, true), ...agentChecks(target, false) }).map(([name, check]) => [
    name,
    async () => {
      rig.model.pace = pace;
      await rig.deleteSessions();
      await check(await rig.createSession(), rig);
    },
  ]);
  return { gateway: rig.gateway, checks };
}

/** Returns the reason for which a check fails; null if it holds. */
function failureOf(run: () => Promise<void>): Promise<string | null> {
  return Promise.race([
    run().then(
      () => null,
      (error: Error) => error.message,
    ),
    sleep(CHECK_LIMIT_MS, `The check did not end within ${CHECK_LIMIT_MS / 60_000} minutes.`),
  ]);
}

// Standard input closes when `main.ts` is interrupted or killed. Exiting ends all processes of the namespace.
process.stdin.once("end", () => process.exit(1)).resume();

const plan = JSON.parse(process.argv[2] ?? "") as CheckPlan;
const { gateway, checks } = await startSuite(plan);
for (const [check, run] of checks) {
  if (!plan.checks.includes(check)) continue;
  const began = performance.now();
  const result: CheckResult = { check, failure: await failureOf(run), seconds: Math.round((performance.now() - began) / 1000) };
  await writeFile(join(plan.folder, "gateway.log"), [...gateway.output, gateway.errors].join("\n"));
  console.log(JSON.stringify(result));
}
process.exit(0);
