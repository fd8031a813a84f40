import { v5 as uuidv5 } from "uuid";
import type { DurableEvent, Steered } from "../../../generated/gateway/types.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { insert } from "./queue-steps.ts";
import type { StepBuilder } from "./session-state.ts";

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
  | Pick<Steered, "type" | keyof Piece>
  | { readonly type: Exclude<DurableEvent["type"], "steered">; readonly previous?: unknown };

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

/** Replaces the estimate of the running turn. @param count see `TakenGuidance` */
export function confirmGuidance(builder: StepBuilder, count: number | null): void {
  const guidance = builder.state.active?.guidance;
  if (guidance !== undefined) builder.setActive({ guidance: { ...guidance, taken: count === null ? 0 : guidance.inPrompt + count } });
}

/** Returns the field with which the last event of a turn reports untaken guidance. Pure. */
export function untakenField({ pieces, taken }: TurnGuidance = NO_GUIDANCE): { untakenGuidance?: number } {
  return taken < pieces.length ? { untakenGuidance: pieces.length - taken } : {};
}

/** Puts the untaken guidance of a turn at the front of the queue. Each prompt has one author, whose access and credits it needs. */
export function queueGuidance(builder: StepBuilder, turnId: string, { pieces, taken }: TurnGuidance = NO_GUIDANCE): void {
  const prompts: Piece[] = [];
  for (const { content, userId } of pieces.slice(taken)) {
    const last = prompts.at(-1);
    const isJoined = last?.userId === userId && last.content.length + content.length < MAX_JOINED_UNITS;
    if (isJoined) prompts.splice(-1, 1, { content: `${last.content}\n\n${content}`, userId });
    else prompts.push({ content, userId });
  }
  const first = (builder.state.queue.find(({ interrupts }) => !interrupts)?.position ?? 0) - prompts.length;
  for (const [index, { content: text, userId }] of prompts.entries()) {
    const turn: AcceptedTurn = { turnId: uuidv5(`guidance:${turnId}/${index}`, uuidv5.URL), text, userId, position: first + index };
    builder.set({ queue: insert(builder.state.queue, turn) });
    builder.effect({ kind: "record", turn });
  }
}
