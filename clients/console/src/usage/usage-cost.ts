import type { TurnUsage } from "#sdk";
import { creditText, moneyText } from "../../../shared/cost-text.ts";

/** Formats the credits of turns, or else the cost that the agent reports; empty if there is neither. */
export function usageCost({ credits, cost, unchargedCredits }: TurnUsage): string {
  const price = credits === undefined ? cost && moneyText(cost) : creditText(credits);
  return [price, unchargedCredits && `${creditText(unchargedCredits)} (not charged)`].filter(Boolean).join(" · ");
}
