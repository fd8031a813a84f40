import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { AutomationCosts } from "../../../repositories/jobs/automation-costs.ts";
import type { StoredAutomation, StoredRun } from "../automation.ts";
import { AutomationStore } from "../automation-store.ts";
import { RunStore } from "../run-store.ts";
import { dailyLimitError, dayOf, millionths } from "./daily-limits.ts";
import { addCost, LimitStore } from "./limit-store.ts";

const CAUSE = `SELECT automation_id AS id FROM automation_runs WHERE id = ?
  AND (session_id = ? OR EXISTS (SELECT 1 FROM automation_steps WHERE run_id = automation_runs.id AND automation_steps.session_id = ?))`;

/** Counts work against `maxCostPerDay` while it runs. It is created before the module, because landings and reviews need it. */
export function dailyCosts({ storage, now }: Pick<ModuleContext, "storage" | "now">): AutomationCosts {
  const [automations, runs, limitStore] = [new AutomationStore(storage), new RunStore(storage), new LimitStore(storage)];
  return {
    async causeOf(tenantId, sessionId, clientTurnId) {
      // The turn of a step, and one that is repeated after a restart, has a suffix after the ID of its run.
      const [runId = ""] = clientTurnId.split(/[./]/);
      const [run] = await storage.query<{ id: string }>({ kind: "registry", tenantId }, CAUSE, [runId, sessionId, sessionId]);
      if (run === undefined) return undefined;
      // The creator may have turned landing on or off during the run.
      const versions = await Promise.all([runs.read(tenantId, runId), automations.read(tenantId, run.id)]);
      return { automationId: run.id, lands: versions.every((each) => each?.definition.policy?.land !== undefined) };
    },
    add: (automationId, cost): Statement => addCost(automationId, dayOf(now()), cost),
    async left(tenantId, automationId) {
      const limit = (await automations.read(tenantId, automationId))?.definition.maxCostPerDay;
      if (limit === undefined) return Number.POSITIVE_INFINITY;
      return Number(millionths(limit)) - (await limitStore.dailyUse(tenantId, { id: "", automationId }, dayOf(now()))).cost;
    },
  };
}

/** Services that `watchDailyCost` needs. */
interface DailyCostOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly limitStore: Pick<LimitStore, "dailyUse">;
}

/**
 * Returns a function that takes all that a run has cost so far, and aborts `limit` if that exceeds what is left of the day. Repairs and
 * reviews of earlier runs can use that up after the run has started.
 */
export function watchDailyCost(
  { limitStore, logger, now }: DailyCostOptions,
  tenantId: string,
  { definition: { maxCostPerDay } }: StoredAutomation,
  run: StoredRun,
): (credits: string, limit: AbortController) => void {
  return (credits, limit) => {
    if (maxCostPerDay === undefined) return;
    limitStore.dailyUse(tenantId, run, dayOf(now())).then(
      ({ cost }) =>
        millionths(credits) + BigInt(cost - run.countedCost) > millionths(maxCostPerDay) && limit.abort(dailyLimitError(maxCostPerDay)),
      (error: unknown) => logger.warn({ tenantId, runId: run.id, error }, "reading the daily cost of an automation failed"),
    );
  };
}
