import { isDeepStrictEqual } from "node:util";
import type { AgUiAnswer, AgUiInterrupt, DurableEvent, NewAnswer, PendingRequest } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { isRecord } from "../../core/util/objects.ts";
import { threadCallId } from "./messages.ts";

/** Converts a question or permission request to an interrupt of AG-UI. Its metadata is the event, with options and previews. */
export function toInterrupt(request: PendingRequest): AgUiInterrupt {
  const common = { id: request.requestId, metadata: { request } };
  const optionId = { type: "string", enum: request.options?.map((option) => option.optionId) };
  if (request.type === "question_requested") {
    const ofOptions = { type: "object", ...(request.options === undefined ? {} : { properties: { optionId }, required: ["optionId"] }) };
    return { ...common, reason: "input_required", message: request.question, responseSchema: request.fields ?? ofOptions };
  }
  return {
    ...common,
    ...(request.toolCallId === undefined ? { reason: "confirmation" } : { reason: "tool_call", toolCallId: threadCallId(request) }),
    message: request.title,
    responseSchema: { type: "object", properties: { approved: { type: "boolean" }, optionId }, minProperties: 1, maxProperties: 1 },
  };
}

/**
 * Converts the entries of `resume` to answers. Checks all of them, so that a wrong one changes nothing.
 *
 * @param past events of the requests that are closed. A client that has lost its connection repeats its answers
 * @throws GatewayError INVALID_MESSAGE, QUESTION_NOT_FOUND
 */
export function toAnswers(resume: readonly AgUiAnswer[], pending: readonly PendingRequest[], past: readonly DurableEvent[]): NewAnswer[] {
  const answered = new Set<string>();
  return resume.flatMap(({ interruptId: requestId, status, payload }, index): NewAnswer[] => {
    if (answered.has(requestId)) throw invalidField(`/resume/${index}/interruptId`, "must be answered only once");
    answered.add(requestId);
    const request = pending.find((one) => one.requestId === requestId);
    if (status === "cancelled") return request === undefined ? [] : [{ requestId, dismissed: true }];
    const path = `/resume/${index}/payload`;
    if (request !== undefined) return [{ requestId, ...toAnswer(request, payload, path) }];
    const [asked, resolved] = past.filter((event) => "requestId" in event && event.requestId === requestId);
    const isRequest = asked?.type === "permission_requested" || asked?.type === "question_requested";
    if (isRequest && hasRecorded(resolved, toAnswer(asked, payload, path))) return [];
    throw new GatewayError("QUESTION_NOT_FOUND", "The interrupt is not open. It may have got another answer. Cancel it to continue.");
  });
}

function hasRecorded(event: DurableEvent | undefined, { optionId, answers = { optionId } }: Omit<NewAnswer, "requestId">): boolean {
  if (event?.type === "approval_resolved") return event.optionId === optionId;
  return event?.type === "question_answered" && isDeepStrictEqual(event.answers, answers);
}

function toAnswer(request: PendingRequest, payload: unknown, path: string): Omit<NewAnswer, "requestId"> {
  if (!isRecord(payload)) throw invalidField(path, "must be an object that matches the responseSchema of the interrupt");
  const isOneField = Object.keys(payload).length === 1;
  const chosen = isOneField ? request.options?.find(({ optionId }) => optionId === payload["optionId"]) : undefined;
  if (chosen !== undefined) return { optionId: chosen.optionId };
  if (request.type === "question_requested") {
    if (request.options === undefined || request.fields !== undefined) return { answers: payload };
    throw invalidField(path, "must have only optionId, with one of the options");
  }
  // Further fields, such as edited arguments, would be approved without any effect.
  const { approved } = payload;
  if (!isOneField || typeof approved !== "boolean") throw invalidField(path, "must have only approved, or only optionId with an option");
  const once = request.options.find(({ kind }) => kind === (approved ? "allow_once" : "reject_once"));
  if (once !== undefined) return { optionId: once.optionId };
  if (approved) throw invalidField(path, "must have optionId, because the request cannot be approved just once");
  return { dismissed: true };
}
