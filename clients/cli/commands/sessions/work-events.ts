import { type JoinedSession, SessionEndedError, type Turn, type TurnEnd, type TurnEvent, type TurnUsage } from "#sdk";
import { isEnd } from "#sdk/gateway/turn";
import type { SessionView } from "#sdk/view";
import { addDecimals } from "#sdk/view/decimals";
import { type Continuation, continuationOf } from "../../../shared/continuation.ts";
import { CommandError } from "../../errors.ts";

/** Returns the continuation to wait for after a turn; null if there is none. Pure. */
export function awaited(end: TurnEnd, waitsForLimit: boolean): Continuation | null {
  const next = continuationOf(end);
  return next?.after === "limit" && !waitsForLimit ? null : next;
}

/**
 * Yields the events of a turn, and of those that continue it, up to the real end of the work.
 *
 * @param events events of the session from before the start of the turn
 * @param waits whether to wait for the reset of a usage limit
 */
export async function* eventsOfWork(turn: Turn, events: ReturnType<JoinedSession["events"]>, waits: boolean): AsyncGenerator<TurnEvent> {
  yield* turn;
  const end = await turn.ended;
  let next = awaited(end, waits);
  if (next === null) return void (await events.return?.());
  let isOfWork = false;
  for await (const item of events) {
    if (item.type === "reset") break;
    if (!("seq" in item && "turnId" in item) || item.seq <= end.seq) continue;
    const event = item as TurnEvent;
    if (next.after === "limit" ? event.turnId !== next.turnId : "withdrawn" in event && event.withdrawn) continue;
    if (event.type === "turn_started") isOfWork = next.after === "limit" || event.startedBy === "agent";
    if (isOfWork) yield event;
    if (!isEnd(event)) continue;
    next = isOfWork ? awaited(event, waits) : afterOtherPrompt(event);
    if (next === null) return;
  }
  throw new SessionEndedError("The session has ended before its work.");
}

/** Returns how background work continues after the turn of another prompt. Pure. @throws CommandError if that has cut the work short */
function afterOtherPrompt(end: TurnEnd): Continuation | null {
  if (end.type !== "turn_stopped" && end.background !== undefined) return { after: "background" };
  if (end.type === "turn_complete") return null;
  const cause = end.type === "turn_error" ? `has failed: ${end.message}` : "was stopped.";
  throw new CommandError(`The work in the background is unfinished, because the turn of another prompt ${cause}`);
}

/** Returns the usage of all turns of a view. That of several turns is not divided by model. Pure. */
export function totalUsage({ turns, usage: { cost } }: SessionView): TurnUsage | undefined {
  if (turns.length <= 1) return turns[0]?.usage;
  const all = turns.flatMap(({ end }) => end?.usage ?? []);
  const sum = (name: keyof TurnUsage) => all.reduce((total, usage) => total + Number(usage[name] ?? 0), 0);
  const total: TurnUsage = { inputTokens: sum("inputTokens"), outputTokens: sum("outputTokens"), ...(cost && { cost }) };
  for (const name of ["cachedInputTokens", "cacheWriteTokens"] as const) if (sum(name) > 0) total[name] = sum(name);
  for (const name of ["credits", "unchargedCredits"] as const) {
    const credits = all.map((usage) => usage[name] ?? "0").reduce(addDecimals, "0");
    if (credits !== "0") total[name] = credits;
  }
  return total;
}
