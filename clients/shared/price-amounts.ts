import type { AgentPricing } from "#sdk";

const TOKEN_AMOUNTS = ["inputTokens", "outputTokens", "cachedInputTokens", "cacheWriteTokens"] as const;

/** The amounts of a price that people enter. */
export const PRICE_AMOUNTS = [...TOKEN_AMOUNTS, "turn", "reserve"] as const;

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
 * @throws Error if tokens have a price, but input or output would be free by omission
 */
export function enteredPrice(entered: (name: PriceAmount) => string, stored?: AgentPricing): AgentPricing | undefined {
  const amounts = PRICE_AMOUNTS.map((name) => [name, entered(name)] as const).filter(([, amount]) => amount !== "");
  const [highest] = amounts.map(([, amount]) => amount).sort((left, right) => Number(right) - Number(left));
  if (highest === undefined) return undefined;
  const has = (wanted: PriceAmount) => amounts.some(([name]) => name === wanted);
  if (TOKEN_AMOUNTS.some(has) && !(has("inputTokens") && has("outputTokens"))) {
    throw new Error("A price for tokens needs an amount for both input and output. Write 0 for tokens that are free.");
  }
  const others = Object.entries(stored ?? {}).filter(([name]) => !PRICE_AMOUNTS.some((one) => one === name));
  return { ...Object.fromEntries(others), reserve: highest, ...Object.fromEntries(amounts) };
}

/**
 * Returns the amounts of a price that somebody has chosen. It omits a default `reserve`, so that this follows the other amounts, and the
 * zeros that the gateway stores if tokens have no price. Pure.
 */
export function chosenAmounts({ reserve, ...price }: AgentPricing): Partial<Record<PriceAmount, string>> {
  const highest = Math.max(...[...TOKEN_AMOUNTS, "turn" as const].map((name) => Number(price[name] ?? 0)));
  const hasTokenPrice = TOKEN_AMOUNTS.some((name) => Number(price[name]) > 0);
  return {
    ...(hasTokenPrice ? { inputTokens: "0", outputTokens: "0", ...price } : { turn: price.turn ?? "0" }),
    ...(Number(reserve) !== highest && { reserve }),
  };
}
