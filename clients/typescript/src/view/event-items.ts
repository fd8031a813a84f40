import type { DurableEvent, PermissionRequested, ToolContent } from "../generated/types.ts";
import { omitUndefined } from "./omit-undefined.ts";
import type {
  NoteItem,
  RequestItem,
  TerminalItem,
  TerminalView,
  TextItem,
  ThoughtItem,
  ToolItem,
  TurnItem,
  TurnView,
} from "./session-view.ts";
import { joinOutput } from "./terminal-output.ts";

const NO_TERMINALS: readonly TerminalView[] = [];
const NO_OUTPUT = { text: "" };

/**
 * Returns what an event adds to the items of its turn. An item with a known key is a change to the earlier one, see `mergeItems`.
 * Fields that the event does not change are absent. Pure.
 */
export function itemsOf(event: DurableEvent): readonly TurnItem[] {
  switch (event.type) {
    case "text_delta":
      return [text(event)];
    case "thinking.start":
      return [{ ...thought(event.seq, ""), startedAt: event.ts }];
    case "thinking.progress":
      return [thought(event.seq, event.text)];
    case "thinking.complete":
      return [{ ...thought(event.seq, event.text), endedAt: event.ts }];
    case "subagent.text":
      return [{ type: "subagent", key: `subagent ${event.seq}`, parentId: event.parentToolCallId, kind: event.kind, text: event.text }];
    case "tool_call_start": {
      const { toolCallId, toolName, title = toolName, kind, parentToolCallId, ts } = event;
      return [tool(toolCallId, { name: toolName, title, kind, parentId: parentToolCallId, startedAt: ts })];
    }
    case "tool_call_delta":
      return [tool(event.toolCallId, { inputText: event.delta })];
    case "tool_call": {
      const { toolCallId, toolName, input, locations } = event;
      return [tool(toolCallId, { name: toolName, status: "in_progress", input, locations })];
    }
    case "tool_call_update": {
      const { toolCallId, title, kind, status, input, locations, content, output, allowedByRule } = event;
      return [tool(toolCallId, { title, kind, status, input, locations, content, output, allowedByRule })];
    }
    case "tool_result": {
      const { toolCallId, output, content, durationMs, inBackground, ts } = event;
      return [tool(toolCallId, { status: "completed", output, content, durationMs, inBackground, endedAt: ts })];
    }
    case "tool_error": {
      const { toolCallId, message, interrupted, ts } = event;
      return [tool(toolCallId, { status: interrupted ? "interrupted" : "failed", error: message, endedAt: ts })];
    }
    case "terminal.stream":
      return [terminal({ id: event.terminalId, ...joinOutput(NO_OUTPUT, { text: event.data }), hasEnded: false })];
    case "terminal.complete": {
      const { terminalId, exitCode, signal } = event;
      return [terminal(omitUndefined({ id: terminalId, text: "", hasEnded: true, exitCode, signal }))];
    }
    case "permission_requested":
      return [...askedTool(event), { ...request(event.requestId), request: event }];
    case "question_requested":
      return [{ ...request(event.requestId), request: event }];
    case "approval_resolved":
    case "question_answered":
      return [{ ...request(event.requestId), answer: event }];
    case "steered":
    case "agent.notice":
    case "mcp_server.failed":
    case "files_skipped":
    case "sandbox.provisioning":
    case "sandbox.init":
    case "sandbox.removed":
    case "sandbox.limit_exceeded":
      return [{ type: "note", key: `note ${event.seq}`, event } satisfies NoteItem];
    case "context.restored":
      // The view has the start of the conversation already.
      return event.isIntended ? [] : [{ type: "note", key: `note ${event.seq}`, event }];
    default:
      return [];
  }
}

function text({ seq, text, messageId, media }: Extract<DurableEvent, { type: "text_delta" }>): TextItem {
  return omitUndefined({ type: "text", key: `text ${seq}`, text, messageId, media });
}

function thought(seq: number, text: string): ThoughtItem {
  return { type: "thought", key: `thought ${seq}`, text };
}

function request(id: string): RequestItem {
  return { type: "request", key: `request ${id}`, id };
}

function terminal(view: TerminalView): TerminalItem {
  return { type: "terminal", key: `terminal ${view.id}`, terminal: view };
}

type ToolFields = { readonly [Name in keyof Omit<ToolItem, "type" | "key" | "id" | "terminals">]?: ToolItem[Name] | undefined };

function tool(id: string, fields: ToolFields): ToolItem {
  return omitUndefined({
    type: "tool",
    key: `tool ${id}`,
    id,
    terminals: terminalsIn(fields.content),
    ...fields,
    status: fields.status ?? "pending",
  });
}

/** A permission request shows the latest state of its tool call, which no other event repeats. */
function askedTool({ toolCallId, title, toolName, kind, input, locations, content }: PermissionRequested): ToolItem[] {
  return toolCallId === undefined ? [] : [tool(toolCallId, { name: toolName, title, kind, input, locations, content })];
}

/** Returns the terminals that a tool call refers to, without their output. */
function terminalsIn(content: readonly ToolContent[] = []): readonly TerminalView[] {
  const found = content.flatMap((block) => (block.type === "terminal" ? [{ id: block.terminalId, text: "", hasEnded: false }] : []));
  return found.length === 0 ? NO_TERMINALS : found;
}

/** Fields that an event, or a later part of the same turn, adds to a turn. Absent fields do not change. */
export type TurnChange = Partial<Omit<TurnView, "id">>;

/** Returns what an event adds to its turn; null if nothing. Pure. */
export function turnChangeOf(event: DurableEvent): TurnChange | null {
  switch (event.type) {
    case "turn_started":
      return { start: event, startedAt: event.ts };
    case "turn_complete": {
      const { finalText: _, ...end } = event;
      return { end, usage: end.usage };
    }
    case "turn_stopped": {
      const { partialText: _, ...end } = event;
      return { end, usage: end.usage };
    }
    case "turn_error":
      return { end: event };
    case "agent.starting":
      return { starting: event };
    case "agent.retrying":
      return { retry: event };
    case "usage.updated": {
      const { type: _type, sessionId: _sessionId, seq: _seq, ts: _ts, turnId: _turnId, context: _context, ...usage } = event;
      return { usage };
    }
    case "file_changed":
      return { files: [{ path: event.path, first: event, last: event }] };
    default: {
      const items = itemsOf(event);
      return items.length === 0 ? null : { items };
    }
  }
}
