import { compareLines } from "../../../shared/line-diff.ts";

/** A line of a diff. */
export interface NumberedLine {
  readonly kind: "same" | "removed" | "added";
  readonly text: string;
  /** Number in the new text; null for a removed line and for a remark of git. */
  readonly number: number | null;
}

/** Consecutive lines of a diff. Those far from any change are hidden at first. */
export interface DiffPart {
  readonly isHidden: boolean;
  readonly lines: readonly NumberedLine[];
}

export interface Diff {
  readonly parts: readonly DiffPart[];
  readonly added: number;
  readonly removed: number;
}

/** Number of lines around a change that are shown. */
const CONTEXT = 3;
/** Fewer lines than this are shown, as the button in their place takes as much room. */
const FEWEST_HIDDEN = 4;

/** Compares two texts. @param oldText null if there was none. */
export function diffOf(oldText: string | null, newText: string): Diff {
  let last = 0;
  const lines = compareLines(oldText, newText).map(({ kind, text }) => ({
    kind: kind as NumberedLine["kind"],
    text,
    number: kind === "removed" ? null : ++last,
  }));
  return diffOfLines(lines);
}

/** Groups the lines of a diff, and hides those that are far from any change. */
export function diffOfLines(lines: readonly NumberedLine[]): Diff {
  const near = new Set<number>();
  for (const [index, { kind }] of lines.entries()) {
    if (kind === "same") continue;
    for (let other = index - CONTEXT; other <= index + CONTEXT; other++) near.add(other);
  }
  const parts: { isHidden: boolean; lines: NumberedLine[] }[] = [];
  for (const [index, line] of lines.entries()) {
    const part = parts.at(-1);
    const isHidden = !near.has(index);
    if (part?.isHidden === isHidden) part.lines.push(line);
    else parts.push({ isHidden, lines: [line] });
  }
  const count = (kind: string) => lines.filter((line) => line.kind === kind).length;
  return {
    parts: parts.map((part) => ({ ...part, isHidden: part.isHidden && part.lines.length >= FEWEST_HIDDEN })),
    added: count("added"),
    removed: count("removed"),
  };
}
