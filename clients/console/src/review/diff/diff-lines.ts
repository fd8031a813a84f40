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

/** Returns the place of a comment on a line. Pure. */
export function anchorOf(path: string, line: DiffLine): LineAnchor {
  const side = line.kind === "removed" ? "old" : "new";
  return { path, side, line: line[side], quote: quoteOf(line.text) };
}

/** Finds the line of a comment, also after it has moved. Returns undefined if it has changed, or if several lines could be it. Pure. */
export function findCommentedLine({ side, line: number, quote }: LineAnchor, lines: readonly DiffLine[]): DiffLine | undefined {
  const onSide = lines.filter(({ kind }) => (kind === "removed") === (side === "old"));
  const unmoved = onSide.find((line) => line[side] === number);
  if (unmoved !== undefined && quoteOf(unmoved.text) === quote) return unmoved;
  const alike = onSide.filter(({ text }) => quoteOf(text) === quote);
  return alike.length === 1 && quote !== "" ? alike[0] : undefined;
}

/** Returns a hash (FNV-1a) of the changed lines. It stays the same when they are committed or only move. Pure. */
export function fingerprintOf(lines: readonly DiffLine[]): string {
  let hash = 0x811c9dc5;
  for (const { kind, text } of lines) {
    if (kind === "same") continue;
    const content = `${kind} ${text}\n`;
    for (let index = 0; index < content.length; index++) hash = Math.imul(hash ^ content.charCodeAt(index), 0x01000193);
  }
  return (hash >>> 0).toString(36);
}
