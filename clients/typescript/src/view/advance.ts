import type { DurableEvent } from "../generated/types.ts";
import { isDurable } from "../shared/session-cursor.ts";
import { EMPTY_VIEW, type SessionView, type ViewEvent } from "./session-view.ts";
import { ViewDraft } from "./view-draft.ts";

/**
 * Returns the view after further events, in the order of the log. Pure: the given view does not change, and parts without changes keep
 * their identity. Events that the view already has, and events of later versions, are skipped, and so are turns that
 * were withdrawn before they ran.
 *
 * A `reset` or a `state_snapshot` that the view does not reach starts it again.
 */
export function advance(view: SessionView, events: Iterable<ViewEvent>): SessionView {
  const draft = new ViewDraft(view);
  for (const event of events) {
    if (event.type === "state_snapshot") draft.join(event);
    else if (event.type === "reset") draft.restart(event.snapshot);
    else if (event.type === "queue") draft.setQueue(event.turns);
    else if (event.type === "turn_queued") draft.addQueued(event);
    else if (isDurable(event)) draft.add(event);
  }
  return draft.finish();
}

/**
 * Returns the view with earlier events in front, for example a page read with `get_events`. Pure. Turns that were complete in the view
 * keep their identity.
 *
 * @param events consecutive events up to the one before `view.firstSeq`. Later ones are skipped.
 * @throws RangeError if there are events between them and the view
 */
export function prepend(view: SessionView, events: readonly DurableEvent[]): SessionView {
  const earlier = events.filter(({ seq }) => seq < view.firstSeq);
  const last = earlier.at(-1);
  if (last === undefined) return view;
  if (last.seq !== view.firstSeq - 1) {
    throw new RangeError(`The events from ${last.seq + 1} to ${view.firstSeq - 1} are missing. Read them, too.`);
  }
  const draft = new ViewDraft(advance(EMPTY_VIEW, earlier));
  draft.append(view);
  return draft.finish();
}

/**
 * Returns the view without its first turns, so that the view of an endless session does not grow. Changed files stay. Pure. `prepend`
 * puts the events of the turns back.
 *
 * @param count number of events that the view keeps at least
 */
export function keepLatest(view: SessionView, count: number): SessionView {
  const first = view.turns.findLastIndex(({ start }) => start !== undefined && view.lastSeq - start.seq >= count - 1);
  const firstSeq = view.turns[first]?.start?.seq;
  if (firstSeq === undefined || first === 0) return view;
  return { ...view, turns: view.turns.slice(first), workspaceEvents: view.workspaceEvents.filter(({ seq }) => seq >= firstSeq), firstSeq };
}
