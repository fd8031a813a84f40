import type { VisitorBudget } from "../../../../generated/gateway/types.ts";
import { fromMicros, toMicros } from "../../../billing/credits.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { dayOf } from "../../automations/limits/daily-limits.ts";

/** The turns that the visitors of a room have started of an agent on one day. */
export interface VisitorUse {
  /** See `dayOf`. */
  readonly day: number;
  readonly turns: number;
  /** In millionths of a credit. */
  readonly cost: number;
}

/** Returns the use on the day of a time. Pure. @param stored that of the last day with a turn */
export function useAt(time: number, stored: VisitorUse | null): VisitorUse {
  return stored?.day === dayOf(time) ? stored : { day: dayOf(time), turns: 0, cost: 0 };
}

/** Counts a turn. Pure. @param credits null if it was free */
export function withTurn({ day, turns, cost }: VisitorUse, credits: string | null): VisitorUse {
  return { day, turns: turns + 1, cost: cost + toMicros(credits ?? "0") };
}

/** Returns the credits that the next turn may cost; null for any. Pure. @throws GatewayError BUDGET_EXCEEDED if it must not start */
export function admitTurn({ maxTurnsPerDay, maxCostPerDay }: VisitorBudget, { turns, cost }: VisitorUse): string | null {
  const left = maxCostPerDay === undefined ? null : toMicros(maxCostPerDay) - cost;
  if (turns >= maxTurnsPerDay || (left !== null && left <= 0)) {
    throw new GatewayError("BUDGET_EXCEEDED", "The visitors of this room have used up the agent's budget until midnight UTC.");
  }
  return left === null ? null : fromMicros(left);
}
