import { type ComponentChildren, Fragment, type JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { CommentCard, DetachedComments } from "../comments/comment-card.tsx";
import { type LineComment, quoteOf } from "../comments/comment-prompt.ts";
import { moveComment } from "../comments/line-comments.ts";
import { anchorOf, type DiffLine, type DiffRow, diffRows, findCommentedLines, hunkStarts, onSide } from "./diff-lines.ts";
import { GapRow, Row } from "./diff-row.tsx";
import { useColours } from "./use-colours.ts";
import { useIsInSight } from "./use-in-sight.ts";
import { useLineSelection } from "./use-line-selection.ts";

/** Number of rows that are drawn together. */
const CHUNK_ROWS = 100;

/** Content below a line, such as the thread of a reviewer. It is left out if the diff lacks the line. */
export interface LineNote {
  readonly id: string;
  readonly side: "old" | "new";
  readonly line: number;
  /** Content of the line, by which it is found after it has moved. */
  readonly quote?: string | undefined;
  readonly content: ComponentChildren;
}

/** Additions to the lines of a diff. */
export interface DiffSlots {
  readonly notes?: readonly LineNote[] | undefined;
  /** Returns the button at the first changed line of a hunk. */
  readonly hunkAction?: ((index: number) => ComponentChildren) | undefined;
}

interface DiffViewProps extends DiffSlots {
  readonly sessionId: string;
  readonly path: string;
  readonly lines: readonly DiffLine[];
  readonly isSplit: boolean;
  readonly mayComment: boolean;
  /** The comments on this file. */
  readonly comments: readonly LineComment[];
}

/** The lines of a file's diff. Their numbers are buttons for comments, with one tab stop: the arrow keys move between them. */
export function DiffView({ sessionId, path, lines, isSplit, mayComment, comments, notes = [], hunkAction }: DiffViewProps): JSX.Element {
  const colours = useColours(path, lines);
  const [revealed, setRevealed] = useState<ReadonlySet<number>>(new Set());
  const commented = new Map(comments.map((comment) => [comment, findCommentedLines(comment, lines)]));
  // A comment is sent with the numbers at which it is shown.
  useEffect(() => {
    for (const [comment, own] of commented) {
      const anchor = anchorOf(path, own);
      if (own.length > 0 && anchor.line !== comment.line) moveComment(sessionId, comment, anchor);
    }
  }, [lines]);
  const { selected, handlers } = useLineSelection({ sessionId, path, lines, isSplit, commented });
  const ranges = [...commented.values()].filter(({ length }) => length > 1).flat();
  const marked = new Set([...selected, ...ranges]);
  const cards = [
    ...notes.map((note) => ({ id: note.id, line: lineOfNote(note, lines), content: note.content })),
    ...[...commented].map(([comment, own]) => ({
      id: comment.id,
      line: own.at(-1),
      content: <CommentCard sessionId={sessionId} comment={comment} />,
    })),
  ];
  const placed = Map.groupBy(cards, ({ line }) => line);
  const needed = new Set([...placed.keys(), ...ranges]);
  const chunks = useMemo(() => {
    const rows = diffRows(lines, isSplit, (line) => revealed.has(line.new) || needed.has(line));
    return chunksOf(rows);
  }, [lines, isSplit, revealed, [...needed].map((line) => line?.index).join()]);
  const hunks = useMemo(() => new Map<DiffLine | undefined, number>(hunkStarts(lines).map((line, index) => [line, index])), [lines]);
  const hunkOf = (row: DiffRow) => ("hidden" in row ? undefined : (hunks.get(row.line) ?? hunks.get(row.right)));
  const first = chunks[0]?.find((row) => !("hidden" in row));
  const commentsOn = (line: DiffLine | undefined) =>
    line && placed.get(line)?.map(({ id, content }) => <Fragment key={id}>{content}</Fragment>);
  const draw = (row: DiffRow) => {
    if ("hidden" in row) {
      const reveal = (more: readonly DiffLine[]) => setRevealed(new Set([...revealed, ...more.map((line) => line.new)]));
      return <GapRow key={`gap ${row.hidden[0]?.index}`} hidden={row.hidden} onReveal={reveal} />;
    }
    const hunk = hunkOf(row);
    return (
      <Row
        key={firstLineIndex(row)}
        {...row}
        isSplit={isSplit}
        colours={colours}
        isTabStop={row === first}
        comments={row.line === row.right ? undefined : commentsOn(row.line)}
        rightComments={commentsOn(row.right)}
        isMarked={row.line !== undefined && row.line !== row.right && marked.has(row.line)}
        isRightMarked={row.right !== undefined && marked.has(row.right)}
        mayComment={mayComment}
        hunk={hunk}
        action={hunk === undefined ? undefined : hunkAction?.(hunk)}
      />
    );
  };
  const hasComment = (row: DiffRow) => !("hidden" in row) && (commentsOn(row.line) ?? commentsOn(row.right)) !== undefined;
  const digits = String(Math.max(10, lines.at(-1)?.old ?? 0, lines.at(-1)?.new ?? 0)).length;
  return (
    <>
      <DetachedComments sessionId={sessionId} comments={comments.filter((comment) => commented.get(comment)?.length === 0)} />
      <div class={`diff-rows ${isSplit ? "split" : ""}`} style={{ "--digits": digits }} data-hunk-count={hunks.size} {...handlers}>
        {chunks.map((rows, index) => (
          <Chunk key={index} rows={rows} isNeeded={index === 0 || rows.some(hasComment)} draw={draw} hunkOf={hunkOf} />
        ))}
      </div>
    </>
  );
}

function lineOfNote({ side, line, quote }: LineNote, lines: readonly DiffLine[]): DiffLine | undefined {
  if (quote === undefined) return onSide(lines, side).find((each) => each[side] === line);
  return findCommentedLines({ side, line, quote: quoteOf(quote) }, lines)[0];
}

function firstLineIndex(row: DiffRow): number {
  return ("hidden" in row ? row.hidden[0] : (row.line ?? row.right))?.index ?? 0;
}

function chunksOf(rows: readonly DiffRow[]): DiffRow[][] {
  return [...Map.groupBy(rows, (_, index) => Math.floor(index / CHUNK_ROWS)).values()];
}

interface ChunkProps {
  readonly rows: readonly DiffRow[];
  /** Whether it is drawn even out of sight. */
  readonly isNeeded: boolean;
  readonly draw: (row: DiffRow) => ComponentChildren;
  /** Returns the index of the hunk that begins in a row. */
  readonly hunkOf: (row: DiffRow) => number | undefined;
}

/** Rows that are drawn once they come into sight. Until then they are plain text, which the browser's search finds. */
function Chunk({ rows, isNeeded, draw, hunkOf }: ChunkProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const isDrawn = useRef(false);
  const isInSight = useIsInSight(element);
  isDrawn.current ||= isNeeded || isInSight;
  const plain = useMemo(() => (isDrawn.current ? "" : rows.map(rowText).join("\n")), [rows]);
  const hunks = isDrawn.current ? "" : rows.flatMap((row) => hunkOf(row) ?? []).join(" ");
  return (
    <div ref={element} class={isDrawn.current ? undefined : "undrawn"} data-hunks={hunks || undefined} style={{ "--rows": rows.length }}>
      {isDrawn.current ? rows.map(draw) : plain}
    </div>
  );
}

function rowText(row: DiffRow): string {
  return "hidden" in row ? "" : [...new Set([row.line, row.right])].map((line) => line?.text ?? "").join(" ");
}
