import type { AgentPricing } from "#sdk";

/** The amounts of a price that people enter. */
export const PRICE_AMOUNTS = ["inputTokens", "outputTokens", "cachedInputTokens", "cacheWriteTokens", "turn", "reserve"] as const;

/** Name of one of these amounts. */
export type PriceAmount = (typeof PRICE_AMOUNTS)[number];

/** Returns an entered amount of credits, which may be empty. Pure. @throws Error that names the field, if it is not an amount */
export function enteredAmount(field: string, text = ""): string {
  const amount = text.trim();
  if (/^(\d{1,9}(\.\d{1,6})?)?$/.test(amount)) return amount;
  throw new Error(
    `${field}: "${amount}" is not an amount. Write a number such as 0.3, with at most 9 digits before the point and 6 after it.`,
  );
}

/** Whether all amounts of a price are 0, also those of its models. Pure. */
export function isFree(price: object): boolean {
  return Object.values(price).every((amount) => (typeof amount === "object" ? isFree(amount) : Number(amount) === 0));
}

/**
 * Returns the price with the entered amounts; undefined if all are empty. `reserve` defaults to the highest amount, so that a turn without
 * reported usage is not free. Pure.
 *
 * @param entered returns the result of `enteredAmount`
 * @param stored keeps its other fields, such as the prices of models
 */
export function enteredPrice(entered: (name: PriceAmount) => string, stored?: AgentPricing): AgentPricing | undefined {
  const amounts = PRICE_AMOUNTS.map((name) => [name, entered(name)] as const).filter(([, amount]) => amount !== "");
  const [highest] = amounts.map(([, amount]) => amount).sort((left, right) => Number(right) - Number(left));
  if (highest === undefined) return undefined;
  const others = Object.entries(stored ?? {}).filter(([name]) => !PRICE_AMOUNTS.some((one) => one === name));
  return { ...Object.fromEntries(others), reserve: highest, ...Object.fromEntries(amounts) };
}
