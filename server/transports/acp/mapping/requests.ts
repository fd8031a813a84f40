import type {
  CreateElicitationRequest,
  CreateElicitationResponse,
  ElicitationSchema,
  RequestPermissionRequest,
  RequestPermissionResponse,
} from "@agentclientprotocol/sdk";
import type { AcpRequestMeta, PermissionRequested, QuestionRequested } from "../../../../generated/gateway/types.ts";
import type { RequestAnswer } from "../../../agents/runtime/turn-outcome.ts";
import { isRecord, omitUndefined } from "../../../core/util/objects.ts";
import { shownContent } from "./content-blocks.ts";
import { formOfFields, formOfOptions, formOfText, OPTION_FIELD } from "./elicitation-form.ts";
import { askedToolCallId, type KnownToolCall, locationsBelow } from "./tool-call-updates.ts";

/**
 * Creates the ACP request for a permission. Must be sent after the updates of the event.
 *
 * @param toolCall known details of the tool call
 * @param cwd absolute path of the client's folder
 */
export function permissionRequest(event: PermissionRequested, toolCall: KnownToolCall | undefined, cwd: string): RequestPermissionRequest {
  const { toolName = toolCall?.toolName, kind = toolCall?.kind, locations = toolCall?.locations, content } = event;
  return {
    sessionId: event.sessionId,
    toolCall: {
      toolCallId: askedToolCallId(event),
      title: event.title,
      ...omitUndefined({ name: toolName, kind }),
      ...("input" in event ? { rawInput: event.input } : {}),
      ...(locations === undefined ? {} : { locations: locationsBelow(cwd, locations) }),
      ...(content === undefined ? {} : { content: shownContent(content, cwd, () => null) }),
    },
    options: event.options.map(({ optionId, name, kind }) => ({ optionId, name, kind })),
    _meta: requestMeta(event),
  };
}

/** Converts the client's response. Returns null if no option was selected; the request then stays open for other clients. */
export function permissionAnswer(
  { outcome }: RequestPermissionResponse,
  event: PermissionRequested | QuestionRequested,
): RequestAnswer | null {
  if (outcome.outcome !== "selected" || !("optionId" in outcome)) return null;
  const chosen = event.options?.find(({ optionId }) => optionId === outcome.optionId);
  return chosen === undefined ? null : { optionId: chosen.optionId, dismissed: false };
}

/**
 * Creates the ACP request for a question: a form with its fields, its options or a text.
 *
 * @returns null if the protocol does not support the fields; other clients may answer
 */
export function elicitation(event: QuestionRequested): CreateElicitationRequest | null {
  const form = questionForm(event);
  if (form === null) return null;
  return { mode: "form", sessionId: event.sessionId, message: event.question, requestedSchema: form.schema, _meta: requestMeta(event) };
}

/** Converts the client's response. Declining, cancelling or selecting an unknown option dismisses the question. */
export function elicitationAnswer(response: CreateElicitationResponse, event: QuestionRequested): RequestAnswer {
  if (response.action !== "accept") return { dismissed: true };
  const content = "content" in response && isRecord(response.content) ? response.content : {};
  if (questionForm(event)?.asksFor !== "option") return { answers: content, dismissed: false };
  const chosen = event.options?.find(({ optionId }) => optionId === content[OPTION_FIELD]);
  return chosen === undefined ? { dismissed: true } : { optionId: chosen.optionId, dismissed: false };
}

/** Form of a question, and the kind of answer that it requests. */
interface QuestionForm {
  readonly asksFor: "fields" | "option" | "text";
  readonly schema: ElicitationSchema;
}

function questionForm({ fields, options = [] }: QuestionRequested): QuestionForm | null {
  const hasFields = fields?.["properties"] !== undefined;
  const ofFields = hasFields ? formOfFields(fields) : null;
  if (ofFields !== null) return { asksFor: "fields", schema: ofFields };
  if (options.length > 0) return { asksFor: "option", schema: formOfOptions(options) };
  return hasFields ? null : { asksFor: "text", schema: formOfText() };
}

function requestMeta({ requestId, turnId }: PermissionRequested | QuestionRequested): Record<string, unknown> {
  const meta: AcpRequestMeta = { requestId, turnId };
  return { ...meta };
}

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
