/** Adds two decimal numbers given as text, without rounding. */
export function addDecimals(left: string, right: string): string {
  const places = Math.max(decimalPlaces(left), decimalPlaces(right));
  const sum = scaledDecimal(left, places) + scaledDecimal(right, places);
  const digits = `${sum < 0n ? -sum : sum}`.padStart(places + 1, "0");
  const fraction = digits.slice(digits.length - places).replace(/0+$/, "");
  return `${sum < 0n ? "-" : ""}${digits.slice(0, digits.length - places)}${fraction === "" ? "" : `.${fraction}`}`;
}

function decimalPlaces(decimal: string): number {
  return decimal.split(".")[1]?.length ?? 0;
}

/** Returns the number times 10^places. */
function scaledDecimal(decimal: string, places: number): bigint {
  const [whole = "0", fraction = ""] = decimal.split(".");
  return BigInt(whole + fraction.padEnd(places, "0"));
}
