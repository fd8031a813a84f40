import type { TurnView, WorkspaceEvent } from "#sdk/view";

type TurnLimits = Pick<TurnView, "start" | "end"> | undefined;

/** An event that gets a line in the conversation. */
export type ShownEvent = Exclude<WorkspaceEvent, { type: "process.output" | "process.exited" }>;

/**
 * Returns the events that are shown between two turns. One that happened during a turn follows it, except for the start of a process,
 * for which the turn has waited. A pull request gets a line when its state changes. Pure.
 */
export function eventsBetween(events: readonly WorkspaceEvent[], previous: TurnLimits, next: TurnLimits): ShownEvent[] {
  const startOf = (turn: TurnLimits, absent: number) => (turn === undefined ? absent : (turn.start?.seq ?? 0));
  const endOf = (turn: TurnLimits, absent: number) => (turn === undefined ? absent : (turn.end?.seq ?? Number.POSITIVE_INFINITY));
  let known = "";
  return events.filter((event): event is ShownEvent => {
    if (event.type === "process.output" || event.type === "process.exited") return false;
    if (event.type === "pull_request.updated") {
      const state = `${event.pullRequest.number} ${event.pullRequest.state}`;
      if (state === known) return false;
      known = state;
    }
    const limitOf = event.type === "process.started" ? endOf : startOf;
    return event.seq > limitOf(previous, 0) && event.seq < limitOf(next, Number.POSITIVE_INFINITY);
  });
}
