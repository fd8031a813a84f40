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
 * Yields the events of a turn, and of those in which the agent continues by itself, up to the real end of the work.
 *
 * @param events events of the session from before the start of the turn
 */
export async function* eventsOfWork(turn: Turn, events: ReturnType<JoinedSession["events"]>): AsyncGenerator<TurnEvent> {
  yield* turn;
  const end = await turn.ended;
  if (!continues(end)) return void (await events.return?.());
  let isOfAgent = false;
  for await (const item of events) {
    if (item.type === "reset") break;
    if (!("seq" in item && "turnId" in item) || item.seq <= end.seq || ("withdrawn" in item && item.withdrawn)) continue;
    const event = item as TurnEvent;
    if (event.type === "turn_started") isOfAgent = event.startedBy === "agent";
    if (isOfAgent) yield event;
    if (isTurnEnd(event) && !continues(event)) return;
  }
  throw new SessionEndedError("The session has ended before its background work.");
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
