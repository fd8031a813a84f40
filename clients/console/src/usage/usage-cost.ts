import type { TurnUsage } from "#sdk";

/** Formats the credits of turns, or else the cost that the agent reports; empty if there is neither. */
export function usageCost({ credits, cost, unchargedCredits }: TurnUsage): string {
  const price = credits === undefined ? cost && `${cost.amount} ${cost.currency}` : creditAmount(credits);
  return [price, unchargedCredits && `${creditAmount(unchargedCredits)} (not charged)`].filter(Boolean).join(" · ");
}

/** Formats an amount of credits. */
export function creditAmount(credits: string): string {
  return `${credits} ${credits === "1" ? "credit" : "credits"}`;
}
