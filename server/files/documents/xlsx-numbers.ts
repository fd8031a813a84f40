import { format, getFormatFromId, getFormatInfo, isValidFormat } from "numfmt";

/** Days between the two epochs of Excel. */
const DAYS_TO_1904 = 1462;
/** Significant digits that Excel shows. */
const PRECISION = 15;

export type NumberWriter = (value: number) => string;

export const plainNumber: NumberWriter = (value) => String(Number.isInteger(value) ? value : Number(value.toPrecision(PRECISION)));

/**
 * Returns the function that writes the numbers of a cell format. Dates follow ISO 8601, and numbers are not rounded or grouped. Pure.
 *
 * @param custom pattern of the format, unless it is built in
 */
export function numberWriter(id: number, custom: string | undefined, is1904: boolean): NumberWriter {
  // The built-in formats of East Asian locales include those of the others.
  const pattern = custom ?? getFormatFromId(id, "ja");
  if (!pattern || !isValidFormat(pattern)) return plainNumber;
  const { type, isDate, isPercent } = getFormatInfo(pattern);
  if (isPercent) return (value) => `${plainNumber(value * 100)}%`;
  // Postal codes and account numbers have leading zeros.
  if (/^00[0\\ -]*$/.test(pattern)) return (value) => format(pattern, value);
  if (!isDate) return plainNumber;
  const isDuration = /\[(?:h+|m+|s+)\]/i.test(pattern);
  return (value) => {
    if (isDuration || (type === "time" && value < 1)) return format("[hh]:mm:ss", value);
    return format(Number.isInteger(value) ? "yyyy-mm-dd" : "yyyy-mm-dd hh:mm:ss", is1904 ? value + DAYS_TO_1904 : value);
  };
}
