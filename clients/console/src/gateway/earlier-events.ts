import type { PendingRequest, TurnStarted } from "#sdk";
import type { SessionView, TurnItem, TurnView } from "#sdk/view";

/*
 * A long turn is loaded from its end, and loses its first items while the page stays open. People still see its prompt and what it asks.
 */

/** The events before a view that begins within a turn, as far as people have to know of them. */
export interface EarlierEvents {
  /** Start of the turn; null if it is not known. */
  readonly start: TurnStarted | null;
  /** Requests that were open. */
  readonly requests: readonly PendingRequest[];
}

/** Number of items of the running turn from which on the first ones are dropped, and number that stay. */
export const MAX_ITEMS = 1500;
export const KEPT_ITEMS = 800;

/** Turns with their start, by the turn without it. So they keep their identity, too. */
const STARTED = new WeakMap<TurnView, TurnView>();

/** Returns a view as people see it, with the prompt and the open requests of its first turn. Pure. */
export function withEarlier(view: SessionView, { start, requests }: EarlierEvents): SessionView {
  const [first] = view.turns;
  if (first === undefined || first.start !== undefined || start?.turnId !== first.id) return view;
  const turn = STARTED.get(first) ?? { ...first, start, startedAt: start.ts };
  STARTED.set(first, turn);
  const turns = view.turns.with(0, turn);
  if (view.activeTurn !== first) return { ...view, turns };
  const known = new Set(first.items.flatMap((item) => (item.type === "request" ? [item.id] : [])));
  const open = requests.filter(({ requestId, turnId }) => turnId === first.id && !known.has(requestId));
  return { ...view, turns, activeTurn: turn, requests: open.length === 0 ? view.requests : [...open, ...view.requests] };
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
  return { ...view, turns: [turn], activeTurn: turn };
}

/** Returns the view without its first turn, which `prepend` puts back as a whole. Pure. */
export function withoutFirstTurn(view: SessionView): SessionView {
  const turns = view.turns.slice(1);
  const firstSeq = turns[0]?.start?.seq ?? view.lastSeq + 1;
  return turns.length > 0 ? { ...view, turns, firstSeq } : { ...view, turns, firstSeq, activeTurn: null, requests: [] };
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
