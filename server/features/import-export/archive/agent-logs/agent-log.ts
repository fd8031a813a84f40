import { COMPACTION_CALL } from "../../../../agents/acp/updates/compactions.ts";
import { type Fields, fieldsOf } from "../../../../core/util/objects.ts";
import { joinedText, type Message, mergedByTime, type OmitParts, type ToolPart } from "../conversations/conversation.ts";
import type { Checkout, LogProduct } from "../session-source.ts";

export const UNUSED_SUBAGENTS = "sub-agents that belong to no imported turn";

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
  /** The agent's working folder; empty if it is unknown. */
  readonly folder: string;
  /** The log whose lines, up to an ordinal, precede those of this one. */
  readonly base?: { readonly id: string; readonly end: number };
}

/** Returns the call that shows a compaction. The summary is empty if the log has it only encrypted. */
export function compaction(summary: string): ToolPart {
  return { type: "tool", ...COMPACTION_CALL, input: null, result: { text: summary } };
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

/**
 * Returns the messages of a session with the work of its sub-agents, each in the call that has started it. That call is found by the
 * sub-agent's ID, or else by its prompt. A sub-agent that has used tools without such a call, as that of a skill does, gets a new one.
 */
export function withSubagents(session: AgentLog, subagents: readonly AgentLog[], omit: OmitParts): Message[] {
  const byId = new Map<string, ToolPart>();
  const byPrompt = new Map<unknown, ToolPart[]>();
  const register = ({ delegations, messages }: AgentLog) => {
    for (const [id, call] of delegations) byId.set(id, call);
    for (const [prompt, calls] of Map.groupBy(callsOf(messages), delegatedPrompt)) byPrompt.set(prompt, calls.reverse());
  };
  const unclaimed: Message[] = [];
  register(session);
  for (const subagent of subagents.toSorted((a, b) => timeOrZero(a.messages[0]) - timeOrZero(b.messages[0]))) {
    const { id, messages } = subagent;
    const prompt = joinedText(messages.find(({ side }) => side === "user")?.parts ?? []);
    const steps = messages.flatMap(({ side, parts }) => (side === "agent" ? parts : []));
    const call = byId.get(id) ?? byPrompt.get(prompt)?.pop();
    if (call !== undefined && call.steps === undefined) call.steps = steps;
    else if (steps.some(({ type }) => type === "tool")) {
      const added: ToolPart = { type: "tool", name: "Agent", kind: "think", input: { prompt }, steps, result: { text: "" } };
      unclaimed.push({ side: "agent", parts: [added], time: messages[0]?.time ?? null });
    } else omit(UNUSED_SUBAGENTS);
    // Only later sub-agents can belong to its calls, so no cycle forms.
    register(subagent);
  }
  return mergedByTime(session.messages, unclaimed);
}

function delegatedPrompt({ input }: ToolPart): unknown {
  return fieldsOf(input)["prompt"] ?? fieldsOf(input)["message"];
}

function timeOrZero(message: Message | undefined): number {
  return message?.time ?? 0;
}
