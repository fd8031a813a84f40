import type { AgentConfig, Budget, SpendingLimits } from "../../generated/gateway/types.ts";
import { toMicros } from "./credits.ts";

export const PERIODS = ["day", "month"] as const;

/** Period of a limit. */
export type Period = (typeof PERIODS)[number];

/** A limit that applies to a turn. */
export interface AppliedLimit {
  readonly period: Period;
  /** Name of the day or month, as in the table `credit_sums`. */
  readonly name: string;
  /** Member whose limit it is; empty for a limit of the tenant. */
  readonly userId: string;
  /** Millionths of a credit; null if there is no such limit. */
  readonly soft: number | null;
  readonly hard: number | null;
  /** End of the day or month in Unix milliseconds. */
  readonly endsAt: number;
}

/** Length of `YYYY-MM-DD` and `YYYY-MM`. */
const NAME_LENGTH: Readonly<Record<Period, number>> = { day: 10, month: 7 };

/** Returns the limits for a turn that a user starts. A member's own amount replaces only the same one for each member. Pure. */
export function limitsFor(budget: Budget, userId: string, now: number): AppliedLimit[] {
  return [...applied(budget.tenant, "", now), ...applied(memberLimits(budget, userId), userId, now)];
}

/** Returns the limits of a member: their own amounts, else those of each member. Pure. */
export function memberLimits(budget: Budget, userId: string): SpendingLimits {
  const [{ eachMember }, own] = [budget, ownLimits(budget, userId)];
  const limits = PERIODS.map((period) => [period, { ...eachMember?.[period], ...own?.[period] }] as const);
  return Object.fromEntries(limits.filter(([, limit]) => Object.keys(limit).length > 0));
}

/** Returns the limits that a budget has for one member; undefined if it does not name them. */
export function ownLimits({ members }: Budget, userId: string): SpendingLimits | undefined {
  return members !== undefined && Object.hasOwn(members, userId) ? members[userId] : undefined;
}

/** Whether the turns of an agent would escape a hard limit, because it has no price and such agents are not rejected. Pure. */
export function escapesLimits(budget: Budget, agentType: string): boolean {
  const { tenant, eachMember, members = {}, prices = {}, rejectUncovered } = budget;
  if (rejectUncovered === true || Object.hasOwn(prices, agentType)) return false;
  return [tenant, eachMember, ...Object.values(members)].some((limits) => PERIODS.some((period) => limits?.[period]?.hard !== undefined));
}

/** Returns the agent types that no budget covers, sorted. Demonstrations use no model, and need no price. Pure. */
export function uncoveredAgents(entries: ReadonlyMap<string, AgentConfig>): string[] {
  return [...entries].flatMap(([agentType, { runtime, pricing }]) => (runtime === "demo" || pricing ? [] : agentType)).sort();
}

function applied(limits: SpendingLimits | undefined, userId: string, now: number): AppliedLimit[] {
  return PERIODS.flatMap((period) => {
    const { soft, hard } = limits?.[period] ?? {};
    if (soft === undefined && hard === undefined) return [];
    const name = new Date(now).toISOString().slice(0, NAME_LENGTH[period]);
    return { period, name, userId, soft: optionalMicros(soft), hard: optionalMicros(hard), endsAt: periodEnd(period, now) };
  });
}

function optionalMicros(amount: string | undefined): number | null {
  return amount === undefined ? null : toMicros(amount);
}

function periodEnd(period: Period, now: number): number {
  const date = new Date(now);
  const [year, month, day] = [date.getUTCFullYear(), date.getUTCMonth(), date.getUTCDate()];
  return period === "day" ? Date.UTC(year, month, day + 1) : Date.UTC(year, month + 1, 1);
}
