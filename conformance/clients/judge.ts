import { type DriverPool, SKIPPED } from "./driver-pool.ts";
import { runScenario } from "./run-scenario.ts";
import type { Scenario } from "./scenario.ts";
import type { TransportFailure } from "./transport/failure-table.ts";
import type { RealGateway } from "./transport/real-gateway.ts";
import { runFailure } from "./transport/run-failure.ts";

/** Result of a scenario. */
export interface ScenarioResult {
  readonly name: string;
  readonly title: string;
  readonly ok: boolean;
  readonly failure?: string;
  /** True if nothing was checked. */
  readonly skipped?: true;
  /** Commands and actions that were skipped, because the SDK lacks them. */
  readonly lacks?: readonly string[];
}

/** Plays a scenario or a row of the table, as far as the SDK has what it needs. */
export async function judge(
  scenario: Scenario | TransportFailure,
  gateway: Pick<RealGateway, "session">,
  drivers: DriverPool,
): Promise<ScenarioResult> {
  const needs = new Set(
    "steps" in scenario
      ? scenario.steps.flatMap((step) => ("do" in step ? step.do : []))
      : scenario.expect.flatMap(({ actions }) => actions),
  );
  let lacks: string[] = [];
  const played = await drivers.use(async (driver) => {
    lacks = [...needs].filter((action) => !driver.has(action));
    if ("steps" in scenario) return lacks.length > 0 ? SKIPPED : runScenario(scenario, driver);
    return lacks.length === needs.size ? SKIPPED : runFailure(scenario, gateway, driver);
  });
  const result = { name: scenario.name, title: scenario.title, ok: true, ...(lacks.length > 0 && { lacks }) };
  if (played === SKIPPED) return { ...result, skipped: true };
  return played === null ? result : { ...result, ok: false, failure: played };
}
