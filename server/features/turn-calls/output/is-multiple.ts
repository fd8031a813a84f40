/** Checks whether a number is a multiple of another one as both are written. In binary, 19.99 is no multiple of 0.01. */
export function isMultiple(value: number, step: number): boolean {
  const [dividend, divisor] = [decimal(value), decimal(step)];
  const smallest = Math.min(dividend.exponent, divisor.exponent);
  const scaled = ({ digits, exponent }: Decimal) => digits * 10n ** BigInt(exponent - smallest);
  return scaled(dividend) % scaled(divisor) === 0n;
}

/** The number `digits` × 10 ^ `exponent`. */
interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

function decimal(value: number): Decimal {
  const [mantissa = "", exponent] = value.toExponential().split("e");
  const [whole = "", fraction = ""] = mantissa.split(".");
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length };
}
