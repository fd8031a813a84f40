import type { TurnUsage } from "#sdk";

const CENTS = { maximumFractionDigits: 2, useGrouping: false } as const;
const small = new Intl.NumberFormat("en", { maximumSignificantDigits: 2 });
const nearest = new Intl.NumberFormat("en", CENTS);
const money = new Intl.NumberFormat("en", { ...CENTS, minimumFractionDigits: 2 });
const downward = new Intl.NumberFormat("en", { ...CENTS, roundingMode: "floor" });

/** Rounds a decimal amount to two places. One below 0.01 keeps two digits, so that it does not look like zero. Pure. */
export function roundedAmount(amount: string, format = nearest): string {
  const value = Number(amount);
  return (Math.abs(value) < 0.01 ? small : format).format(value);
}

/** Rounds the credits that are available downward, so that they cover what they seem to cover. Pure. */
export function roundedBalance(credits: string): string {
  return roundedAmount(credits, downward);
}

/** Formats a cost that an agent reports. Pure. */
export function moneyText({ amount, currency }: { readonly amount: string; readonly currency: string }): string {
  return `${roundedAmount(amount, money)} ${currency}`;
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
