import type { SessionUpdate, ToolCallContent, ToolCallLocation } from "@agentclientprotocol/sdk";
import { LRUCache } from "lru-cache";
import type {
  ApprovalResolved,
  PermissionRequested,
  TerminalComplete,
  TerminalStream,
  ToolCall,
  ToolCallStart,
  ToolCallUpdate,
  ToolContent,
  ToolError,
  ToolKind,
  ToolLocation,
  ToolResult,
} from "../../../../generated/gateway/types.ts";
import { OutputTail } from "../../../agents/process/output-tail.ts";
import { hostTerminalId } from "../../../agents/runtime/turn-host.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { pathBelow } from "./client-folder.ts";
import { shownContent, textContent } from "./content-blocks.ts";

/** Largest line number that the protocol can express. */
const MAX_LINE = 2 ** 32 - 1;

/** Minimum interval between updates with the output of a terminal in a tool call. */
const PRINTING_INTERVAL_MS = 1_000;

/** Number of bytes kept from the end of a terminal's output, in UTF-8. */
const TERMINAL_OUTPUT_BYTES = 64 * 1024;
/** Maximum number of terminals whose output is kept. Beyond that, the oldest one is dropped. */
const MAX_TERMINALS = 64;
const TRUNCATION_MARK = "…\n";

/** Events that affect tool calls. */
export type ToolCallEvent =
  | ToolCallStart
  | ToolCall
  | ToolCallUpdate
  | ToolResult
  | ToolError
  | TerminalStream
  | TerminalComplete
  | PermissionRequested
  | ApprovalResolved;

/** Known details of an open tool call. */
export interface KnownToolCall {
  readonly toolName: string;
  readonly kind?: ToolKind;
  readonly locations?: readonly ToolLocation[];
}

/** An open tool call that shows the output of a terminal as text. */
interface PrintingToolCall {
  readonly content: readonly ToolContent[];
  /** Earliest time of the next update, in Unix ms. */
  dueAt: number;
}

/** Returns the ID of a tool call for ACP, where it is unique in the session. In the log, it is unique only in its turn. */
export function toolCallIdOf(turnId: string, toolCallId: string): string {
  return `${turnId}:${toolCallId}`;
}

/**
 * Returns the ID of the tool call that a permission request belongs to. The protocol requires one, so requests without a
 * tool call get their own.
 */
export function askedToolCallId({
  turnId,
  toolCallId,
  requestId,
}: Pick<PermissionRequested, "turnId" | "toolCallId" | "requestId">): string {
  return toolCallIdOf(turnId, toolCallId ?? `permission:${requestId}`);
}

/** Converts locations to absolute paths in the client's folder. */
export function locationsBelow(cwd: string, locations: readonly ToolLocation[]): ToolCallLocation[] {
  return locations.map(({ path, line }) => ({
    path: pathBelow(cwd, path),
    ...(line === undefined || line < 1 || line > MAX_LINE ? {} : { line }),
  }));
}

/** Converts events about the tool calls of the running turn to updates. */
export class ToolCallUpdates {
  readonly #cwd: string;
  readonly #terminals = new TerminalOutputs();
  /** Open tool calls by their ACP ID. */
  readonly #open = new Map<string, KnownToolCall>();
  /** Open tool calls that show the output of a terminal as text. Updated while the terminal prints. */
  readonly #printing = new Map<string, PrintingToolCall>();

  /** @param cwd absolute path of the client's folder */
  constructor(cwd: string) {
    this.#cwd = cwd;
  }

  /** Returns the known details of an open tool call by its ACP ID. */
  known(id: string): KnownToolCall | undefined {
    return this.#open.get(id);
  }

  /** @param ownsTerminals whether the client provides the terminals of the turn */
  take(event: ToolCallEvent, ownsTerminals: boolean): SessionUpdate[] {
    switch (event.type) {
      case "tool_call_start":
        return this.#start(event);
      case "tool_call":
        return this.#call(event);
      case "tool_call_update":
        return this.#change(event, ownsTerminals);
      case "tool_result":
        return this.#result(event, ownsTerminals);
      case "tool_error":
        return this.#failure(event, ownsTerminals);
      case "terminal.stream":
        this.#terminals.take(event);
        return this.#printed(event, ownsTerminals);
      case "terminal.complete":
        return this.#printed(event, ownsTerminals);
      case "permission_requested":
        return this.#asked(event, ownsTerminals);
      case "approval_resolved":
        return this.#resolved(event);
    }
  }

  /** Ends the turn. Tool calls that are still open have failed. */
  endTurn(): SessionUpdate[] {
    const open = [...this.#open.keys()];
    this.#open.clear();
    this.#printing.clear();
    this.#terminals.clear();
    return open.map((toolCallId) => ({ sessionUpdate: "tool_call_update", toolCallId, status: "failed" }));
  }

  #start({ turnId, toolCallId, toolName, title, kind }: ToolCallStart): SessionUpdate[] {
    const id = toolCallIdOf(turnId, toolCallId);
    const ofKind = kind === undefined ? {} : { kind };
    this.#open.set(id, { toolName, ...ofKind });
    return [{ sessionUpdate: "tool_call", toolCallId: id, title: title ?? toolName, name: toolName, ...ofKind, status: "pending" }];
  }

  #call({ turnId, toolCallId, toolName, input, locations }: ToolCall): SessionUpdate[] {
    const id = toolCallIdOf(turnId, toolCallId);
    const known = this.#open.get(id);
    this.#open.set(id, { ...known, toolName, ...(locations === undefined ? {} : { locations }) });
    const running = {
      toolCallId: id,
      status: "in_progress" as const,
      rawInput: input,
      ...(locations === undefined ? {} : { locations: locationsBelow(this.#cwd, locations) }),
    };
    if (known !== undefined) return [{ sessionUpdate: "tool_call_update", ...running }];
    return [{ sessionUpdate: "tool_call", title: toolName, name: toolName, ...running }];
  }

  #change(event: Omit<ToolCallUpdate, "type" | "sessionId" | "seq" | "ts">, ownsTerminals: boolean): SessionUpdate[] {
    const { turnId, toolCallId, title, kind, status, locations, content } = event;
    const id = toolCallIdOf(turnId, toolCallId);
    const known = this.#open.get(id);
    if (known !== undefined) {
      this.#open.set(id, { ...known, ...(kind === undefined ? {} : { kind }), ...(locations === undefined ? {} : { locations }) });
    }
    if (content?.some(({ type }) => type === "terminal")) this.#printing.set(id, { content, dueAt: 0 });
    else if (content !== undefined) this.#printing.delete(id);
    return [
      {
        sessionUpdate: "tool_call_update",
        toolCallId: id,
        ...omitUndefined({ title, kind, status }),
        ...("input" in event ? { rawInput: event.input } : {}),
        ...(locations === undefined ? {} : { locations: locationsBelow(this.#cwd, locations) }),
        ...(content === undefined ? {} : { content: this.#shown(content, ownsTerminals) }),
        ...("output" in event ? { rawOutput: event.output } : {}),
      },
    ];
  }

  /** Updates the tool calls that show a terminal's output as text, with a limited rate while it prints. */
  #printed({ type, terminalId, ts }: TerminalStream | TerminalComplete, ownsTerminals: boolean): SessionUpdate[] {
    const updates: SessionUpdate[] = [];
    for (const [id, printing] of this.#printing) {
      const isShown = printing.content.some((item) => item.type === "terminal" && item.terminalId === terminalId);
      if (!isShown || (type === "terminal.stream" && ts < printing.dueAt)) continue;
      if (ownsTerminals && hostTerminalId(terminalId) !== null) continue;
      const content = this.#shown(printing.content, ownsTerminals);
      printing.dueAt = ts + PRINTING_INTERVAL_MS;
      updates.push({ sessionUpdate: "tool_call_update", toolCallId: id, content });
    }
    return updates;
  }

  #result({ turnId, toolCallId, output, content }: ToolResult, ownsTerminals: boolean): SessionUpdate[] {
    const id = toolCallIdOf(turnId, toolCallId);
    this.#close(id);
    return [
      {
        sessionUpdate: "tool_call_update",
        toolCallId: id,
        status: "completed",
        ...(content === undefined ? {} : { content: this.#shown(content, ownsTerminals) }),
        rawOutput: output,
      },
    ];
  }

  #close(id: string): void {
    this.#open.delete(id);
    this.#printing.delete(id);
  }

  #failure({ turnId, toolCallId, message }: ToolError, ownsTerminals: boolean): SessionUpdate[] {
    const id = toolCallIdOf(turnId, toolCallId);
    // The content replaces the earlier one, so it repeats the output of a failed command.
    const terminals = (this.#printing.get(id)?.content ?? []).filter(({ type }) => type === "terminal");
    const printed = this.#shown(terminals, ownsTerminals).filter(({ type }) => type === "content");
    this.#close(id);
    const content = message === "" ? {} : { content: [...printed, textContent(message)] };
    return [{ sessionUpdate: "tool_call_update", toolCallId: id, status: "failed", ...content }];
  }

  /** Updates a tool call with the details of its permission request. A request without a tool call is shown as one. */
  #asked(event: PermissionRequested, ownsTerminals: boolean): SessionUpdate[] {
    const { turnId, toolCallId, title: _, ...shown } = event;
    if (toolCallId !== undefined) {
      const hasUpdate = "input" in event || event.locations !== undefined || event.content !== undefined;
      return hasUpdate ? this.#change({ ...shown, turnId, toolCallId }, ownsTerminals) : [];
    }
    const id = askedToolCallId(event);
    this.#open.set(id, { toolName: event.title });
    return [{ sessionUpdate: "tool_call", toolCallId: id, title: event.title, status: "pending" }];
  }

  #resolved({ turnId, requestId, approved }: ApprovalResolved): SessionUpdate[] {
    const id = askedToolCallId({ turnId, requestId });
    if (!this.#open.delete(id)) return [];
    return [{ sessionUpdate: "tool_call_update", toolCallId: id, status: approved ? "completed" : "failed" }];
  }

  #shown(content: readonly ToolContent[], ownsTerminals: boolean): ToolCallContent[] {
    return shownContent(content, this.#cwd, (terminalId) => {
      const own = ownsTerminals ? hostTerminalId(terminalId) : null;
      if (own !== null) return { type: "terminal", terminalId: own };
      const printed = this.#terminals.read(terminalId);
      return printed === "" ? null : textContent(printed);
    });
  }
}

/** Output of a turn's terminals, for clients that cannot show the terminals themselves. */
class TerminalOutputs {
  readonly #tails = new LRUCache<string, OutputTail>({ max: MAX_TERMINALS });

  take({ terminalId, data }: TerminalStream): void {
    let tail = this.#tails.get(terminalId);
    if (tail === undefined) {
      tail = new OutputTail(TERMINAL_OUTPUT_BYTES);
      this.#tails.set(terminalId, tail);
    }
    tail.push(data);
  }

  /** Returns the end of a terminal's output. Empty if the terminal is unknown. */
  read(terminalId: string): string {
    const { text, truncated } = this.#tails.get(terminalId)?.read() ?? { text: "", truncated: false };
    return truncated ? TRUNCATION_MARK + text : text;
  }

  /** Drops all output at the end of the turn. */
  clear(): void {
    this.#tails.clear();
  }
}
