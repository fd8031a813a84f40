import type { AutomationPatch, NewAutomation } from "#sdk";

type RunLimits = Pick<NewAutomation, "maxFailures" | "maxRunsPerDay" | "maxCostPerDay">;

/** The limits that stop an automation, as the editor shows them. Empty where the automation has none. */
export type RunLimitsDraft = Readonly<Record<keyof RunLimits, string>>;

/** The changes that remove all of them. */
export const NO_RUN_LIMITS = { maxFailures: null, maxRunsPerDay: null, maxCostPerDay: null } satisfies AutomationPatch;

/** Returns the limits of an automation for the editor. Pure. */
export function runLimitsDraft({ maxFailures, maxRunsPerDay, maxCostPerDay = "" }: RunLimits): RunLimitsDraft {
  return { maxFailures: String(maxFailures ?? ""), maxRunsPerDay: String(maxRunsPerDay ?? ""), maxCostPerDay };
}

/** Returns the limits that somebody has entered. Pure. */
export function enteredRunLimits({ maxFailures, maxRunsPerDay, maxCostPerDay }: RunLimitsDraft): RunLimits {
  return {
    ...(maxFailures === "" ? {} : { maxFailures: Number(maxFailures) }),
    ...(maxRunsPerDay === "" ? {} : { maxRunsPerDay: Number(maxRunsPerDay) }),
    ...(maxCostPerDay.trim() === "" ? {} : { maxCostPerDay: maxCostPerDay.trim() }),
  };
}
