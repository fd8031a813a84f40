/*
 * Programs overwrite lines of a terminal after a carriage return, for example a hundred times per second for a progress bar.
 * This module removes the overwritten parts, so that the remaining output leaves the terminal in the same state.
 */

const ESCAPE = "\u001b";
/** Matches a style, an erasure, another control character, or text. */
const PARTS = new RegExp(`${ESCAPE}\\[([0-9;]{0,64})m|${ESCAPE}\\[([02]?)K|([${ESCAPE}\\b\\t\\v\\f])|[^${ESCAPE}\\b\\t\\v\\f]+`, "gu");
const PRINTABLE_ASCII = /^[ -~]+$/;
/** Characters of width zero. */
const NO_CELL = /[\p{Cc}\p{Mn}\p{Me}\p{Cf}]/gu;
/** Characters that are two cells wide. */
const TWO_CELLS =
  /[\p{Emoji_Presentation}\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\ua960-\ua97c\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6]/gu;
/** An incomplete control sequence at the end of a text. */
const UNFINISHED = new RegExp(`${ESCAPE}(?:\\[[0-9;?]{0,32})?$`);
/** Moves the cursor back: a carriage return that ends no line, a backspace, or a control sequence. */
const REDRAW = new RegExp(`\\r(?!\\r?\\n)|[\\b]|${ESCAPE}(?:[8M]|\\[[0-9;]{0,16}[ADFGHfu])`);
/** Number of styles that are remembered. A gradient sets thousands, each of which replaces the one before. */
const MAX_STYLES = 32;
/** Length beyond which a text stays as it is, because comparing its parts would hold up other tenants. A pipe yields 64 KiB at once. */
const MAX_UNITS = 80 * 1024;

/** State of a terminal after some output. */
export interface Cursor {
  /** Number of cells before the cursor; infinite if unknown. */
  readonly column: number;
  /** Whether the current line is empty. */
  readonly isFresh: boolean;
  /** Active styles, in the order in which they were set. */
  readonly styles: readonly string[];
}

export const START: Cursor = { column: 0, isFresh: true, styles: [] };

/** A part of a line between two carriage returns. */
interface Segment {
  readonly text: string;
  /** The cursor before it. */
  readonly before: Cursor;
  readonly after: Cursor;
  /** Number of cells that the segment covers, counted from the start of the line; infinite if unknown. */
  readonly edge: number;
  /** Whether the segment erases the line. */
  readonly clears: boolean;
}

/**
 * Removes the parts of a text that are overwritten by later ones.
 *
 * @param cursor state of the terminal before the text
 */
export function removeOverwritten(text: string, cursor: Cursor): { readonly text: string; readonly cursor: Cursor } {
  if (text.length > MAX_UNITS) return { text, cursor: { column: Number.POSITIVE_INFINITY, isFresh: false, styles: [] } };
  let at = cursor;
  const lines = text.split("\n").map((line, index) => {
    const shown = shownLine(line, index === 0 ? cursor : { ...at, column: 0, isFresh: true });
    at = shown.cursor;
    return shown.text;
  });
  return { text: lines.join("\n"), cursor: at };
}

/** Whether output moves the cursor back to where it can overwrite earlier output. */
export function redraws(text: string): boolean {
  return REDRAW.test(text);
}

/** Returns the length of a text without an incomplete control sequence or character at its end. */
export function completeLength(text: string): number {
  const end = text.length - (UNFINISHED.exec(text)?.[0].length ?? 0);
  return end > 0 && (text.charCodeAt(end - 1) & 0xfc00) === 0xd800 ? end - 1 : end;
}

function shownLine(line: string, cursor: Cursor): { text: string; cursor: Cursor } {
  if (!line.includes("\r")) return { text: line, cursor: measure(line, cursor).after };
  /** Visible segments, each with the cursor before the segments that it hides. */
  const kept: { segment: Segment; before: Cursor }[] = [];
  let last = cursor;
  let isWhole = true;
  for (const [index, text] of line.split("\r").entries()) {
    const segment = measure(text, index === 0 ? cursor : { ...last, column: 0 });
    last = segment.after;
    let { before } = segment;
    for (let top = kept.at(-1); top !== undefined && covers(segment, top.segment, cursor.isFresh && kept.length === 1); top = kept.at(-1)) {
      kept.pop();
      before = top.before;
      if (kept.length === 0) isWhole = false;
    }
    kept.push({ segment, before });
  }
  // If the first segment was removed, the cursor still has to return to the start of the line.
  const start = isWhole || cursor.column === 0 ? "" : "\r";
  const texts = kept.map(({ segment, before }) => stylesFrom(before.styles, segment.before.styles) + segment.text);
  return { text: start + texts.join("\r"), cursor: last };
}

/**
 * Whether a later segment of a line hides an earlier one completely.
 *
 * @param isFirst the earlier segment starts an empty line, so that it cannot have erased anything
 */
function covers(later: Segment, earlier: Segment, isFirst: boolean): boolean {
  if (later.edge === Number.POSITIVE_INFINITY || earlier.edge === Number.POSITIVE_INFINITY) return false;
  return later.clears || (later.edge >= earlier.edge && (isFirst || !earlier.clears));
}

function measure(text: string, before: Cursor): Segment {
  let { column, styles } = before;
  if (PRINTABLE_ASCII.test(text)) {
    column += text.length;
    return { text, before, after: { column, isFresh: false, styles }, edge: column, clears: false };
  }
  let edge = column;
  let clears = false;
  for (const [part, style, erasure, control] of text.matchAll(PARTS)) {
    if (style !== undefined) {
      styles = styledBy(styles, part, style);
    } else if (erasure !== undefined) {
      clears = true;
      if (erasure === "2") edge = 0;
    } else if (control !== undefined) {
      column = Number.POSITIVE_INFINITY;
      edge = column;
    } else {
      column += PRINTABLE_ASCII.test(part) ? part.length : part.length - zeroWidthUnits(part) + (part.match(TWO_CELLS)?.length ?? 0);
      edge = column;
    }
  }
  return { text, before, after: { column, isFresh: before.isFresh && text === "", styles }, edge, clears };
}

/** Counts the UTF-16 units that add no width: those of zero-width characters, and the second units of surrogate pairs. */
function zeroWidthUnits(text: string): number {
  const invisible = text.match(NO_CELL)?.join("").length ?? 0;
  const pairs = text.replace(NO_CELL, "").match(/[\u{10000}-\u{10ffff}]/gu)?.length ?? 0;
  return invisible + pairs;
}

function styledBy(styles: readonly string[], sequence: string, codes: string): readonly string[] {
  if (/^[0;]*$/.test(codes)) return [];
  return /^0*;/.test(codes) ? [sequence] : [...styles.filter((other) => other !== sequence).slice(1 - MAX_STYLES), sequence];
}

/** Returns the control sequences that change one set of styles into another. */
function stylesFrom(before: readonly string[], after: readonly string[]): string {
  if (before === after) return "";
  const isMore = before.every((style, index) => style === after[index]);
  return isMore ? after.slice(before.length).join("") : `${ESCAPE}[0m${after.join("")}`;
}
