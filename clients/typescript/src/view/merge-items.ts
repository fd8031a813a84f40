import type { TerminalView, ThoughtItem, ToolItem, ToolStatus, TurnItem } from "./session-view.ts";
import { joinOutput } from "./terminal-output.ts";

/*
 * Merging is associative: it does not matter whether a later item was itself merged before. Therefore events give the same view one
 * by one, in batches, and when earlier ones are put in front.
 */

/** A status never returns to one of a lower rank. */
const RANKS: Readonly<Record<ToolStatus, number>> = { pending: 0, in_progress: 1, completed: 2, failed: 2, interrupted: 2 };

/** Returns an item after a later change to it. A terminal can change the tool call that it belongs to; otherwise the types are equal. */
export function mergeItems(item: TurnItem, change: TurnItem): TurnItem {
  if (change.type === "terminal" && item.type === "tool") {
    return { ...item, terminals: mergeTerminal(item.terminals, change.terminal) };
  }
  switch (item.type) {
    case "text":
    case "subagent":
      return { ...item, text: item.text + (change as typeof item).text };
    case "thought":
      return mergeThoughts(item, change as ThoughtItem);
    case "tool":
      return mergeTools(item, change as ToolItem);
    case "terminal":
      return change.type === "terminal" ? { ...item, terminal: joinTerminals(item.terminal, change.terminal) } : item;
    case "request":
    case "note":
      return { ...item, ...change } as TurnItem;
  }
}

/** Whether a text continues the item before it. */
export function isContinued(item: TurnItem | undefined, change: TurnItem | undefined): boolean {
  if (item?.type === "subagent" && change?.type === "subagent") return item.parentId === change.parentId && item.kind === change.kind;
  if (item?.type !== "text" || change?.type !== "text") return false;
  return item.messageId === change.messageId && item.media === undefined && change.media === undefined;
}

/** Returns a terminal after later output. */
export function joinTerminals(terminal: TerminalView, change: TerminalView): TerminalView {
  return { ...terminal, ...change, ...joinOutput(terminal, change), hasEnded: terminal.hasEnded || change.hasEnded };
}

/** The last event of a thought repeats its whole text. */
function mergeThoughts(item: ThoughtItem, { text, endedAt }: ThoughtItem): ThoughtItem {
  return endedAt === undefined ? { ...item, text: item.text + text } : { ...item, text, endedAt };
}

function mergeTools(item: ToolItem, change: ToolItem): ToolItem {
  const status = RANKS[change.status] >= RANKS[item.status] ? change.status : item.status;
  const terminals = change.terminals.reduce(mergeTerminal, item.terminals);
  const { inputText, ...merged } = { ...item, ...change, status, terminals };
  // The complete input replaces the partial one.
  if (inputText === undefined || "input" in merged) return merged;
  return { ...merged, inputText: (item.inputText ?? "") + (change.inputText ?? "") };
}

function mergeTerminal(terminals: readonly TerminalView[], change: TerminalView): readonly TerminalView[] {
  const index = terminals.findIndex(({ id }) => id === change.id);
  const terminal = terminals[index];
  return terminal === undefined ? [...terminals, change] : terminals.with(index, joinTerminals(terminal, change));
}
