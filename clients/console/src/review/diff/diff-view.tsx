import type { ComponentChildren, JSX } from "preact";
import { useCallback, useMemo, useRef, useState } from "preact/hooks";
import { DetachedComments } from "../comments/comment-card.tsx";
import type { LineComment } from "../comments/comment-prompt.ts";
import { beginComment, editedComment, pendingComments } from "../comments/line-comments.ts";
import { anchorOf, type DiffLine, type DiffRow, diffRows, findCommentedLine } from "./diff-lines.ts";
import { GapRow, Row } from "./diff-row.tsx";
import { useColours } from "./use-colours.ts";
import { useIsInSight } from "./use-in-sight.ts";

/** Number of rows that are drawn together. */
const CHUNK_ROWS = 100;

interface DiffViewProps {
  readonly sessionId: string;
  readonly path: string;
  readonly lines: readonly DiffLine[];
  readonly isSplit: boolean;
  readonly mayComment: boolean;
  /** The comments on this file. */
  readonly comments: readonly LineComment[];
}

/** The lines of a file's diff. Their numbers are buttons for comments, with one tab stop: the arrow keys move between them. */
export function DiffView({ sessionId, path, lines, isSplit, mayComment, comments }: DiffViewProps): JSX.Element {
  const colours = useColours(path, lines);
  const [revealed, setRevealed] = useState<ReadonlySet<number>>(new Set());
  const placed = Map.groupBy(comments, (comment) => findCommentedLine(comment, lines));
  const chunks = useMemo(() => {
    const rows = diffRows(lines, isSplit, (line) => revealed.has(line.new) || placed.has(line));
    return chunksOf(rows);
  }, [lines, isSplit, revealed, [...placed.keys()].map((line) => line?.index).join()]);
  const comment = useCallback(
    (line: DiffLine) => {
      const existing = pendingComments(sessionId).find((each) => each.path === path && findCommentedLine(each, lines) === line);
      if (existing === undefined) beginComment(sessionId, anchorOf(path, line));
      else editedComment.value = existing.id;
    },
    [lines],
  );
  const first = chunks.flat().find((row) => !("hidden" in row));
  const commentsOn = (line: DiffLine | undefined) => line && placed.get(line);
  const draw = (row: DiffRow) =>
    "hidden" in row ? (
      <GapRow
        key={`gap ${row.hidden[0]?.index}`}
        hidden={row.hidden}
        onReveal={(more) => setRevealed(new Set([...revealed, ...more.map((line) => line.new)]))}
      />
    ) : (
      <Row
        key={firstLineIndex(row)}
        {...row}
        sessionId={sessionId}
        isSplit={isSplit}
        colours={colours}
        isTabStop={row === first}
        comments={row.line === row.right ? undefined : commentsOn(row.line)}
        rightComments={commentsOn(row.right)}
        onComment={mayComment ? comment : undefined}
      />
    );
  const hasComment = (row: DiffRow) => !("hidden" in row) && (commentsOn(row.line) ?? commentsOn(row.right)) !== undefined;
  const digits = String(Math.max(10, lines.at(-1)?.old ?? 0, lines.at(-1)?.new ?? 0)).length;
  return (
    <>
      <DetachedComments sessionId={sessionId} comments={placed.get(undefined) ?? []} />
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it handles the events of its buttons */}
      <div class={`diff-rows ${isSplit ? "split" : ""}`} style={{ "--digits": digits }} onKeyDown={moveFocus} onPointerDown={selectOneSide}>
        {chunks.map((rows, index) => (
          <Chunk key={index} rows={rows} isNeeded={index === 0 || rows.some(hasComment)} draw={draw} />
        ))}
      </div>
    </>
  );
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
}

/** Rows that are drawn once they come into sight. Until then they are plain text, which the browser's search finds. */
function Chunk({ rows, isNeeded, draw }: ChunkProps): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const isDrawn = useRef(false);
  const isInSight = useIsInSight(element);
  isDrawn.current ||= isNeeded || isInSight;
  const plain = useMemo(() => (isDrawn.current ? "" : rows.map(rowText).join("\n")), [rows]);
  return (
    <div ref={element} class={isDrawn.current ? undefined : "undrawn"} style={{ "--rows": rows.length }}>
      {isDrawn.current ? rows.map(draw) : plain}
    </div>
  );
}

function rowText(row: DiffRow): string {
  return "hidden" in row ? "" : [...new Set([row.line, row.right])].map((line) => line?.text ?? "").join(" ");
}

/** Moves the focus between line numbers: up and down by row, left and right between the sides. */
function moveFocus(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
  const { target, key, currentTarget } = event;
  if (!(target instanceof HTMLElement) || !target.matches(".gutter") || event.altKey || !key.startsWith("Arrow")) return;
  event.preventDefault();
  const buttonsOf = (row: Element | null | undefined) => [...(row?.querySelectorAll<HTMLElement>("button.gutter") ?? [])];
  const rows = [...currentTarget.querySelectorAll(".diff-row")];
  const step = key === "ArrowDown" ? 1 : key === "ArrowUp" ? -1 : 0;
  const isLeft = step === 0 ? key === "ArrowLeft" : target.closest(".old") !== null;
  buttonsOf(rows[rows.findIndex((row) => row.contains(target)) + step])
    .at(isLeft ? 0 : -1)
    ?.focus();
}

/** Limits a selection to the side on which it begins, so that copied code has one version. */
function selectOneSide({ target, currentTarget }: PointerEvent & { currentTarget: HTMLElement }): void {
  if (target instanceof Element) currentTarget.dataset["side"] = target.closest(".old") === null ? "new" : "old";
}
