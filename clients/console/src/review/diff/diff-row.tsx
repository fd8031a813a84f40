import ArrowDownFromLine from "lucide/dist/esm/icons/arrow-down-from-line.mjs";
import ArrowUpFromLine from "lucide/dist/esm/icons/arrow-up-from-line.mjs";
import ChevronsUpDown from "lucide/dist/esm/icons/chevrons-up-down.mjs";
import type { ComponentChildren, JSX } from "preact";
import { visibleText } from "../../content/visible-text.tsx";
import { counted } from "../../page/format.ts";
import { Button } from "../../ui/button.tsx";
import { Drawing } from "../../ui/icon.tsx";
import { memo } from "../../ui/memo.ts";
import type { DiffLine, LineRow } from "./diff-lines.ts";
import { type Token, tokensIn } from "./line-tokens.ts";
import type { Colours } from "./use-colours.ts";
import { marksOf, type Range } from "./word-marks.ts";

const SIGNS = { same: "", added: "+", removed: "−" } as const;
/** Number of lines that the arrows of a gap reveal. */
const STEP = 20;

interface RowProps extends LineRow {
  readonly isSplit: boolean;
  readonly colours: Colours | null;
  /** Whether its number is the one of the diff that the Tab key reaches. */
  readonly isTabStop: boolean;
  /** The comments on `line` and on `right`. */
  readonly comments: ComponentChildren;
  readonly rightComments: ComponentChildren;
  /** Whether `line` and `right` are selected, or in the range of a comment. */
  readonly isMarked: boolean;
  readonly isRightMarked: boolean;
  readonly mayComment: boolean;
  /** Index of the hunk that begins here, and its button. */
  readonly hunk: number | undefined;
  readonly action: ComponentChildren;
}

/** One line of a unified diff, or two of a split one, with their comments. */
export const Row = memo(({ line, right, partner, isSplit, colours, isTabStop, mayComment, hunk, action, ...placed }: RowProps) => {
  const other = right ?? partner;
  const [removed, added] = line?.kind === "added" ? [other, line] : [line, other];
  const marks = removed?.kind === "removed" && added !== undefined ? marksOf(removed.text, added.text) : undefined;
  const cell = (shown: DiffLine | undefined, side: "old" | "new" | "both", comments: ComponentChildren, isMarked: boolean) => {
    const end = action && side !== "old" && <span class="hunk-action">{action}</span>;
    if (shown === undefined) return <div class={`diff-cell absent ${side}`}>{end}</div>;
    const { kind } = shown;
    const own = kind === "removed" ? "old" : "new";
    const numbers = (
      <>
        {/* A line is named by one number. The style sheet draws the other one. */}
        {side === "both" && kind === "same" ? (
          <span data-number={shown.old} />
        ) : (
          side !== "new" && <span>{kind !== "added" && shown.old}</span>
        )}
        {side !== "old" && <span>{kind !== "removed" && shown.new}</span>}
      </>
    );
    // An unchanged line takes comments on the side of the new file.
    const isCommentable = mayComment && (side !== "old" || kind === "removed");
    return (
      <div
        class={`diff-cell ${kind} ${side} ${comments === undefined ? "" : "has-comment"} ${isMarked ? "marked" : ""}`}
        data-line={shown.index}
      >
        {isCommentable ? (
          <Button
            variant="plain"
            class="gutter"
            tabIndex={isTabStop && shown === (right ?? line) ? 0 : -1}
            aria-label={`${kind === "removed" ? "Removed line" : "Line"} ${shown[own]}: comment`}
          >
            {numbers}
          </Button>
        ) : (
          <span class="gutter">{numbers}</span>
        )}
        <span class="sign">{SIGNS[kind]}</span>
        <span class="content">
          {content(shown.text, colours?.[own][shown[own] - 1], kind === "same" ? undefined : marks?.[kind])}
          {shown.lacksLineFeed && <span class="no-line-feed">No line feed at the end of the file</span>}
        </span>
        {end}
      </div>
    );
  };
  return (
    <div class="diff-row" data-hunks={hunk}>
      {cell(line, isSplit ? "old" : "both", placed.comments, placed.isMarked)}
      {isSplit && cell(right, "new", placed.rightComments, placed.isRightMarked)}
      {placed.comments !== undefined && <div class="row-comments old">{placed.comments}</div>}
      {placed.rightComments !== undefined && <div class="row-comments new">{placed.rightComments}</div>}
    </div>
  );
});

/** Draws a line with its colours, and marks the parts that have changed. */
function content(line: string, coloured: readonly Token[] | undefined, marks: readonly Range[] = []): ComponentChildren {
  const tokens = coloured?.length ? coloured : [{ text: line, className: "" }];
  const draw = (range: Range) =>
    tokensIn(tokens, range).map(({ text: part, className }) =>
      className === "" ? visibleText(part) : <span class={className}>{visibleText(part)}</span>,
    );
  return [
    ...marks.flatMap(([start, end], index) => [
      ...draw([marks[index - 1]?.[1] ?? 0, start]),
      // A changed line ending would be an empty mark.
      <mark key={start}>{visibleText(line.slice(start, end).replace(/\r$/, "␍"))}</mark>,
    ]),
    ...draw([marks.at(-1)?.[1] ?? 0, line.length]),
  ];
}

/** Folded lines, with buttons that reveal all of them or those at one end. */
export function GapRow({ hidden, onReveal }: { hidden: readonly DiffLine[]; onReveal: (lines: readonly DiffLine[]) => void }): JSX.Element {
  const ends = [
    { name: `Show the first ${STEP} of these lines`, icon: ArrowDownFromLine, lines: hidden.slice(0, STEP) },
    { name: `Show the last ${STEP} of these lines`, icon: ArrowUpFromLine, lines: hidden.slice(-STEP) },
  ];
  return (
    <div class="diff-gap">
      <Button variant="plain" class="push" onClick={() => onReveal(hidden)}>
        <Drawing node={ChevronsUpDown} size={14} />
        {counted(hidden.length, "unchanged line")}
      </Button>
      {hidden.length > 2 * STEP &&
        ends.map(({ name, icon, lines }) => (
          <Button variant="plain" key={name} aria-label={name} title={name} onClick={() => onReveal(lines)}>
            <Drawing node={icon} size={14} />
          </Button>
        ))}
    </div>
  );
}
