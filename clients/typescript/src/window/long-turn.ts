import type { TurnStarted } from "../generated/types.ts";
import { keepLatest } from "../view/advance.ts";
import type { SessionView, TurnItem } from "../view/session-view.ts";

/*
 * A long turn is loaded from its end, and loses its first items while a window stays open. People still see its prompt and what it asks.
 */

/** Number of items of the running turn from which on the first ones are dropped, and number that stay. */
export const MAX_ITEMS = 1500;
export const KEPT_ITEMS = 800;

/** Returns a view that begins within a turn with the start of that turn. Pure. */
export function withStart(view: SessionView, start: TurnStarted | undefined): SessionView {
  const [first] = view.turns;
  if (start === undefined || first?.id !== start.turnId) return view;
  const turn = { ...first, start, startedAt: start.ts };
  return { ...view, turns: view.turns.with(0, turn), activeTurn: view.activeTurn === first ? turn : view.activeTurn };
}

/**
 * Returns the view without the first items of a long running turn and without the turns before it, so that the view of an endless turn
 * does not grow. Items that may still change stay. Pure.
 */
export function withoutFirstItems(view: SessionView): SessionView {
  const { activeTurn } = view;
  if (activeTurn === null || activeTurn.items.length <= MAX_ITEMS) return view;
  const end = activeTurn.items.length - KEPT_ITEMS;
  const items = activeTurn.items.filter((item, index) => index >= end || isOpen(item));
  const turn = { ...activeTurn, items };
  return { ...keepLatest(view, 1), turns: [turn], activeTurn: turn };
}

/** Returns the view without its first turn, which `prepend` puts back. If that turn is running, its open requests stay. Pure. */
export function withoutFirstTurn(view: SessionView): SessionView {
  const turns = view.turns.slice(1);
  const firstSeq = turns[0]?.start?.seq ?? view.lastSeq + 1;
  if (turns.length > 0 || view.activeTurn === null) return { ...view, turns, firstSeq };
  const { id, items } = view.activeTurn;
  const turn = { id, items: items.filter((item) => item.type === "request" && isOpen(item)), files: [] };
  return { ...view, turns: [turn], activeTurn: turn, firstSeq };
}

function isOpen(item: TurnItem): boolean {
  switch (item.type) {
    case "tool":
    case "thought":
      return item.endedAt === undefined;
    case "terminal":
      return !item.terminal.hasEnded;
    case "request":
      return item.answer === undefined;
    default:
      return false;
  }
}
