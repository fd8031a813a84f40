import type { RunError } from "../../../../generated/gateway/types.ts";
import { DAY_MS } from "../../../core/util/durations.ts";
import { fromScaled, toScaled } from "../../../core/util/money.ts";
import type { Definition } from "../automation.ts";
import type { RunEnd } from "../run-store.ts";

/** Usage of an automation on one day. */
export interface DailyUse {
  /** Number of runs that have started. */
  readonly runs: number;
  /** Cost of the runs that have ended or wait for a decision, and of repairs and reviews, in millionths of a credit. */
  readonly cost: number;
  /** Number of other runs that work now. */
  readonly running: number;
}

type Limits = Pick<Definition, "maxCost" | "maxRunsPerDay" | "maxCostPerDay">;

/** Number of decimal places of credits. */
const PLACES = 6;

/** Returns the number of days since 1970-01-01 in UTC. Pure. */
export function dayOf(time: number): number {
  return Math.floor(time / DAY_MS);
}

/** Converts credits to millionths. Pure. */
export function millionths(credits: string): bigint {
  return toScaled(credits, PLACES);
}

/** Returns the limit that lets no further run start today, in words; null if there is none. Pure. */
export function reachedLimit({ maxRunsPerDay, maxCostPerDay }: Limits, { runs, cost }: DailyUse): string | null {
  if (maxRunsPerDay !== undefined && runs >= maxRunsPerDay) return `${maxRunsPerDay} ${maxRunsPerDay === 1 ? "run" : "runs"}`;
  return maxCostPerDay !== undefined && cost >= millionths(maxCostPerDay) ? `${maxCostPerDay} credits` : null;
}

/** Whether the runs that work may need all that is left today. Each reserves its `maxCost`, or without one the rest. Pure. */
export function isReserved({ maxCost, maxCostPerDay }: Limits, { cost, running }: DailyUse): boolean {
  if (maxCostPerDay === undefined || running === 0) return false;
  return maxCost === undefined || BigInt(running + 1) * millionths(maxCost) > millionths(maxCostPerDay) - BigInt(cost);
}

/**
 * Returns the most that a run may cost: its own limit, or what is left today if that is less. Pure.
 *
 * @param counted what the run has cost before it waited for a decision, in millionths of a credit
 */
export function costLimit({ maxCost, maxCostPerDay }: Limits, { cost }: DailyUse, counted: number): string | undefined {
  if (maxCostPerDay === undefined) return maxCost;
  const left = millionths(maxCostPerDay) - BigInt(cost) + BigInt(counted);
  return maxCost !== undefined && millionths(maxCost) <= left ? maxCost : fromScaled(left > 0n ? left : 0n, PLACES);
}

/**
 * Names the daily limit as the reason of a run that has exceeded what was left of it: nobody has set that amount. Pure.
 *
 * @param applied the result of `costLimit` for the run
 */
export function blameDailyLimit(end: RunEnd, { maxCost, maxCostPerDay }: Limits, applied: string | undefined): RunEnd {
  if (end.status !== "failed" || end.error.code !== "BUDGET_EXCEEDED" || maxCostPerDay === undefined) return end;
  if (applied === undefined || applied === maxCost || millionths(end.cost ?? "0") <= millionths(applied)) return end;
  return { ...end, error: dailyLimitError(maxCostPerDay) };
}

/** Returns the error of a run that has exceeded what was left of a daily limit. Pure. */
export function dailyLimitError(maxCostPerDay: string): RunError {
  return {
    code: "BUDGET_EXCEEDED",
    message: `The run was stopped because the automation exceeded its daily limit of ${maxCostPerDay} credits.`,
  };
}
