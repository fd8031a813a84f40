import type { TurnUsage } from "#sdk";

// Options instead of formatters, because creating the first one would slow down the start of every command.
const CENTS: Intl.NumberFormatOptions = { maximumFractionDigits: 2, useGrouping: false };

/** Rounds a decimal amount to two places. One below 0.01 keeps two digits, so that it does not look like zero. Pure. */
export function roundedAmount(amount: string, format: Intl.NumberFormatOptions = {}): string {
  const value = Number(amount);
  return value.toLocaleString("en", Math.abs(value) < 0.01 ? { maximumSignificantDigits: 2 } : { ...CENTS, ...format });
}

/** Rounds the credits that are available downward, so that they cover what they seem to cover. Pure. */
export function roundedBalance(credits: string): string {
  return roundedAmount(credits, { roundingMode: "floor" });
}

/** Formats a cost that an agent reports. Pure. */
export function moneyText({ amount, currency }: { readonly amount: string; readonly currency: string }): string {
  return `${roundedAmount(amount, { minimumFractionDigits: 2 })} ${currency}`;
}

/** Formats credits that were spent or reserved. Pure. */
export function creditText(credits: string): string {
  const amount = roundedAmount(credits);
  return `${amount} ${amount === "1" ? "credit" : "credits"}`;
}

/** Formats the credits of turns, or else the cost that the agent reports; empty if there is neither. Pure. */
export function usageCost({ credits, cost, unchargedCredits }: TurnUsage, separator = " · "): string {
  const price = credits === undefined ? cost && moneyText(cost) : creditText(credits);
  return [price, unchargedCredits && `${creditText(unchargedCredits)} (not charged)`].filter(Boolean).join(separator);
}
