import type { AgentPricing, TokenPricing } from "../../../generated/gateway/types.ts";

const DECIMAL = /^(-?)(\d+)(?:\.(\d+))?$/;

/**
 * Adds two decimal numbers given as text, without rounding.
 *
 * @throws RangeError if one of them is not a decimal number
 */
export function addDecimals(left: string, right: string): string {
  const places = Math.max(fractionDigits(left), fractionDigits(right));
  return fromScaled(toScaled(left, places) + toScaled(right, places), places);
}

/** Converts a decimal number to a multiple of 10^-places. Further digits are truncated. */
export function toScaled(text: string, places: number): bigint {
  const match = DECIMAL.exec(text);
  if (!match) throw new RangeError(`"${text}" is not a decimal number.`);
  const [, sign, whole = "0", fraction = ""] = match;
  const digits = BigInt(whole + fraction.slice(0, places).padEnd(places, "0"));
  return sign === "-" ? -digits : digits;
}

/** Inverse of `toScaled`, without trailing zeros. */
export function fromScaled(scaled: bigint, places: number): string {
  const digits = (scaled < 0n ? -scaled : scaled).toString().padStart(places + 1, "0");
  const whole = digits.slice(0, digits.length - places);
  const fraction = places === 0 ? "" : digits.slice(-places).replace(/0+$/, "");
  return `${scaled < 0n ? "-" : ""}${whole}${fraction === "" ? "" : `.${fraction}`}`;
}

function fractionDigits(text: string): number {
  return DECIMAL.exec(text)?.[3]?.length ?? 0;
}

/** Returns the price of a model: that of the longest name in the catalogue with which the name of the model begins. */
export function modelPricing(pricing: AgentPricing, model: string): TokenPricing {
  let [longest, found]: [string, TokenPricing] = ["", pricing];
  for (const [name, price] of Object.entries(pricing.models ?? {})) {
    if (model.startsWith(name) && name.length > longest.length) [longest, found] = [name, price];
  }
  return found;
}
