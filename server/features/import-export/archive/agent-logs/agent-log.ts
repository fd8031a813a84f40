import type { Message, ToolPart } from "../conversations/conversation.ts";
import type { Checkout, LogProduct } from "../session-source.ts";

/** A line of a log, or an object in it. */
export type Fields = Readonly<Record<string, unknown>>;

/** The conversation in the log of a coding agent or of one of its sub-agents. */
export interface AgentLog {
  readonly id: string;
  readonly title: string;
  readonly checkout: Checkout;
  readonly messages: Message[];
  /** Calls that have started a sub-agent, by the sub-agent's ID. */
  readonly delegations: ReadonlyMap<string, ToolPart>;
  /** Sub-agents whose lines are in the same file. */
  readonly sidechains: readonly AgentLog[];
}

/** Collects the lines of one log. */
export interface LogReader {
  add(line: Fields): void;
  finish(): AgentLog;
}

/** Identity of a log, from its first lines. */
export interface LogHeader {
  readonly product: LogProduct;
  readonly id: string;
  /** ID of the log that has started this sub-agent; empty if it is unknown, and null for a session. */
  readonly parentId: string | null;
  /** The log whose lines, up to an ordinal, precede those of this one. */
  readonly base?: { readonly id: string; readonly end: number };
}

export const COMPACTION = "compact";

/** Returns the call that shows a compaction. The summary is empty if the log has it only encrypted. */
export function compaction(summary: string): ToolPart {
  return { type: "tool", name: COMPACTION, title: "Compact the conversation", kind: "think", input: null, result: { text: summary } };
}

/** Returns a path relative to the agent's folder, as events have it. Paths outside of it stay absolute. */
export function relativePath(path: string, folder: string): string {
  const separator = path[folder.length];
  if (folder === "" || !path.startsWith(folder) || (separator !== "/" && separator !== "\\")) return path;
  return path.slice(folder.length + 1).replaceAll(separator, "/") || ".";
}

/** Returns the name of the tag with which a text starts; an empty text if there is none. */
export function leadingTag(text: string): string {
  return /^\s*<\/?([\w-]{1,40})[ >]/.exec(text)?.[1] ?? "";
}

/** Returns the content of the first element with a name; an empty text if there is none. */
export function tagContent(text: string, name: string): string {
  const [start, end] = [text.indexOf(`<${name}>`), text.lastIndexOf(`</${name}>`)];
  return start < 0 || end < start ? "" : text.slice(start + name.length + 2, end).trim();
}

/** Returns the tool calls of messages, without those of sub-agents. */
export function callsOf(messages: readonly Message[]): ToolPart[] {
  return messages.flatMap(({ parts }) => parts.filter((part) => part.type === "tool"));
}
