import type { FilePart, ModelMessage, TextPart, UserModelMessage } from "ai";
import type { Media } from "../../../generated/gateway/types.ts";
import { isRecord } from "../../core/util/objects.ts";
import { IMAGE_TYPES } from "../runtime/image-types.ts";
import type { ToolCall, ToolResult } from "./tools/tool-set.ts";

/** Key of the provider options in which a PDF carries its text. Providers never receive it. */
const PDF_FALLBACK_KEY = "diminuendo";

export type UserPart = TextPart | FilePart;

/** Maximum size of an image, in bytes. Providers reject larger ones, and with them the whole conversation. */
export const IMAGE_BYTES = 5 * 1024 * 1024;

/** Endpoints reject messages without visible text. */
const NO_TEXT = "(no text)";
const NO_OUTPUT = "(no output)";
/** Stands for an answer that the model has not given. */
export const NO_ANSWER_TEXT = "(no answer)";

/** Creates the message of a user from its text and attached files. */
export function userMessage(text: string, files: readonly UserPart[] = []): UserModelMessage {
  const parts: UserPart[] = [...(text.trim() === "" ? [] : [{ type: "text", text } as const]), ...files];
  return { role: "user", content: parts.length === 0 ? NO_TEXT : parts };
}

/**
 * Converts a file for a model: an image as it is, another file as a note. See `attachmentParts` for documents.
 *
 * @param bytes null if the content is not available
 * @param place where tools find the file; null if they do not
 */
export function filePart({ name, mimeType }: Pick<Media, "name" | "mimeType">, bytes: Buffer | null, place: string | null): UserPart {
  const label = name ?? mimeType;
  if (bytes !== null && IMAGE_TYPES.has(mimeType) && bytes.length <= IMAGE_BYTES) {
    return { type: "file", mediaType: mimeType, data: bytes.toString("base64") };
  }
  return { type: "text", text: `(Attached file: ${label}${place === null ? "" : `, stored as ${place}`})` };
}

/** Creates the messages with the results of tool calls. Not all endpoints accept images in a result, so they follow it. */
export function resultMessages(
  results: readonly { readonly call: Pick<ToolCall, "id" | "name">; readonly result: ToolResult }[],
): ModelMessage[] {
  const images = results.flatMap(({ result }) => result.images);
  const tool: ModelMessage = {
    role: "tool",
    content: results.map(({ call, result }) => ({
      type: "tool-result",
      toolCallId: call.id,
      toolName: call.name,
      output: { type: result.isError ? "error-text" : "text", value: result.text || NO_OUTPUT },
    })),
  };
  if (images.length === 0) return [tool];
  const shown = images.map(({ mimeType, data }) => filePart({ mimeType }, Buffer.from(data, "base64"), null));
  return [tool, userMessage("Images returned by the tools:", shown)];
}

/** Returns an ID for a tool call that all endpoints accept. The strictest, Mistral, requires nine letters or digits. */
export function portableCallId(letter: string, number: number): string {
  return `${letter}${number.toString(36).padStart(8, "0")}`;
}

/** Returns the text of a message. */
export function modelMessageText({ content }: ModelMessage): string {
  if (typeof content === "string") return content;
  return content.map((part) => (part.type === "text" ? part.text : "")).join("");
}

/** Whether a conversation contains an image or a PDF. */
export function hasImages(messages: readonly ModelMessage[]): boolean {
  return messages.some(({ content }) => typeof content !== "string" && content.some(({ type }) => type === "file"));
}

/** Returns the input of a tool call as the object that endpoints require. Models sometimes write something else. */
export function toolInput(input: unknown): Record<string, unknown> {
  return isRecord(input) ? input : { input };
}

/**
 * Creates the part of a message with a PDF.
 *
 * @param text replaces the PDF for a model that does not accept it
 */
export function pdfPart(name: string, bytes: Buffer, pages: number, text: string): FilePart {
  // OpenAI determines the type of a file by its name.
  const filename = `${name.replace(/\.pdf$/i, "")}.pdf`;
  return {
    type: "file",
    mediaType: "application/pdf",
    filename,
    data: bytes.toString("base64"),
    providerOptions: { [PDF_FALLBACK_KEY]: { text, pages } },
  };
}

/** Returns the text and the number of pages of a PDF; null for another part. Providers give a model the text and an image of each page. */
export function pdfContent(part: object): { text: string; pages: number } | null {
  const { text, pages } = (part as Partial<FilePart>).providerOptions?.[PDF_FALLBACK_KEY] ?? {};
  return typeof text === "string" && typeof pages === "number" ? { text, pages } : null;
}

export function hasPdfs({ content }: ModelMessage): boolean {
  return typeof content !== "string" && content.some((part) => pdfContent(part) !== null);
}

/** Returns the part that replaces a PDF; null for another part. */
export function pdfAsText(part: object): TextPart | null {
  const pdf = pdfContent(part);
  return pdf && { type: "text", text: pdf.text };
}

/** Replaces the PDFs of a message by their text. A message without any keeps its identity. Pure. */
export function withPdfsAsText(message: ModelMessage): ModelMessage {
  if (message.role !== "user" || typeof message.content === "string" || !hasPdfs(message)) return message;
  return { ...message, content: message.content.map((part) => pdfAsText(part) ?? part) };
}
