import { useRef, useState } from "preact/hooks";
import { announce } from "../../page/announce.ts";
import { counted } from "../../page/format.ts";
import type { LineAnchor, LineComment } from "../comments/comment-prompt.ts";
import { beginComment, editedComment, moveComment } from "../comments/line-comments.ts";
import { anchorOf, type DiffLine, linesBetween } from "./diff-lines.ts";

interface SelectedDiff {
  readonly sessionId: string;
  readonly path: string;
  readonly lines: readonly DiffLine[];
  readonly isSplit: boolean;
  /** The comments on the file with their lines. */
  readonly commented: ReadonlyMap<LineComment, readonly DiffLine[]>;
}

type RowsEvent<Kind> = Kind & { currentTarget: HTMLElement };

interface LineSelection {
  /** The lines that are being selected. */
  readonly selected: readonly DiffLine[];
  /** Handlers for the element around the rows. */
  readonly handlers: {
    readonly onClick: (event: MouseEvent) => void;
    readonly onKeyDown: (event: RowsEvent<KeyboardEvent>) => void;
    readonly onPointerDown: (event: RowsEvent<PointerEvent>) => void;
  };
}

/** Lets the numbers of a diff choose the lines of a comment: by a click, by dragging, with Shift, or by a second tap. */
export function useLineSelection({ sessionId, path, lines, isSplit, commented }: SelectedDiff): LineSelection {
  const [selection, setSelection] = useState<{ from: DiffLine; selected: readonly DiffLine[] } | null>(null);
  // New lines of the file end a selection.
  const current = selection !== null && lines[selection.from.index] === selection.from ? selection : null;
  const isTouch = useRef(false);
  const lineOf = (element: Element | null | undefined) => lines[Number(element?.closest<HTMLElement>("[data-line]")?.dataset["line"])];
  const numberOf = ({ target }: Event) => lineOf((target as Element).closest("button.gutter"));
  const sideOf = (isOld: boolean): LineAnchor["side"] => (!isSplit ? "both" : isOld ? "old" : "new");
  const select = (from: DiffLine, to: DiffLine) => {
    const selected = linesBetween(lines, sideOf(from.kind === "removed"), from, to);
    setSelection({ from, selected });
    return selected;
  };
  const comment = (selected: readonly DiffLine[]) => {
    setSelection(null);
    const [existing] = [...commented].find(([, own]) => own[0] === selected[0] && own.at(-1) === selected.at(-1)) ?? [];
    if (existing === undefined) beginComment(sessionId, anchorOf(path, selected));
    else editedComment.value = existing.id;
  };
  const onClick = (event: MouseEvent) => {
    const line = numberOf(event);
    if (line === undefined) return;
    const [edited, own = []] = [...commented].find(([{ id }]) => id === editedComment.value) ?? [];
    const from = own.at(line.index < (own[0]?.index ?? 0) ? -1 : 0);
    const isExtended = current === null && (event.shiftKey || (isTouch.current && edited?.text === ""));
    if (edited === undefined || from === undefined || !isExtended) return comment(current?.selected ?? [line]);
    moveComment(sessionId, edited, anchorOf(path, linesBetween(lines, sideOf(edited.side === "old"), from, line)));
  };
  const onPointerDown = (event: RowsEvent<PointerEvent>) => {
    const { currentTarget: rows, target, pointerType, button } = event;
    // A selection of text stays on the side on which it begins, so that copied code has one version.
    rows.dataset["side"] = (target as Element).closest(".old") === null ? "new" : "old";
    isTouch.current = pointerType === "touch";
    setSelection(null);
    const from = numberOf(event);
    if (from === undefined || isTouch.current || button !== 0) return;
    let selected = [from];
    const drag = new AbortController();
    const move = (over: Event) => {
      const to = lineOf((over.target as Element).closest(".diff-row")?.querySelector(`.diff-cell.${sideOf(from.kind === "removed")}`));
      if (to !== undefined) selected = select(from, to);
    };
    const end = ({ type }: Event) => {
      drag.abort();
      // On one line, a click follows.
      if (type === "pointerup" && selected.length > 1) comment(selected);
      else setSelection(null);
    };
    rows.addEventListener("pointerover", move, { signal: drag.signal });
    for (const type of ["pointerup", "pointercancel"]) addEventListener(type, end, { signal: drag.signal });
  };
  const onKeyDown = (event: RowsEvent<KeyboardEvent>) => {
    const { key, shiftKey, altKey, currentTarget, target } = event;
    const line = numberOf(event);
    isTouch.current = false;
    if (line === undefined || altKey || !(key.startsWith("Arrow") || (key === "Escape" && current !== null))) return;
    event.preventDefault();
    setSelection(null);
    if (key === "Escape") return;
    const isSelecting = shiftKey && (key === "ArrowDown" || key === "ArrowUp");
    const next = nextNumber(currentTarget, target as HTMLElement, key, isSelecting);
    next.focus();
    if (isSelecting) announce(`${counted(select(current?.from ?? line, lineOf(next) ?? line).length, "line")} selected`);
  };
  return { selected: current?.selected ?? [], handlers: { onClick, onKeyDown, onPointerDown } };
}

/** Returns the line number that an arrow key leads to: up and down by row, left and right between the sides. */
function nextNumber(diff: HTMLElement, number: HTMLElement, key: string, staysOnSide: boolean): HTMLElement {
  const step = key === "ArrowDown" ? 1 : key === "ArrowUp" ? -1 : 0;
  const isLeft = step === 0 ? key === "ArrowLeft" : number.closest(".old") !== null;
  const selector = `${!staysOnSide ? "" : isLeft ? ".old" : ":not(.old)"} > button.gutter`;
  const rows = [...diff.querySelectorAll(".diff-row")].map((row) => [...row.querySelectorAll<HTMLElement>(`.diff-cell${selector}`)]);
  const numbers = rows.filter(({ length }) => length > 0);
  return numbers[numbers.findIndex((row) => row.includes(number)) + step]?.at(isLeft ? 0 : -1) ?? number;
}
