import type { DynamicToolUIPart, ReasoningUIPart, TextUIPart, UIMessageChunk } from "ai";
import type { ChatPart } from "../chat/chat-message.ts";

/** Removes all parts of a message, because messages of sessions have no steps. */
export const CLEAR: UIMessageChunk = { type: "reset-step" };

/** Returns the chunks that turn the parts of a message into later ones. Pure. */
export function chunksBetween(before: readonly ChatPart[], after: readonly ChatPart[]): UIMessageChunk[] {
  if (!before.every((part, index) => canBecome(part, after[index]))) return [CLEAR, ...chunksBetween([], after)];
  return after.flatMap((part, index) => {
    const earlier = before[index];
    if (earlier !== undefined && isSame(earlier, part)) return [];
    switch (part.type) {
      case "text":
        return textChunks(`text ${index}`, earlier as TextUIPart | undefined, part);
      case "reasoning":
        return textChunks(part.id ?? "", earlier as ReasoningUIPart | undefined, part);
      case "dynamic-tool":
        return toolChunks(part);
      default:
        // Files and data are their own chunks. The AI SDK keeps and changes the object.
        return [{ ...part } as UIMessageChunk];
    }
  });
}

/** Whether chunks can change one part into the other. They cannot take anything back. */
function canBecome(part: ChatPart, later: ChatPart | undefined): boolean {
  if (later?.type !== part.type || ("id" in part && part.id !== (later as typeof part).id)) return false;
  switch (part.type) {
    case "text":
    case "reasoning":
      return part.state === "done" ? isSame(part, later) : (later as TextUIPart).text.startsWith(part.text);
    case "dynamic-tool": {
      const { toolCallId, approval } = later as DynamicToolUIPart;
      return toolCallId === part.toolCallId && (approval !== undefined || part.approval === undefined);
    }
    case "file":
      return isSame(part, later);
    default:
      return true;
  }
}

/** Compares parts. What they take from the view keeps its identity, so few comparisons go deep. */
function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
  const entries = Object.entries(one);
  return entries.length === Object.keys(other).length && entries.every(([name, value]) => isSame(value, Reflect.get(other, name)));
}

function textChunks(
  id: string,
  earlier: { text: string } | undefined,
  { type, text, state }: TextUIPart | ReasoningUIPart,
): UIMessageChunk[] {
  const delta = text.slice(earlier?.text.length);
  const chunks: UIMessageChunk[] = [];
  if (earlier === undefined) chunks.push({ type: `${type}-start`, id });
  if (delta !== "") chunks.push({ type: `${type}-delta`, id, delta });
  if (state === "done") chunks.push({ type: `${type}-end`, id });
  return chunks;
}

/** Returns all chunks of a tool call up to its state. Each replaces what an earlier one has set. */
function toolChunks(part: DynamicToolUIPart): UIMessageChunk[] {
  const { toolCallId, toolName, title = toolName, input, approval } = part;
  const call = { toolCallId, toolName, title, dynamic: true, providerExecuted: true };
  if (part.state === "input-streaming") return [{ type: "tool-input-start", ...call }];
  const chunks: UIMessageChunk[] = [{ type: "tool-input-available", ...call, input }];
  if (approval !== undefined) {
    const { id: approvalId, requestReason: reason = title, approved } = approval;
    chunks.push({ type: "tool-approval-request", toolCallId, approvalId, reason });
    if (approved !== undefined) chunks.push({ type: "tool-approval-response", approvalId, approved });
  }
  if (part.state === "output-available") chunks.push({ type: "tool-output-available", toolCallId, output: part.output });
  if (part.state === "output-error") chunks.push({ type: "tool-output-error", toolCallId, errorText: part.errorText });
  if (part.state === "output-denied") chunks.push({ type: "tool-output-denied", toolCallId });
  return chunks;
}
