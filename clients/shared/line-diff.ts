import { diffArrays } from "diff";

/** A line of a diff: common to both texts, removed, added, or a gap for omitted lines. */
export interface DiffLine {
  kind: "same" | "removed" | "added" | "gap";
  text: string;
}

/** Number of context lines around a change. */
const CONTEXT = 2;
/** Limits of a comparison: changed lines, and time in ms. Beyond them, all lines from the first to the last change count as replaced. */
const LIMITS = { maxEditLength: 3000, timeout: 1000 };

/** Returns a line diff of two texts with some context. */
export function diffLines(oldText: string | null, newText: string): DiffLine[] {
  return withoutFarLines(compareLines(oldText, newText));
}

/** Returns a line diff of two texts with all common lines. */
export function compareLines(oldText: string | null, newText: string): DiffLine[] {
  const [before, after] = [split(oldText ?? ""), split(newText)];
  const shortest = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shortest && before[start] === after[start]) start++;
  while (end < shortest - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  return [
    ...linesOfKind("same", before.slice(0, start)),
    ...changes(before.slice(start, before.length - end), after.slice(start, after.length - end)),
    ...linesOfKind("same", before.slice(before.length - end)),
  ];
}

/** Describes a diff in which no line is added or removed. */
export function remarkWithoutLines(oldText: string | null, newText: string): string {
  if (oldText === null) return "new";
  return oldText === newText ? "unchanged" : `last line break ${newText.endsWith("\n") ? "added" : "removed"}`;
}

/** Maps the numbers of a text's unchanged lines to their numbers in a later version. */
export function tracedLines(oldText: string, newText: string): Map<number, number> {
  const numbers = new Map<number, number>();
  let [before, after] = [0, 0];
  for (const { kind } of compareLines(oldText, newText)) {
    if (kind !== "added") before++;
    if (kind !== "removed") after++;
    if (kind === "same") numbers.set(before, after);
  }
  return numbers;
}

function split(text: string): string[] {
  if (text === "") return [];
  return (text.endsWith("\n") ? text.slice(0, -1) : text).split("\n");
}

function changes(before: string[], after: string[]): DiffLine[] {
  const found = diffArrays(before, after, LIMITS);
  if (found === undefined) return [...linesOfKind("removed", before), ...linesOfKind("added", after)];
  return found.flatMap(({ added, removed, value }) => linesOfKind(added ? "added" : removed ? "removed" : "same", value));
}

function linesOfKind(kind: DiffLine["kind"], texts: readonly string[]): DiffLine[] {
  return texts.map((text) => ({ kind, text }));
}

function withoutFarLines(lines: DiffLine[]): DiffLine[] {
  const shown = new Set<number>();
  for (const [index, { kind }] of lines.entries()) {
    if (kind === "same") continue;
    for (let near = index - CONTEXT; near <= index + CONTEXT; near++) shown.add(near);
  }
  const result: DiffLine[] = [];
  for (const [index, line] of lines.entries()) {
    if (shown.has(index)) result.push(line);
    else if (result.at(-1)?.kind !== "gap") result.push({ kind: "gap", text: "" });
  }
  return shown.size === 0 ? [] : result;
}
