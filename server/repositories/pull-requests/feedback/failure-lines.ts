import { stripVTControlCharacters } from "node:util";
import { MAX_SCANNED_UNITS, PRIVATE_KEY, redactSecrets } from "../../../core/security/redact-secrets.ts";
import { excerpt } from "../../../core/util/text.ts";

/** Limits of the lines that people and agents get: their number, their total length, and the length of each. */
const MAX_LINES = 80;
const MAX_LENGTH = 6000;
const MAX_LINE_LENGTH = 600;
/** Numbers of lines that are kept around a failure, and at the end, where tools print their totals. */
const LINES_BEFORE = 5;
const LINES_AFTER = 20;
const LAST_LINES = 6;

/** Times of GitHub and Gitea, and those of GitLab with their stream. */
const TIMESTAMP = /^\ufeff?\d{4}-\d\d-\d\dT[\d:.]+Z (?:[\da-f]{2}[OE][ +])?/;
const SECTION = /^(?:section_(?:start|end):\d+:\S*|##\[endgroup\]|::endgroup::)$/;
/** Lines at which a tool explains a failure. */
const FAILURES = [
  /● (?!Console)|\bFAIL {2}\S+ [>[]/, // Jest, Vitest
  /^\s*not ok \d|✖ failing tests|\bAssertion(?:Failed)?Error\b/, // TAP, node:test, assertion libraries
  /^E {3}/, // pytest
  /--- FAIL: |^panic: |^\S+\.go:\d+:\d+: /, // Go
  / panicked at |^error\[E\d+\]/, // Cargo
  /<<< (?:FAILURE|ERROR)!|COMPILATION ERROR/, // Maven
  /\berror [A-Z]+\d+: |:\d+: (?:fatal )?error: /, // tsc and other compilers
];
/** A line that may be about a failure. Tests that pass print such lines too. */
const SUSPECT = /(?:error|exception)\b|\b(?:fail(?:ed|ure)?|fatal)\b/i;
/** A passed test, or a row of a coverage table. */
const ROUTINE = /^\s*(?:PASS|✓|✔|ok|--- PASS:|=== RUN)\s|\.\.\. ok$|^\S+ PASSED\b|(?:\| +[\d.]+ ){4}\||^\S+(?: +\d+){3,5}%/;

/** Returns the lines of a log that explain its failure, or else its last ones, without recognizable secrets. `[…]` marks a gap. Pure. */
export function failureLines(log: string): string {
  const lines = readableLines(log);
  const kept = new Map<number, string>();
  let length = 0;
  for (const index of byImportance(lines)) {
    // Cut after redacting, because a part of a secret is not recognized.
    const line = excerpt(redactSecrets(lines[index] ?? ""), MAX_LINE_LENGTH);
    length += line.length + 1;
    if (kept.size === MAX_LINES || length > MAX_LENGTH) break;
    kept.set(index, line);
  }
  return [...kept]
    .sort(([one], [other]) => one - other)
    .map(([index, line], position) => (position === 0 || kept.has(index - 1) ? line : `[…]\n${line}`))
    .join("\n")
    .toWellFormed();
}

/** Returns the lines of a log up to the runner's last error, as a terminal would show them, without routine ones. */
function readableLines(log: string): string[] {
  const lines = log
    .replace(PRIVATE_KEY, redactSecrets)
    .split("\n")
    .map((line) => stripVTControlCharacters(line.slice(-MAX_SCANNED_UNITS)).replace(TIMESTAMP, "").trimEnd())
    .map((line) => line.slice(line.lastIndexOf("\r") + 1))
    .filter((line) => line !== "" && !SECTION.test(line) && !ROUTINE.test(line));
  const error = lines.findLastIndex((line) => line.startsWith("##[error]"));
  return error < 0 ? lines : lines.slice(0, error + 1);
}

/** Returns the indexes of the lines to keep, the most important first. The first failure often causes the later ones. */
function byImportance(lines: readonly string[]): Set<number> {
  const all = [...lines.keys()];
  const matches = (pattern: RegExp, index: number) => pattern.test(lines[index]?.slice(0, MAX_LINE_LENGTH) ?? "");
  const around = (index: number) => [index, ...all.slice(Math.max(index - LINES_BEFORE, 0), index + LINES_AFTER + 1)];
  const failures = all.filter((index) => FAILURES.some((pattern) => matches(pattern, index))).slice(0, MAX_LINES);
  const suspects = all.filter((index) => matches(SUSPECT, index)).slice(-MAX_LINES);
  const end = all.slice(-MAX_LINES).reverse();
  if (failures.length > 0) return new Set([...end.slice(0, LAST_LINES), ...failures.flatMap(around), ...suspects.slice(-LAST_LINES)]);
  return new Set([...end.slice(0, LINES_AFTER), ...suspects.reverse().flatMap(around), ...end]);
}
