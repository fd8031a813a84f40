/** A line of a diff: common to both texts, removed, added, or a gap for omitted lines. */
export interface DiffLine {
  kind: "same" | "removed" | "added" | "gap";
  text: string;
}

/** Number of context lines around a change. */
const CONTEXT = 2;
/** Maximum number of line pairs to compare. Larger texts are compared piece by piece, as comparing all pairs takes too long. */
const MAX_PAIRS = 1_000_000;

/** Returns a line diff of two texts with some context. Pure. */
export function diffLines(oldText: string | null, newText: string): DiffLine[] {
  return withoutFarLines(compareLines(oldText, newText));
}

/** Returns a line diff of two texts with all common lines. Pure. */
export function compareLines(oldText: string | null, newText: string): DiffLine[] {
  return wholeDiff(split(oldText ?? ""), split(newText));
}

function split(text: string): string[] {
  if (text === "") return [];
  return (text.endsWith("\n") ? text.slice(0, -1) : text).split("\n");
}

function wholeDiff(before: string[], after: string[]): DiffLine[] {
  let start = 0;
  while (start < before.length && start < after.length && before[start] === after[start]) start++;
  let end = 0;
  while (end < before.length - start && end < after.length - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  const same = (lines: string[]) => lines.map((text): DiffLine => ({ kind: "same", text }));
  return [
    ...same(before.slice(0, start)),
    ...changed(before.slice(start, before.length - end), after.slice(start, after.length - end)),
    ...same(before.slice(before.length - end)),
  ];
}

/** Compares the texts by their longest common subsequence. */
function changed(before: string[], after: string[]): DiffLine[] {
  if (before.length * after.length > MAX_PAIRS) return piecewise(before, after);
  const width = after.length + 1;
  // At [i, j]: length of the longest common subsequence of both remainders.
  const common = new Uint32Array((before.length + 1) * width);
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      const below = common[(i + 1) * width + j] ?? 0;
      const right = common[i * width + j + 1] ?? 0;
      common[i * width + j] = before[i] === after[j] ? (common[(i + 1) * width + j + 1] ?? 0) + 1 : Math.max(below, right);
    }
  }
  const lines: DiffLine[] = [];
  let i = 0;
  let j = 0;
  while (i < before.length && j < after.length) {
    const [old = "", now = ""] = [before[i], after[j]];
    if (old === now) {
      lines.push({ kind: "same", text: old });
      i++;
      j++;
    } else if ((common[(i + 1) * width + j] ?? 0) >= (common[i * width + j + 1] ?? 0)) {
      lines.push({ kind: "removed", text: old });
      i++;
    } else {
      lines.push({ kind: "added", text: now });
      j++;
    }
  }
  return [...lines, ...replaced(before.slice(i), after.slice(j))];
}

/** Compares the pieces between lines that both texts have exactly once. Without such lines, the whole text counts as replaced. */
function piecewise(before: string[], after: string[]): DiffLine[] {
  const anchors = anchorsOf(before, after);
  if (anchors.length === 0) return replaced(before, after);
  const lines: DiffLine[][] = [];
  let [i, j] = [0, 0];
  for (const [old, now] of anchors) {
    lines.push(wholeDiff(before.slice(i, old), after.slice(j, now)), [{ kind: "same", text: before[old] ?? "" }]);
    [i, j] = [old + 1, now + 1];
  }
  return [...lines, wholeDiff(before.slice(i), after.slice(j))].flat();
}

/** Returns the positions of the longest sequence of lines in the same order that both texts have exactly once. */
function anchorsOf(before: string[], after: string[]): [old: number, now: number][] {
  const positions = uniqueLines(after);
  const shared = [...uniqueLines(before)].flatMap(([line, old]) => {
    const now = positions.get(line);
    return now === undefined ? [] : [{ old, now }];
  });
  // The longest increasing subsequence: for each length, the chain whose last position is the lowest.
  interface Link {
    readonly old: number;
    readonly now: number;
    readonly previous: Link | undefined;
  }
  const chains: Link[] = [];
  for (const { old, now } of shared) {
    let [low, high] = [0, chains.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((chains[middle]?.now ?? 0) < now) low = middle + 1;
      else high = middle;
    }
    chains[low] = { old, now, previous: chains[low - 1] };
  }
  const anchors: [number, number][] = [];
  for (let link = chains.at(-1); link !== undefined; link = link.previous) anchors.push([link.old, link.now]);
  return anchors.reverse();
}

/** Returns the positions of the lines that a text has exactly once. */
function uniqueLines(lines: string[]): Map<string, number> {
  const positions = new Map<string, number>();
  const repeated = new Set<string>();
  for (const [index, line] of lines.entries()) {
    if (positions.has(line)) repeated.add(line);
    else positions.set(line, index);
  }
  for (const line of repeated) positions.delete(line);
  return positions;
}

function replaced(before: string[], after: string[]): DiffLine[] {
  return [...before.map((text): DiffLine => ({ kind: "removed", text })), ...after.map((text): DiffLine => ({ kind: "added", text }))];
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
