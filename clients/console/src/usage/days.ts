import type { UsageItem } from "#sdk";
import { DAY_MS } from "../../../shared/durations.ts";

/** Returns a day in UTC, as the gateway writes it. Pure. */
export function utcDay(time: number): string {
  return new Date(time).toISOString().slice(0, 10);
}

/** Returns the last days until now, the oldest first. Pure. */
export function lastDays(count: number, now: number): string[] {
  return Array.from({ length: count }, (_, index) => utcDay(now - (count - 1 - index) * DAY_MS));
}

/** Returns the usage of each day, also of those without turns. Pure. */
export function fillDays(days: readonly string[], items: readonly UsageItem[]): UsageItem[] {
  const found = new Map(items.map((item) => [item.key, item]));
  return days.map((key) => found.get(key) ?? { key, turns: 0, inputTokens: 0, cachedInputTokens: 0, outputTokens: 0, credits: "0" });
}

export function totalTokens({ inputTokens, outputTokens }: UsageItem): number {
  return inputTokens + outputTokens;
}
