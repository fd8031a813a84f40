import { redactPaths } from "../../../core/security/redact-paths.ts";
import { withoutEscapes } from "../../../core/util/text.ts";

/** Number of lines to keep. */
const KEPT_LINES = 200;
/** Lines written earlier than this before the last line are considered unrelated, in ms. */
const RELATED_MS = 10_000;
const SEPARATOR = " | ";
const GAP = " … ";

/** Lines that explain nothing: brackets, markers below source code, stack frames, references to log files. */
const UNINFORMATIVE = [
  /^[^\p{L}\p{N}]*$/u,
  /^\s*at \S.*:\d+\)?$/,
  /^\s*File ".*", line \d+/,
  /^Traceback \(most recent call last\)/,
  /^\s*\S+:\d+(?::\d+)?$/,
  /^\s*throw \w+;?$/,
  /^Node\.js v[\d.]+$/,
  /^\s*note: run with `RUST_BACKTRACE/,
  /complete log of this run/,
];
const ERROR_WORDS =
  /error|fail|fatal|panic|exception|cannot|can't|could not|unable|denied|refused|missing|invalid|required|expired|not |no such|unauthori[sz]ed|unknown/i;

interface Line {
  readonly text: string;
  /** Monotonic time in ms. */
  readonly at: number;
}

/** Keeps the last lines that a program has written, which usually explain why it failed. */
export class LastOutput {
  readonly #clean: (text: string) => string;
  #lines: Line[] = [];

  /** @param clean removes secrets from a line */
  constructor(clean: (text: string) => string) {
    this.#clean = clean;
  }

  push(line: string, at: number): void {
    const text = withoutEscapes(line);
    if (UNINFORMATIVE.some((pattern) => pattern.test(text))) return;
    if (this.#lines.at(-1)?.text === text) this.#lines.pop();
    this.#lines.push({ text, at });
    if (this.#lines.length > 2 * KEPT_LINES) this.#lines = this.#lines.slice(-KEPT_LINES);
  }

  /**
   * Returns as many of the latest lines as fit, without secrets and paths. Prefers lines that describe an error, then newer
   * lines.
   *
   * @param room maximum length, in UTF-16 units
   * @param since omits lines written earlier
   */
  summarize(room: number, since = Number.NEGATIVE_INFINITY): string {
    const last = this.#lines.at(-1);
    if (last === undefined) return "";
    const from = Math.max(since, last.at - RELATED_MS);
    const lines = this.#lines.filter(({ at }) => at >= from).map(({ text }) => redactPaths(this.#clean(text)).trim());
    const newest = lines.map((text, index) => ({ text, index })).reverse();
    const ranked = [...newest.filter(({ text }) => ERROR_WORDS.test(text)), ...newest.filter(({ text }) => !ERROR_WORDS.test(text))];
    const chosen: typeof newest = [];
    let left = room;
    for (const { text, index } of ranked) {
      if (text.length + SEPARATOR.length <= left) chosen.push({ text, index });
      else if (chosen.length === 0) chosen.push({ text: shortened(text, left), index });
      else break;
      left -= text.length + SEPARATOR.length;
    }
    return chosen
      .sort((one, other) => one.index - other.index)
      .map(({ text }) => text)
      .join(SEPARATOR);
  }
}

/** Shortens a line to its start and end, because either may describe the error. */
function shortened(text: string, length: number): string {
  if (text.length <= length) return text;
  const end = Math.floor((length - GAP.length) / 3);
  return `${text.slice(0, length - GAP.length - end)}${GAP}${text.slice(-end)}`.toWellFormed();
}
