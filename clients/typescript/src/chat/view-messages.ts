import type { DynamicToolUIPart, FileUIPart } from "ai";
import type { Media, PermissionRequested, QueuedTurn } from "../generated/types.ts";
import { omitUndefined } from "../view/omit-undefined.ts";
import type { RequestItem, SessionView, ToolItem, TurnItem, TurnView } from "../view/session-view.ts";
import type { ChatMessage, ChatMetadata, ChatPart } from "./chat-message.ts";
import { promptIdOf } from "./prompt.ts";

const PROMPTS = new WeakMap<QueuedTurn, ChatMessage>();
const ANSWERS = new WeakMap<TurnView, ChatMessage>();

/** Returns the turns of a view as messages, followed by the queued prompts. Messages that did not change keep their identity. */
export function messagesOf({ turns, queue }: Pick<SessionView, "turns" | "queue">): ChatMessage[] {
  return [
    ...turns.flatMap((turn) => {
      const { start } = turn;
      return start === undefined || start.startedBy === "agent" ? [answerOf(turn)] : [promptMessage(start, {}), answerOf(turn)];
    }),
    ...queue.map((turn) => promptMessage(turn, { delivery: "queued" })),
  ];
}

/** Returns the agent's message of a turn. Its ID is that of the turn. */
export function answerOf(turn: TurnView): ChatMessage {
  const { id, end } = turn;
  const metadata = end === undefined ? { turnId: id } : { turnId: id, end };
  const message = ANSWERS.get(turn) ?? { id, role: "assistant", metadata, parts: turnParts(turn) };
  ANSWERS.set(turn, message);
  return message;
}

function promptMessage(turn: QueuedTurn, metadata: ChatMetadata): ChatMessage {
  const { turnId, userId, text, attachments = [] } = turn;
  const message = PROMPTS.get(turn) ?? {
    id: promptIdOf(turn),
    role: "user",
    metadata: { turnId, userId, ...metadata },
    parts: [...attachments.map(filePart), { type: "text", text }],
  };
  PROMPTS.set(turn, message);
  return message;
}

type Permission = RequestItem & { readonly request: PermissionRequested };

/** Returns what the agent did in a turn as parts of a message. Pure. */
export function turnParts({ items, end }: TurnView): ChatPart[] {
  const approvals = approvalsOf(items);
  return items.flatMap((item, index): ChatPart[] => {
    const id = item.key;
    switch (item.type) {
      case "text":
        if (item.media !== undefined) return [filePart(item.media)];
        return [{ type: "text", text: item.text, state: end === undefined && index === items.length - 1 ? "streaming" : "done" }];
      case "thought":
        return [{ type: "reasoning", id, text: item.text, state: item.endedAt === undefined ? "streaming" : "done" }];
      case "tool":
        return [toolPart(item, approvals.get(item.id))];
      case "request": {
        if (isPermission(item)) return item.request.toolCallId === undefined ? [toolPart(askingTool(item), item)] : [];
        const { request, answer } = item;
        if (request?.type !== "question_requested") return [];
        return [{ type: "data-question", id, data: answer?.type === "question_answered" ? { request, answer } : { request } }];
      }
      case "note":
        return [{ type: "data-note", id, data: item.event }];
      case "subagent":
        return [{ type: "data-subagent", id, data: item }];
      default:
        return [{ type: "data-terminal", id, data: item.terminal }];
    }
  });
}

/** Returns a file of the log as a part. */
function filePart({ mimeType, data, url = "", name }: Media): FileUIPart {
  return omitUndefined({
    type: "file",
    mediaType: mimeType,
    url: data === undefined ? url : `data:${mimeType};base64,${data}`,
    filename: name,
  });
}

function isPermission(item: TurnItem): item is Permission {
  return item.type === "request" && item.request?.type === "permission_requested";
}

/** A part has one approval. Returns that of each tool call: its first open request, or else its last one. */
function approvalsOf(items: readonly TurnItem[]): Map<string | undefined, Permission> {
  const approvals = new Map<string | undefined, Permission>();
  for (const item of items.filter(isPermission)) {
    const earlier = approvals.get(item.request.toolCallId);
    if (earlier === undefined || earlier.answer !== undefined) approvals.set(item.request.toolCallId, item);
  }
  return approvals;
}

/** In the AI SDK only tool calls have approvals. Returns one for a request that belongs to none. */
function askingTool({ key, id, request: { toolName = "permission", title, input }, answer }: Permission): ToolItem {
  const isApproved = answer?.type === "approval_resolved" && answer.approved;
  return { type: "tool", key, id, name: toolName, title, input, status: isApproved ? "completed" : "in_progress", terminals: [] };
}

function toolPart(tool: ToolItem, permission: Permission | undefined): DynamicToolUIPart {
  const { id, name = "tool", title = name, input, status } = tool;
  const call = { type: "dynamic-tool", toolCallId: id, toolName: name, title, input, providerExecuted: true } as const;
  const asked = permission && { id: permission.id, requestReason: permission.request.title };
  const answer = permission?.answer;
  if (asked !== undefined && answer === undefined) return { ...call, state: "approval-requested", approval: asked };
  const isApproved = answer?.type === "approval_resolved" && answer.approved;
  const granted = asked !== undefined && isApproved ? { approval: { ...asked, approved: true as const } } : undefined;
  if (status === "completed") return { ...call, ...granted, state: "output-available", output: tool.output ?? tool.content ?? null };
  if (asked !== undefined && !isApproved) return { ...call, state: "output-denied", approval: { ...asked, approved: false } };
  if (status === "failed" || status === "interrupted")
    return { ...call, ...granted, state: "output-error", errorText: tool.error ?? status };
  if (granted !== undefined) return { ...call, ...granted, state: "approval-responded" };
  return status === "pending" && input === undefined ? { ...call, state: "input-streaming" } : { ...call, state: "input-available" };
}
