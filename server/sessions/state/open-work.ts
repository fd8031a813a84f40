import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { limitEvent } from "./limit-event.ts";

/** Unfinished steps of the agent in a turn. Does not include requests to users, which end with an answer. */
export interface OpenWork {
  /** IDs of tool calls, in the order of their start. */
  readonly toolCalls: readonly string[];
  /** IDs of terminals with output, in the order of their first output. */
  readonly terminals: readonly string[];
  /** Text of the current thought; null if the agent is not thinking. */
  readonly thought: string | null;
}

export const NO_WORK: OpenWork = { toolCalls: [], terminals: [], thought: null };

/** Text of a thought that was interrupted before any of it was recorded. */
const UNRECORDED_THOUGHT = "…";
/** Maximum length kept of a thought, in UTF-16 units. More does not fit into one event. */
const THOUGHT_UNITS = LIMITS.eventBytes;

/** Returns the open work after an event of the same turn; `work` itself if the event changes nothing. */
export function trackWork(work: OpenWork, event: DurableEventBody): OpenWork {
  switch (event.type) {
    case "tool_call_start":
    case "tool_call":
      return { ...work, toolCalls: including(work.toolCalls, event.toolCallId) };
    case "tool_result":
    case "tool_error":
      return { ...work, toolCalls: without(work.toolCalls, event.toolCallId) };
    case "terminal.stream":
      return work.terminals.includes(event.terminalId) ? work : { ...work, terminals: [...work.terminals, event.terminalId] };
    case "terminal.complete":
      return { ...work, terminals: without(work.terminals, event.terminalId) };
    case "thinking.start":
      return { ...work, thought: "" };
    case "thinking.progress":
      return { ...work, thought: (work.thought ?? "").length < THOUGHT_UNITS ? (work.thought ?? "") + event.text : work.thought };
    case "thinking.complete":
      return { ...work, thought: null };
    default:
      return work;
  }
}

/**
 * Returns the events that end open work.
 *
 * @param reason error message for unfinished tool calls
 */
export function endingEvents(turnId: string, { toolCalls, terminals, thought }: OpenWork, reason: string): DurableEventBody[] {
  return [
    ...(thought === null ? [] : [limitEvent({ type: "thinking.complete" as const, turnId, text: thought || UNRECORDED_THOUGHT })]),
    ...terminals.map((terminalId) => ({ type: "terminal.complete" as const, turnId, terminalId })),
    ...toolCalls.map((toolCallId) => ({ type: "tool_error" as const, turnId, toolCallId, message: reason, interrupted: true })),
  ];
}

function including(ids: readonly string[], id: string): readonly string[] {
  return ids.includes(id) ? ids : [...ids, id];
}

function without(ids: readonly string[], id: string): readonly string[] {
  return ids.includes(id) ? ids.filter((other) => other !== id) : ids;
}
