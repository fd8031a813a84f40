import type { AgentPricing } from "#sdk";

/** The amounts of a price that people enter. */
export const PRICE_AMOUNTS = ["inputTokens", "outputTokens", "cachedInputTokens", "cacheWriteTokens", "turn", "reserve"] as const;

/** Name of one of these amounts. */
export type PriceAmount = (typeof PRICE_AMOUNTS)[number];

/**
 * Returns the price with the entered amounts; undefined if all are empty. `reserve` defaults to the highest amount, so that a turn without
 * reported usage is not free. Pure.
 *
 * @param stored keeps its other fields, such as the prices of models
 */
export function enteredPrice(entered: (name: PriceAmount) => string | undefined, stored?: AgentPricing): AgentPricing | undefined {
  const amounts = PRICE_AMOUNTS.map((name) => [name, entered(name)?.trim() ?? ""] as const).filter(([, amount]) => amount !== "");
  const [highest] = amounts.map(([, amount]) => amount).sort((left, right) => Number(right) - Number(left));
  if (highest === undefined) return undefined;
  const others = Object.entries(stored ?? {}).filter(([name]) => !PRICE_AMOUNTS.some((one) => one === name));
  return { ...Object.fromEntries(others), reserve: highest, ...Object.fromEntries(amounts) };
}
