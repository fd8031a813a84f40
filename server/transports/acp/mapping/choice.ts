import type { RequestPermissionRequest, RequestPermissionResponse } from "@agentclientprotocol/sdk";
import type { AcpRequestMeta, QuestionRequested } from "../../../../generated/gateway/types.ts";
import type { RequestAnswer } from "../../../agents/runtime/turn-outcome.ts";

/**
 * Converts a question with options to a permission request, which clients without support for forms can show as well.
 * Returns null if the question has no options.
 */
export function choiceRequest({
  sessionId,
  requestId,
  turnId,
  question,
  options = [],
}: QuestionRequested): RequestPermissionRequest | null {
  if (options.length === 0) return null;
  const meta: AcpRequestMeta = { requestId, turnId };
  return {
    sessionId,
    toolCall: { toolCallId: `${turnId}:${requestId}`, title: question },
    options: options.map(({ optionId, name }) => ({ optionId, name, kind: "allow_once" })),
    _meta: { ...meta },
  };
}

/** Converts the client's response. Returns null if no option was selected. */
export function choiceAnswer({ outcome }: RequestPermissionResponse, { options = [] }: QuestionRequested): RequestAnswer | null {
  if (outcome.outcome !== "selected" || !("optionId" in outcome)) return null;
  const chosen = options.find(({ optionId }) => optionId === outcome.optionId);
  return chosen === undefined ? null : { optionId: chosen.optionId, dismissed: false };
}
