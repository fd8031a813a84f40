import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { ModelRetry, StateSnapshot, TurnUsage, UsageUpdated } from "../../../generated/gateway/types.ts";
import type { LogBody } from "../../../generated/runtime/handler-types.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { limitTurnText } from "./limit-event.ts";
import { NO_WORK, type OpenWork, trackWork } from "./open-work.ts";
import type { ActiveTurn, OpenRequest } from "./session-state.ts";
import { separate, textParts } from "./turn-text.ts";

/** A turn without an end in the log, with everything that is unfinished in it. */
export interface OpenTurn {
  readonly turnId: string;
  readonly work: OpenWork;
  /** Open questions and permission requests, oldest first. */
  readonly requests: readonly OpenRequest[];
  /** Has its price, which is charged however the turn ends. Absent if none was reported. */
  readonly usage?: TurnUsage;
}

/** An open turn whose events were all read. */
export interface ReadTurn extends OpenTurn {
  /** Text of the agent in the turn. */
  readonly text: string;
}

/** Returns the usage that the agent has reported in an event, without the credits that the gateway has added. */
export function usageIn(usage: TurnUsage): TurnUsage {
  const { inputTokens, outputTokens, cachedInputTokens, cacheWriteTokens, models, cost, meteredByProxy } = usage;
  return { inputTokens, outputTokens, ...omitUndefined({ cachedInputTokens, cacheWriteTokens, models, cost, meteredByProxy }) };
}

/** Returns the `usage` of an open turn. */
export function chargedUsageIn(event: LogBody<UsageUpdated>): TurnUsage {
  const { creditsSpent: credits, unchargedCredits } = event;
  return { ...usageIn(event), ...omitUndefined({ credits, unchargedCredits }) };
}

/** Returns the turn that is open after an event, given the one that was open before; null if none is. */
export function trackTurn(turn: ReadTurn | null, event: DurableEventBody): ReadTurn | null {
  if (event.type === "turn_started") return { turnId: event.turnId, text: "", work: NO_WORK, requests: [] };
  if (turn === null) return null;
  switch (event.type) {
    case "turn_complete":
    case "turn_stopped":
    case "turn_error":
      return null;
    case "text_delta":
      return { ...turn, text: turn.text + event.text };
    case "usage.updated":
      return { ...turn, usage: chargedUsageIn(event) };
    case "question_requested":
    case "permission_requested":
      return { ...turn, requests: [...turn.requests, event] };
    case "question_answered":
    case "approval_resolved":
      return { ...turn, requests: turn.requests.filter(({ requestId }) => requestId !== event.requestId) };
    default: {
      const work = trackWork(turn.work, event);
      return work === turn.work ? turn : { ...turn, work };
    }
  }
}

/** Returns the wait that an event `agent.retrying` reports, without the other fields of the event. */
export function retryIn({ reason, retryAt, message }: ModelRetry): ModelRetry {
  return { reason, retryAt, ...omitUndefined({ message }) };
}

/** Returns the running turn as a snapshot shows it. Pure. */
export function turnSnapshot(active: ActiveTurn, now: number): StateSnapshot["activeTurn"] {
  const { turn, startedAt, text, retry } = active;
  const optional = { separatedText: separate(textParts(active)), retry: retry !== undefined && retry.retryAt > now ? retry : undefined };
  return { turnId: turn.turnId, startedAt, text: limitTurnText(text), ...omitUndefined(optional) };
}
