import { v5 as uuidv5 } from "uuid";
import type { DurableEvent, Steered } from "../../../generated/gateway/types.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";

/* Guidance that the agent has not taken when its turn ends. */

/** Maximum length of a prompt that joins several pieces of guidance, in UTF-16 units. */
const MAX_JOINED_UNITS = 50_000;
const TOOL_ENDS: readonly DurableEvent["type"][] = ["tool_result", "tool_error"];
const MODEL_OUTPUT: readonly DurableEvent["type"][] = ["text_delta", "thinking.start", "tool_call_start", "tool_call"];
/** Types of the events that `trackGuidance` reads. */
export const GUIDANCE_EVENTS: readonly DurableEvent["type"][] = ["steered", "session_state", ...TOOL_ENDS, ...MODEL_OUTPUT];

type Piece = Pick<Steered, "content" | "userId">;

/** The guidance of a turn. Agents take it in order, so each number counts pieces from the first one. */
export interface TurnGuidance {
  readonly pieces: readonly Piece[];
  /** Pieces that are part of the prompt. */
  readonly inPrompt: number;
  /** Pieces after which a tool call has ended. */
  readonly beforeStep: number;
  /** Pieces that the model has read. Estimated from the log until the agent's driver reports the number, which a killed one cannot. */
  readonly taken: number;
}

/** The fields of an event that concern guidance. */
export type GuidanceEvent =
  Pick<Steered, "type" | keyof Piece> | { readonly type: Exclude<DurableEvent["type"], "steered">; readonly previous?: unknown };

export const NO_GUIDANCE: TurnGuidance = { pieces: [], inPrompt: 0, beforeStep: 0, taken: 0 };

/** Returns the guidance after an event; the same object if the event does not change it. Pure. */
export function trackGuidance(before: TurnGuidance, event: GuidanceEvent): TurnGuidance {
  if (event.type === "steered") return { ...before, pieces: [...before.pieces, { content: event.content, userId: event.userId }] };
  const { type, previous } = event;
  const all = before.pieces.length;
  if (before.taken === all) return before;
  if (type === "session_state" && previous === "ready") return { ...before, inPrompt: all, beforeStep: all, taken: all };
  if (TOOL_ENDS.includes(type)) return { ...before, beforeStep: all };
  return MODEL_OUTPUT.includes(type) ? { ...before, taken: before.beforeStep } : before;
}

/** Replaces the estimate with the agent's report. Pure. @param count see `TakenGuidance` */
export function confirmGuidance(guidance: TurnGuidance, count: number | null): TurnGuidance {
  return { ...guidance, taken: count === null ? 0 : guidance.inPrompt + count };
}

/** Returns the field with which the last event of a turn reports untaken guidance. Pure. */
export function untakenField({ pieces, taken }: TurnGuidance = NO_GUIDANCE): { untakenGuidance?: number } {
  return taken < pieces.length ? { untakenGuidance: pieces.length - taken } : {};
}

/** Returns the untaken guidance of a turn as turns for the front of a queue. Each has one author, whose access and credits it needs. Pure. */
export function guidanceTurns(turnId: string, { pieces, taken }: TurnGuidance, queue: readonly AcceptedTurn[]): AcceptedTurn[] {
  const prompts: Piece[] = [];
  for (const { content, userId } of pieces.slice(taken)) {
    const last = prompts.at(-1);
    const isJoined = last?.userId === userId && last.content.length + content.length < MAX_JOINED_UNITS;
    if (isJoined) prompts.splice(-1, 1, { content: `${last.content}\n\n${content}`, userId });
    else prompts.push({ content, userId });
  }
  const first = (queue.find(({ interrupts }) => !interrupts)?.position ?? 0) - prompts.length;
  return prompts.map(({ content: text, userId }, index) => ({
    turnId: uuidv5(`guidance:${turnId}/${index}`, uuidv5.URL),
    text,
    userId,
    position: first + index,
  }));
}
