import type { AgentEvent } from "../runtime/agent-runtime.ts";

type ToolEvent = Extract<AgentEvent, { type: "tool_call_start" | "tool_call_delta" | "tool_call" | "tool_result" | "tool_error" }>;

interface ToolCall {
  /** ID in the log, unique within the turn. */
  readonly id: string;
  isCalled: boolean;
  isEnded: boolean;
}

/** Maximum length of an ID that a number is added to. */
const MAX_TOOL_CALL_ID_UNITS = 200;

/** Completes and filters the events of a turn, so that each tool call starts first, and it and each terminal end once. */
export class EventOrder {
  readonly #toolCalls = new Map<string, ToolCall>();
  readonly #completedTerminals = new Set<string>();
  #reused = 0;

  /** Returns the events to write for an event of the agent. */
  order(event: AgentEvent): AgentEvent[] {
    switch (event.type) {
      case "tool_call_start":
        return this.#open(event).events;
      case "tool_call": {
        const { call, events } = this.#open(event);
        if (call.isCalled) return [];
        call.isCalled = true;
        return [...events, { ...event, toolCallId: call.id }];
      }
      case "tool_call_delta":
      case "tool_result":
      case "tool_error": {
        if (this.#toolCalls.get(event.toolCallId)?.isEnded) return [];
        const { call, events } = this.#open(event);
        call.isEnded = event.type !== "tool_call_delta";
        return [...events, { ...event, toolCallId: call.id }];
      }
      case "terminal.stream":
        return this.#completedTerminals.has(event.terminalId) ? [] : [event];
      case "terminal.complete": {
        const isFirst = !this.#completedTerminals.has(event.terminalId);
        this.#completedTerminals.add(event.terminalId);
        return isFirst ? [event] : [];
      }
      default:
        return [event];
    }
  }

  /** Returns the open tool call of an event. If there is none, starts one, also if an ended one had the same ID. */
  #open(event: ToolEvent): { call: ToolCall; events: AgentEvent[] } {
    const known = this.#toolCalls.get(event.toolCallId);
    if (known !== undefined && !known.isEnded) return { call: known, events: [] };
    const id = known === undefined ? event.toolCallId : `${event.toolCallId.slice(0, MAX_TOOL_CALL_ID_UNITS)} (${++this.#reused})`;
    const call = { id, isCalled: false, isEnded: false };
    this.#toolCalls.set(event.toolCallId, call);
    const toolName = "toolName" in event ? event.toolName : "";
    return { call, events: [{ type: "tool_call_start", toolCallId: id, toolName }] };
  }
}
