import { setTimeout as delay } from "node:timers/promises";
import type { Driver } from "./driver.ts";
import { SESSION_ID, TURN_ID } from "./events.ts";
import { runGatewayStep } from "./gateway-steps.ts";
import type { Json } from "./protocol.ts";
import type { Scenario, Step } from "./scenario.ts";
import { ScenarioRun } from "./scenario-run.ts";
import { runStreamStep } from "./stream-steps.ts";
import { runUserStep } from "./user-steps.ts";

/** Default options of the client. It waits long for a handshake, because other scenarios can keep this process busy for seconds. */
const DEFAULTS: Json = { minDelayMs: 1, maxDelayMs: 20, handshakeTimeoutMs: 600_000 };

/** Runs a scenario. Returns a description of the first failure, or null on success. */
export async function runScenario(scenario: Scenario, driver: Driver): Promise<string | null> {
  const run = new ScenarioRun(driver, driver.waiting);
  run.names.set("session", SESSION_ID);
  run.names.set("turn", TURN_ID);
  let step = "the beginning";
  try {
    const url = await run.gateway.listen();
    const { token, tokens, ...options } = scenario.options;
    driver.send("open", {
      url,
      ...(token === undefined ? {} : { token }),
      ...(tokens === undefined ? {} : { tokens }),
      options: { ...DEFAULTS, ...options },
    });
    for (const [index, next] of scenario.steps.entries()) {
      step = `step ${index + 1} ${JSON.stringify(next).slice(0, 200)}`;
      await runStep(run, next);
    }
    step = "the end";
    await findUnexpected(run);
    driver.send("close", {});
    return await driver.finish();
  } catch (error) {
    return `${step}: ${(error as Error).message}`;
  } finally {
    run.gateway.close();
  }
}

async function runStep(run: ScenarioRun, step: Step): Promise<void> {
  if ("quiet" in step) await quiet(run, step.quiet);
  else if (!(await runUserStep(run, step)) && !(await runGatewayStep(run, step)) && !(await runStreamStep(run, step))) {
    throw new Error("unknown step");
  }
}

/** @throws Error if anything is received in that time */
async function quiet(run: ScenarioRun, ms: number): Promise<void> {
  await run.settle();
  await delay(ms);
  await run.settle();
  run.rejectUnread();
}

/** @throws Error if anything happened that no step expected */
async function findUnexpected(run: ScenarioRun): Promise<void> {
  await run.settle();
  run.rejectUnread();
  for (const [name, id] of run.commands) {
    const outcome = run.driver.outcome(id);
    if (outcome !== null && "error" in outcome && !run.failures.has(name)) {
      throw new Error(`${name} failed unexpectedly: ${JSON.stringify(outcome.error)}`);
    }
  }
}
