import type { TurnUsage } from "#sdk";
import { text } from "../texts/en.ts";

/** Formats the credits of turns, or else the cost that the agent reports; empty if there is neither. */
export function usageCost({ credits, cost, unchargedCredits }: TurnUsage): string {
  const price = credits === undefined ? cost && `${cost.amount} ${cost.currency}` : text.credits(credits);
  return [price, unchargedCredits && text.unchargedCredits(unchargedCredits)].filter(Boolean).join(" · ");
}
