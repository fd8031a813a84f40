import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { paragraphBreak } from "../../../generated/runtime/paragraph-break.ts";
import { limitTurnText } from "./limit-event.ts";

/** Types of the events after which the text of an agent starts a new paragraph, unless they are about a call of a sub-agent. */
export const SEPARATORS: readonly DurableEvent["type"][] = ["tool_call_start", "tool_call", "permission_requested", "question_requested"];
/** `SEPARATORS` as the items of a list in SQL. */
export const SEPARATORS_SQL = SEPARATORS.map((type) => `'${type}'`).join(", ");

/** Columns of a `TextEvent`, for the events of `SEPARATORS` and for `text_delta`. */
export const TEXT_COLUMNS = `type, CASE type WHEN 'text_delta' THEN json ->> '$.text' END AS text,
  CASE WHEN type IN ('tool_call_start', 'tool_call') THEN json ->> '$.toolCallId' END AS toolCallId,
  CASE type WHEN 'tool_call_start' THEN json ->> '$.parentToolCallId' END AS parentToolCallId`;

/** The fields of an event that concern the text of its turn. */
export interface TextEvent {
  readonly type: DurableEvent["type"];
  readonly text?: string | null;
  readonly toolCallId?: string | null;
  readonly parentToolCallId?: string | null;
}

/** The text of an agent in a running turn. */
export interface TurnText {
  readonly text: string;
  /** Positions of the separators in `text`, ascending, in UTF-16 units. */
  readonly breaks?: readonly number[];
  /** IDs of the calls of sub-agents whose `tool_call` is still to come. */
  readonly subagentCalls?: readonly string[];
}

/** Returns the text after an event; the same object if the event does not change it. Pure. */
export function trackText(before: TurnText, event: TextEvent): TurnText {
  const { text, breaks = [], subagentCalls = [] } = before;
  if (event.type === "text_delta") return { text: text + (event.text ?? ""), breaks, subagentCalls };
  if (!SEPARATORS.includes(event.type)) return before;
  // A sub-agent may make a call while the agent is in the middle of a sentence.
  const callId = event.toolCallId ?? "";
  if (typeof event.parentToolCallId === "string") return { text, breaks, subagentCalls: [...subagentCalls, callId] };
  if (event.type === "tool_call" && subagentCalls.includes(callId))
    return { text, breaks, subagentCalls: subagentCalls.filter((id) => id !== callId) };
  return text.length > (breaks.at(-1) ?? 0) ? { text, breaks: [...breaks, text.length], subagentCalls } : before;
}

/** Returns the texts between the separators, without empty ones. Pure. */
export function textParts({ text, breaks = [] }: TurnText): string[] {
  return [0, ...breaks].map((start, index) => text.slice(start, breaks[index])).filter((part) => part !== "");
}

/** Joins texts with an empty line between them, truncated like `finalText`; undefined if they need no further line break. Pure. */
export function separate(parts: readonly string[]): string | undefined {
  const gaps = parts.map((part, index) => paragraphBreak(parts[index - 1] ?? "", part));
  return gaps.some((gap) => gap !== "") ? limitTurnText(parts.map((part, index) => gaps[index] + part).join("")) : undefined;
}
