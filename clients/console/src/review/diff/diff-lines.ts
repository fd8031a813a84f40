import type { Diff } from "../../content/diff-parts.ts";
import { type LineAnchor, quoteOf } from "../comments/comment-prompt.ts";
import { pairLines } from "./word-marks.ts";

/** A line of a file's diff. */
export interface DiffLine {
  readonly kind: "same" | "removed" | "added";
  readonly text: string;
  /** Position in the unified diff of the whole file. */
  readonly index: number;
  /** Numbers in the earlier and the new file. On a side that lacks the line, that of the line before. */
  readonly old: number;
  readonly new: number;
  /** Whether it is far from every change. */
  readonly isFar: boolean;
  readonly lacksLineFeed?: true;
}

/** A row of a diff. A unified diff has only `line`; a split one has the earlier file in `line` and the new one in `right`. */
export interface LineRow {
  readonly line: DiffLine | undefined;
  readonly right?: DiffLine | undefined;
  /** In a unified diff, the line that `line` replaces or is replaced by. */
  readonly partner?: DiffLine | undefined;
}

/** Unchanged lines that are folded. */
export interface Gap {
  readonly hidden: DiffLine[];
}

export type DiffRow = LineRow | Gap;

/** Git joins two changes if their three lines of context touch. */
const MAX_LINES_WITHIN_HUNK = 6;
const OF_OTHER_SIDE = { old: "added", new: "removed", both: null };
const QUOTED_SIGNS = { same: "  ", removed: "- ", added: "+ " };

/** Returns all lines of a diff with their numbers on both sides. Pure. */
export function numberedLines({ parts }: Diff): DiffLine[] {
  const lines: DiffLine[] = [];
  let [before, after] = [0, 0];
  for (const { isHidden, lines: part } of parts) {
    for (const { kind, text, number } of part) {
      const previous = lines.at(-1);
      if (kind === "same" && number === null) {
        // Git's remark on the line before.
        if (previous !== undefined) lines[previous.index] = { ...previous, lacksLineFeed: true };
        continue;
      }
      if (kind !== "added") before++;
      if (kind !== "removed") after++;
      lines.push({ kind, text, index: lines.length, old: before, new: after, isFar: isHidden });
    }
  }
  return lines;
}

/** Lays out a diff. Pure. @param isRevealed whether a line that is far from every change is shown */
export function diffRows(lines: readonly DiffLine[], isSplit: boolean, isRevealed: (line: DiffLine) => boolean): DiffRow[] {
  const rows: DiffRow[] = [];
  let block: DiffLine[] = [];
  const endBlock = () => {
    if (block.length === 0) return;
    for (const row of rowsOfBlock(block, isSplit)) rows.push(row);
    block = [];
  };
  for (const line of lines) {
    if (line.kind !== "same") {
      block.push(line);
      continue;
    }
    endBlock();
    const last = rows.at(-1);
    if (!line.isFar || isRevealed(line)) rows.push(isSplit ? { line, right: line } : { line });
    else if (last !== undefined && "hidden" in last) last.hidden.push(line);
    else rows.push({ hidden: [line] });
  }
  endBlock();
  return rows;
}

function rowsOfBlock(block: readonly DiffLine[], isSplit: boolean): LineRow[] {
  const pairs = pairLines(
    block.filter(({ kind }) => kind === "removed"),
    block.filter(({ kind }) => kind === "added"),
  );
  if (isSplit) return pairs.map(([line, right]) => ({ line, right }));
  const partners = new Map([...pairs, ...pairs.map(([removed, added]) => [added, removed] as const)]);
  return block.map((line) => ({ line, partner: partners.get(line) }));
}

/** Returns the first changed line of each hunk. They are git's hunks, in their order. Pure. */
export function hunkStarts(lines: readonly DiffLine[]): DiffLine[] {
  const changed = lines.filter(({ kind }) => kind !== "same");
  return changed.filter(({ index }, at) => index - (changed[at - 1]?.index ?? Number.NEGATIVE_INFINITY) - 1 > MAX_LINES_WITHIN_HUNK);
}

/** Returns the lines of a side from one line to another, in either direction. Pure. */
export function linesBetween(lines: readonly DiffLine[], side: LineAnchor["side"], one: DiffLine, other: DiffLine): DiffLine[] {
  return onSide(lines.slice(Math.min(one.index, other.index), Math.max(one.index, other.index) + 1), side);
}

/** Returns the place of a comment on some lines of `linesBetween`. Pure. */
export function anchorOf(path: string, lines: readonly DiffLine[]): LineAnchor {
  const side = !lines.some(isRemoved) ? "new" : lines.some(({ kind }) => kind === "added") ? "both" : "old";
  const numbers = side === "old" ? lines.map(({ old }) => old) : onSide(lines, "new").map((line) => line.new);
  const [startLine = 0, line = 0] = [numbers[0], numbers.at(-1)];
  return { path, side, ...(startLine !== line && { startLine }), line, quote: lines.map((each) => quoted(each, side)).join("\n") };
}

/** Finds the lines of a comment, also after they have moved. Returns none if one has changed, or if several places could be it. Pure. */
export function findCommentedLines({ side, line, quote }: Omit<LineAnchor, "path">, lines: readonly DiffLine[]): DiffLine[] {
  const candidates = onSide(lines, side);
  const texts = candidates.map((each) => quoted(each, side));
  const quotes = quote.split("\n");
  const linesAt = (start: number) => candidates.slice(start, start + quotes.length);
  const fits = (start: number) =>
    quotes.every((text, at) => texts[start + at] === text) && (side !== "old" || linesAt(start).some(isRemoved));
  const unmoved = candidates.findIndex(
    (_, start) => candidates[start + quotes.length - 1]?.[side === "old" ? side : "new"] === line && fits(start),
  );
  if (unmoved !== -1) return linesAt(unmoved);
  const first = texts.findIndex((_, start) => fits(start));
  return first !== -1 && quote.trim() !== "" && first === texts.findLastIndex((_, start) => fits(start)) ? linesAt(first) : [];
}

/** Returns the lines that the earlier or the new file has. Pure. */
export function onSide(lines: readonly DiffLine[], side: LineAnchor["side"]): DiffLine[] {
  return lines.filter(({ kind }) => kind !== OF_OTHER_SIDE[side]);
}

function isRemoved({ kind }: DiffLine): boolean {
  return kind === "removed";
}

function quoted({ kind, text }: DiffLine, side: LineAnchor["side"]): string {
  return (side === "both" ? QUOTED_SIGNS[kind] : "") + quoteOf(text);
}
