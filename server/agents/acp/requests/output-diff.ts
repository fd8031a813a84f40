/**
 * Number of UTF-16 units remembered from the end of an output. If more is added between two calls, the beginning of it is
 * not reported.
 */
const KEPT_UNITS = 1024 * 1024;

/**
 * Finds the new part of an output that is only available as a whole and may have been truncated at its start. If the output
 * repeats itself, the new part can be ambiguous; the shortest candidate is used.
 */
export class OutputDiff {
  #known = "";

  /** Returns the part that is new since the last call. */
  take(output: string): string {
    const shown = keptSuffix(output);
    const known = this.#known;
    if (known.startsWith(shown)) return "";
    this.#known = shown;
    return shown.slice(shown.startsWith(known) ? known.length : overlap(known, shown));
  }
}

/** Returns the end of a text, without splitting a code point. */
function keptSuffix(text: string): string {
  const end = text.slice(-KEPT_UNITS);
  return end.length < text.length && (end.charCodeAt(0) & 0xfc00) === 0xdc00 ? end.slice(1) : end;
}

/** Returns the length of the longest suffix of `before` that is a prefix of `after`, by the Knuth-Morris-Pratt algorithm. */
function overlap(before: string, after: string): number {
  const max = Math.min(before.length, after.length);
  const borders = new Uint32Array(max);
  const next = (length: number, unit: number): number => {
    let matched = length;
    while (matched > 0 && (matched === max || after.charCodeAt(matched) !== unit)) matched = borders[matched - 1] ?? 0;
    return after.charCodeAt(matched) === unit ? matched + 1 : 0;
  };
  for (let at = 1; at < max; at++) borders[at] = next(borders[at - 1] ?? 0, after.charCodeAt(at));
  let matched = 0;
  for (let at = before.length - max; at < before.length; at++) matched = next(matched, before.charCodeAt(at));
  return matched;
}
