import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { byteNames, type IgnorePattern, matchesPattern, parsePattern } from "./ignore-pattern.ts";

/** Number of patterns, times the length of the path, that are matched without reading the clock. */
const BATCH_WORK = 2048;

/** The patterns of a `.gitignore`. Parsing and matching let other work run, however many there are. */
export class IgnoreRules {
  /** The last one first, because it takes precedence. */
  readonly #patterns: readonly IgnorePattern[];

  private constructor(patterns: readonly IgnorePattern[]) {
    this.#patterns = patterns;
  }

  static async parse(text: string): Promise<IgnoreRules> {
    const patterns: IgnorePattern[] = [];
    for (const [line] of text.replace(/^\ufeff/, "").matchAll(/[^\n]+/g)) {
      await yieldIfBusy();
      const pattern = parsePattern(line.replace(/\r$/, ""));
      if (pattern !== null) patterns.push(pattern);
    }
    return new IgnoreRules(patterns.reverse());
  }

  /** Whether a path is ignored, provided that its folders are not; null if no pattern matches it. */
  async test(path: string, isFolder: boolean): Promise<boolean | null> {
    const names = byteNames(path);
    const batch = Math.ceil(BATCH_WORK / path.length);
    for (let from = 0; from < this.#patterns.length; from += batch) {
      await yieldIfBusy();
      const found = this.#patterns.slice(from, from + batch).find((pattern) => matchesPattern(pattern, names, isFolder));
      if (found !== undefined) return !found.isNegated;
    }
    return null;
  }

  /** Whether a path or one of its folders is ignored. The path of a folder ends with `/`. */
  async ignores(path: string): Promise<boolean> {
    for (let end = path.indexOf("/"); end !== -1; end = path.indexOf("/", end + 1)) {
      if (await this.test(path.slice(0, end), true)) return true;
    }
    return !path.endsWith("/") && (await this.test(path, false)) === true;
  }
}
