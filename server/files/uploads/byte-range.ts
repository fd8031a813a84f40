import type { ByteRange } from "../../core/storage/file-store/object-store.ts";

/**
 * Evaluates the `Range` of a request (RFC 9110, section 14.2). Pure.
 *
 * @param size size of the whole content
 * @returns `whole` if there is no valid range, or several; `none` if no requested byte exists
 */
export function requestedRange(header: string | undefined, size: number): ByteRange | "whole" | "none" {
  const [, list] = /^\s*bytes\s*=(.*)$/i.exec(header ?? "") ?? [];
  if (list === undefined) return "whole";
  const items = list.split(",").filter((item) => item.trim() !== "");
  const ranges: ByteRange[] = [];
  for (const item of items) {
    const [, first, last] = /^(\d*)\s*-\s*(\d*)$/.exec(item.trim()) ?? [];
    if (first === undefined || last === undefined || (first === "" && last === "")) return "whole";
    if (first !== "" && last !== "" && Number(first) > Number(last)) return "whole";
    const end = size - 1;
    const range =
      first === ""
        ? { first: Math.max(0, size - Number(last)), last: end }
        : { first: Number(first), last: last === "" ? end : Math.min(Number(last), end) };
    if (range.first <= range.last) ranges.push(range);
  }
  const [range] = ranges;
  if (range === undefined) return items.length === 0 ? "whole" : "none";
  return ranges.length === 1 ? range : "whole";
}
