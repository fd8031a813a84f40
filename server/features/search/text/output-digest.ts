import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { withoutEscapes } from "../../../core/util/text.ts";

/** A line. A long one, such as minified JSON, counts as several, which end between words if possible. */
const LINE = /\S.{0,399}(?!\S)|\S{1,400}(?![\p{L}\p{N}])|\S{1,400}/gu;
/** Words with which programs report problems. */
const PROBLEM =
  /err(?:ors?|no|eur)?\b|fail|fatal|panic|exception|traceback|warn|assert|denied|refused|rejected|invalid|expected|undefined|unable|unknown|missing|conflict|abort|killed|crash|\b(?:seg)?fault|deadlock|exceeded|timed? ?out|out of|\b(?:no|not|cannot)\b|n't\b|fehler|ошибк|错误|失败|エラー|[✗✘✖×❌]/i;
/** Codes such as `ENOENT`, `SIGSEGV` and `TS2345`, and the prefix of pytest. */
const PROBLEM_CODE = /\b(?:E[A-Z]{4,}|ERR_\w+|SIG[A-Z]{3,}|[A-Z]{1,3}-?\d{4,5})\b|^E /;
/** Lines of tests that have passed, whose names often mention errors. */
const PASSED = /^(?:[✓✔√]|ok\b|(?:--- )?PASS\b)|\bPASSED\b|\.\.\. ok$/;
const LETTERS = /\p{L}{2,}/gu;
/** Number of lines after a problem that count as its details. */
const DETAILS = 2;
/** Numbers of the first and the last lines, which are preferred to others. */
const HEAD = 2;
const TAIL = 5;

/** Returns the distinct lines of a text, without colours and indentation. Pure. */
export function linesOf(text: string): string[] {
  return [
    ...new Set(
      withoutEscapes(text)
        .match(LINE)
        ?.map((line) => line.trimEnd()),
    ),
  ];
}

/**
 * Returns the lines of a tool's output that are searched, in their order: those that report problems, wherever they are, and of the others
 * the last, the first and the most unusual. Pure.
 */
export function digestOf(output: string): string[] {
  const lines = linesOf(output);
  if (output.length <= LIMITS.searchOutputLength) return lines;
  const kept = new Set<number>();
  const keep = (positions: readonly number[], length: number) => {
    let left = length;
    for (const at of positions) {
      const line = lines[at];
      if (line === undefined || kept.has(at) || line.length > left) continue;
      kept.add(at);
      left -= line.length;
    }
  };
  const ordered = unusualFirst(lines);
  const isPassed = lines.map((line) => PASSED.test(line));
  const isProblem = lines.map((line, at) => !isPassed[at] && (PROBLEM.test(line) || PROBLEM_CODE.test(line)));
  const problems = ordered.filter((at) => isProblem[at]);
  keep([...problems, ...problems.flatMap((at) => range(at + 1, DETAILS))], LIMITS.searchProblemLength);
  const ends = [...range(lines.length - TAIL, TAIL).reverse(), ...range(0, HEAD)];
  keep([...ends, ...ordered.filter((at) => !isPassed[at])], LIMITS.searchOutputLength);
  return lines.filter((_, at) => kept.has(at));
}

/** Orders the positions of lines by how rare their words are in the other lines. */
function unusualFirst(lines: readonly string[]): number[] {
  const counters = new Map<string, { count: number }>();
  const counted = (word: string) => {
    const counter = counters.get(word) ?? { count: 0 };
    if (counter.count++ === 0) counters.set(word, counter);
    return counter;
  };
  const words = lines.map((line) => line.match(LETTERS)?.map(counted) ?? []);
  const rarity = words.map((line) => line.reduce((sum, { count }) => sum + 1 / count, 0) / (line.length + 1));
  return range(0, lines.length).sort((one, other) => (rarity[other] ?? 0) - (rarity[one] ?? 0));
}

function range(first: number, length: number): number[] {
  return Array.from({ length }, (_, at) => first + at);
}
