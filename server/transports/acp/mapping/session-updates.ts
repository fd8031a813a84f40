import type { SessionUpdate } from "@agentclientprotocol/sdk";
import type { AcpUpdateMeta, DurableEvent, SettingsUpdated } from "../../../../generated/gateway/types.ts";
import { withClear } from "../../../../packages/conversation/clear-command.ts";
import { contentBlock } from "./content-blocks.ts";
import { MessageIds, Paragraphs } from "./message-boundaries.ts";
import { dividerText, type NoticeEvent, noticeText } from "./notices.ts";
import { commandsUpdate, configOptions } from "./settings.ts";
import { type KnownToolCall, ToolCallUpdates, toolCallIdOf } from "./tool-call-updates.ts";

export interface SessionUpdatesOptions {
  /** Returns whether the commands include `/clear`. False by default. */
  readonly offersClear?: () => boolean;
  /** Absolute path of the client's folder, which represents the workspace. */
  readonly cwd: string;
  /** Whether the client supports `session.configOptions.boolean`. Otherwise boolean options are omitted. */
  readonly takesBooleans?: boolean;
}

/**
 * Converts the events of a session's log to `session/update`s for a client. Has no side effects, and keeps only the state of
 * the running turn.
 *
 * The result depends on earlier events: whether a tool call was announced, what its terminals have printed, and which
 * message a chunk of text belongs to. Events from the start of the log therefore result in the same updates, live or
 * replayed. To start at a cursor, first pass the events of the running turn up to the cursor and discard the result.
 * Otherwise chunks of text may get another `messageId`.
 */
export class SessionUpdates {
  /**
   * Whether the client provides the terminals of the running turn. These are then shown as terminals, all others as text. A
   * tool call shows its terminal when it ends, so the client must not release the terminal before the end of the turn.
   */
  ownsTerminals = false;
  /** Whether the conversation is replayed for `session/load`: with the user messages of all turns, and without notices. */
  replaying = false;
  readonly #cwd: string;
  readonly #takesBooleans: boolean;
  readonly #toolCalls: ToolCallUpdates;
  readonly #messageIds = new MessageIds();
  readonly #paragraphs = new Paragraphs();
  /** Turns that the client has started, until they end. */
  readonly #ownTurns = new Set<string>();
  readonly #offersClear: () => boolean;
  #currentModeId: string | null = null;
  #configOptions = "[]";

  constructor({ cwd, takesBooleans = false, offersClear = () => false }: SessionUpdatesOptions) {
    this.#cwd = cwd;
    this.#offersClear = offersClear;
    this.#takesBooleans = takesBooleans;
    this.#toolCalls = new ToolCallUpdates(cwd);
  }

  /** Marks a turn as started by the client. Its prompt is omitted from live updates, because the client knows it. */
  ownTurn(turnId: string): void {
    this.#ownTurns.add(turnId);
  }

  /** Returns the known details of an open tool call, for `permissionRequest`. */
  toolCall(turnId: string, toolCallId: string | undefined): KnownToolCall | undefined {
    return toolCallId === undefined ? undefined : this.#toolCalls.known(toolCallIdOf(turnId, toolCallId));
  }

  /**
   * Converts an event to the `update`s of zero or more `session/update`s. `_meta` is an `AcpUpdateMeta`; only the last one
   * contains `seq`.
   */
  take(event: DurableEvent): SessionUpdate[] {
    const updates = this.#updatesOf(event);
    this.#paragraphs.separate(event, updates);
    const last = updates.length - 1;
    for (const [index, update] of updates.entries()) update._meta = updateMeta(event, update, index === last);
    return updates;
  }

  #updatesOf(event: DurableEvent): SessionUpdate[] {
    const messageId = this.#messageIds.take(event);
    switch (event.type) {
      case "turn_started":
        if (event.startedBy === "agent" || event.withdrawn || (this.#ownTurns.has(event.turnId) && !this.replaying)) return [];
        return [
          contentBlock(event.text, undefined, this.#cwd),
          ...(event.attachments ?? []).map((media) => contentBlock(`[${media.name ?? media.mimeType}]`, media, this.#cwd)),
        ].map((content) => ({ sessionUpdate: "user_message_chunk", messageId: `${event.turnId}:user`, content }));
      case "steered":
        return [{ sessionUpdate: "user_message_chunk", messageId, content: { type: "text", text: event.content } }];
      case "text_delta":
        return [{ sessionUpdate: "agent_message_chunk", messageId, content: contentBlock(event.text, event.media, this.#cwd) }];
      case "thinking.progress":
      case "subagent.text":
        return [{ sessionUpdate: "agent_thought_chunk", messageId, content: { type: "text", text: event.text } }];
      case "tool_call_start":
      case "tool_call":
      case "tool_call_update":
      case "tool_result":
      case "tool_error":
      case "terminal.stream":
      case "terminal.complete":
      case "permission_requested":
      case "approval_resolved":
        return this.#toolCalls.take(event, this.ownsTerminals);
      case "plan.updated":
        return [{ sessionUpdate: "plan", entries: event.entries }];
      case "commands.updated":
        return [commandsUpdate(this.#offersClear() ? withClear(event.commands) : event.commands)];
      case "conversation.started":
        return [
          { sessionUpdate: "plan", entries: [] },
          {
            sessionUpdate: "agent_message_chunk",
            messageId: `conversation:${event.seq}`,
            content: { type: "text", text: dividerText(event) },
          },
        ];
      case "usage.updated":
        return event.context === undefined ? [] : [{ sessionUpdate: "usage_update", ...event.context }];
      case "agent.notice":
      case "agent.starting":
      case "agent.retrying":
      case "context.restored":
      case "mcp_server.failed":
      case "sandbox.limit_exceeded":
      case "files_skipped":
      case "files_unstored":
        return this.#notice(event, messageId);
      case "settings.updated":
        return [...this.#mode(event), ...this.#options(event)];
      case "turn_complete":
      case "turn_stopped":
      case "turn_error":
        this.#ownTurns.delete(event.turnId);
        return [...(event.type === "turn_complete" ? this.#notice(event, messageId) : []), ...this.#toolCalls.endTurn()];
      default:
        return [];
    }
  }

  /** Only live, because a replayed notice would look like a part of the conversation. */
  #notice(event: NoticeEvent, messageId: string): SessionUpdate[] {
    const notice = this.replaying ? null : noticeText(event);
    if (notice === null) return [];
    // Editors join consecutive thoughts.
    const content = { type: "text" as const, text: `${notice}\n\n` };
    return [{ sessionUpdate: "agent_thought_chunk", ...("turnId" in event && event.turnId !== undefined ? { messageId } : {}), content }];
  }

  #mode({ modes }: SettingsUpdated): SessionUpdate[] {
    if (modes === null || modes.currentModeId === this.#currentModeId) return [];
    this.#currentModeId = modes.currentModeId;
    return [{ sessionUpdate: "current_mode_update", currentModeId: modes.currentModeId }];
  }

  #options({ modes, options }: SettingsUpdated): SessionUpdate[] {
    const shown = configOptions({ modes, options }, this.#takesBooleans) ?? [];
    const json = JSON.stringify(shown);
    if (json === this.#configOptions) return [];
    this.#configOptions = json;
    return [{ sessionUpdate: "config_option_update", configOptions: shown }];
  }
}

function updateMeta(event: DurableEvent, update: SessionUpdate, isLast: boolean): Record<string, unknown> {
  const meta: AcpUpdateMeta = {};
  if (isLast) meta.seq = event.seq;
  if ("turnId" in event && event.turnId !== undefined) meta.turnId = event.turnId;
  if (event.type === "turn_started" || event.type === "steered") meta.userId = event.userId;
  if (event.type === "turn_started" && event.clientTurnId !== undefined) meta.clientTurnId = event.clientTurnId;
  if (
    [
      "agent.starting",
      "agent.notice",
      "agent.retrying",
      "context.restored",
      "files_skipped",
      "files_unstored",
      "mcp_server.failed",
      "sandbox.limit_exceeded",
    ].includes(event.type)
  )
    meta.notice = event.type;
  if (event.type === "turn_complete" && update.sessionUpdate === "agent_thought_chunk") meta.notice = "agent.notice";
  if ("parentToolCallId" in event && event.parentToolCallId !== undefined) {
    meta.parentToolCallId = toolCallIdOf(event.turnId, event.parentToolCallId);
  }
  return { ...meta };
}
