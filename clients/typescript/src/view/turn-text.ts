import { paragraphBreak } from "../generated/paragraph-break.ts";
import type { TurnItem, TurnView } from "./session-view.ts";

/** Returns what the agent has written in a turn. Unlike in `finalText`, an empty line separates the texts around a tool call or request. */
export function textOf({ items }: Pick<TurnView, "items">): string {
  const parts: string[] = [];
  let isApart = false;
  for (const item of items) {
    isApart ||= separatesText(item);
    if (item.type !== "text" || item.text === "") continue;
    if (isApart) parts.push(paragraphBreak(parts.at(-1) ?? "", item.text));
    parts.push(item.text);
    isApart = false;
  }
  return parts.join("");
}

/** Whether the text after an item starts a new paragraph. A sub-agent may make a call while the agent is in the middle of a sentence. */
export function separatesText(item: TurnItem | undefined): boolean {
  return (item?.type === "tool" && item.parentId === undefined) || item?.type === "request";
}
