import { isDeepStrictEqual } from "node:util";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { AgUiMessage, AgUiRun } from "../../../generated/gateway/types.ts";
import type { FrontEndAnswer } from "../../agents/model/tools/front-end-tools.ts";
import { IMAGE_TYPES } from "../../agents/runtime/image-types.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import type { FrontEndTurn } from "../../core/storage/accepted-turn.ts";
import { isRecord, omitUndefined } from "../../core/util/objects.ts";
import { type Content, contentOf, storedId } from "./content.ts";

/** Length of the context in the log. An event has room for it beside the longest prompt. */
const SHOWN_CONTEXT_UNITS = 32_768;

/** The message of the user with which a run ends. */
export interface UserMessage extends Content {
  /** The ID as it is stored. */
  readonly id: string;
  readonly given: AgUiMessage;
}

/** Whether a message has instructions of the application. Only the client keeps these. */
export function isInstruction({ role }: AgUiMessage): boolean {
  return role === "system" || role === "developer";
}

/**
 * Returns the last message of a run; null if it is not one of the user.
 *
 * @throws GatewayError INVALID_MESSAGE if it is empty or too long
 */
export function lastUserMessage({ messages }: AgUiRun): UserMessage | null {
  const index = messages.findLastIndex((message) => !isInstruction(message));
  const given = messages[index];
  if (given?.role !== "user") return null;
  const { text, files } = contentOf(given);
  const max = SCALARS.Prompt.maxLength;
  if (text === "" || text.length > 2 * max || [...text].length > max) {
    throw invalidField(`/messages/${index}/content`, `must have 1 to ${max} characters`);
  }
  return { id: storedId(given.id), given, text, files };
}

/** Returns the results of tools among some messages, by the ID of the call. */
export function toolResults(messages: readonly AgUiMessage[]): Map<string, AgUiMessage> {
  return new Map(messages.flatMap((message) => (message.role === "tool" && message.toolCallId ? [[message.toolCallId, message]] : [])));
}

/** Returns the part of a turn that comes from the page. @param unknown messages that the agent has not received */
export function frontEndTurn(run: AgUiRun, messageId: string | undefined, unknown: readonly AgUiMessage[]): FrontEndTurn {
  const context = contextOf(run, unknown);
  const shown = omitUndefined({ messageId, context: context.slice(0, SHOWN_CONTEXT_UNITS) || undefined });
  return { context, tools: run.tools ?? [], shown: { ...shown, runId: storedId(run.runId) } };
}

/** Converts the result of a front-end tool to the answer for its turn. @param next the run, unless it has a new prompt */
export function toolAnswer(message: AgUiMessage, turn: FrontEndTurn | undefined, next: AgUiRun | null): FrontEndAnswer {
  const images: NonNullable<FrontEndAnswer["images"]> = [];
  let result = messageText(message);
  for (const file of contentOf(message).files) {
    if ("data" in file && IMAGE_TYPES.has(file.mimeType)) images.push({ mimeType: file.mimeType, data: file.data });
    else result += `\n\n[Not attached, because a result can only have images: ${file.name}]`;
  }
  const answer = { result, images, isError: Boolean(message.error) };
  if (next === null) return { ...answer, endsTurn: true };
  const { tools = [] } = next;
  const context = contextOf(next, []);
  return { ...answer, ...(context === turn?.context ? {} : { context }), ...(isDeepStrictEqual(tools, turn?.tools) ? {} : { tools }) };
}

function contextOf({ messages, context = [], state }: AgUiRun, unknown: readonly AgUiMessage[]): string {
  const json = JSON.stringify(state ?? {});
  const entries = [
    ...messages.filter(isInstruction).map((message) => `Instructions:\n${messageText(message)}`),
    ...context.map((entry) =>
      isRecord(entry) && "value" in entry ? `${asText(entry["description"])}:\n${asText(entry["value"])}` : asText(entry),
    ),
    ...(json === "{}" ? [] : [`State:\n${json}`]),
    ...unknown.map((message) => `Earlier message of the ${message.role}:\n${messageText(message)}`),
  ];
  return entries.length === 0 ? "" : `<application_context>\n${entries.join("\n\n")}\n</application_context>`;
}

function messageText(message: AgUiMessage): string {
  const { text } = contentOf(message);
  const { error, toolCalls } = message;
  return [text, error && !text.includes(error) && error, toolCalls?.length && JSON.stringify(toolCalls)].filter(Boolean).join("\n");
}

function asText(value: unknown = ""): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}
