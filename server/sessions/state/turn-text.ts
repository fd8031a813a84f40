import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { paragraphBreak } from "../../../generated/runtime/paragraph-break.ts";
import { limitTurnText } from "./limit-event.ts";

/** Types of the events after which the text of an agent starts a new paragraph. */
export const SEPARATORS: readonly DurableEvent["type"][] = ["tool_call_start", "tool_call", "permission_requested", "question_requested"];
/** `SEPARATORS` as the items of a list in SQL. */
export const SEPARATORS_SQL = SEPARATORS.map((type) => `'${type}'`).join(", ");

/** The text of an agent in a running turn. */
export interface TurnText {
  readonly text: string;
  /** Positions of the separators in `text`, ascending, in UTF-16 units. */
  readonly breaks?: readonly number[];
}

/** Returns the text after an event; the same object if the event does not change it. Pure. */
export function trackText(before: TurnText, event: { readonly type: DurableEvent["type"]; readonly text?: string | null }): TurnText {
  const { text, breaks = [] } = before;
  if (event.type === "text_delta") return { text: text + (event.text ?? ""), breaks };
  return SEPARATORS.includes(event.type) && text.length > (breaks.at(-1) ?? 0) ? { text, breaks: [...breaks, text.length] } : before;
}

/** Returns the texts between the separators, without empty ones. Pure. */
export function partsOf({ text, breaks = [] }: TurnText): string[] {
  return [0, ...breaks].map((start, index) => text.slice(start, breaks[index])).filter((part) => part !== "");
}

/** Joins texts with an empty line between them, truncated like `finalText`; undefined if they need no further line break. Pure. */
export function separate(parts: readonly string[]): string | undefined {
  const gaps = parts.map((part, index) => paragraphBreak(parts[index - 1] ?? "", part));
  return gaps.some((gap) => gap !== "") ? limitTurnText(parts.map((part, index) => gaps[index] + part).join("")) : undefined;
}
