import { type JoinedSession, SessionEndedError, type Turn, type TurnEnd, type TurnEvent, type TurnUsage } from "#sdk";
import type { SessionView } from "#sdk/view";

/** Number of decimal places of credits. */
const CREDIT_PLACES = 6;

export function isTurnEnd(event: TurnEvent): event is TurnEnd {
  return event.type === "turn_complete" || event.type === "turn_stopped" || event.type === "turn_error";
}

/** Whether an event ends a turn after which the work continues. Pure. */
export function continues(event: TurnEvent): boolean {
  return event.type === "turn_complete" && event.background !== undefined;
}

/**
 * Yields the events of a turn, and of those that continue it, up to the real end of the work.
 *
 * @param events events of the session from before the start of the turn
 * @param resumptionOf returns the ID of the turn to wait for after a pause; undefined if there is none
 */
export async function* eventsOfWork(
  turn: Turn,
  events: ReturnType<JoinedSession["events"]>,
  resumptionOf: (end: TurnEnd) => string | undefined,
): AsyncGenerator<TurnEvent> {
  yield* turn;
  const end = await turn.ended;
  let resumption = resumptionOf(end);
  if (resumption === undefined && !continues(end)) return void (await events.return?.());
  let isOfWork = false;
  for await (const item of events) {
    if (item.type === "reset") break;
    if (!("seq" in item && "turnId" in item) || item.seq <= end.seq) continue;
    const event = item as TurnEvent;
    if (resumption === undefined ? "withdrawn" in event && event.withdrawn : event.turnId !== resumption) continue;
    if (event.type === "turn_started") isOfWork = resumption !== undefined || event.startedBy === "agent";
    if (isOfWork) yield event;
    if (!isTurnEnd(event)) continue;
    resumption = isOfWork ? resumptionOf(event) : undefined;
    if (resumption === undefined && !continues(event)) return;
  }
  throw new SessionEndedError("The session has ended before its work.");
}

/** Returns the usage of all turns of a view. That of several turns is not divided by model. Pure. */
export function totalUsage({ turns, usage: { cost } }: SessionView): TurnUsage | undefined {
  if (turns.length <= 1) return turns[0]?.usage;
  const all = turns.flatMap(({ end }) => end?.usage ?? []);
  const sum = (name: keyof TurnUsage) => all.reduce((total, usage) => total + Number(usage[name] ?? 0), 0);
  const total: TurnUsage = { inputTokens: sum("inputTokens"), outputTokens: sum("outputTokens"), ...(cost && { cost }) };
  for (const name of ["cachedInputTokens", "cacheWriteTokens"] as const) if (sum(name) > 0) total[name] = sum(name);
  for (const name of ["credits", "unchargedCredits"] as const) {
    if (sum(name) > 0)
      total[name] = sum(name)
        .toFixed(CREDIT_PLACES)
        .replace(/\.?0+$/, "");
  }
  return total;
}
