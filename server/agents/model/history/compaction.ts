import type { ModelMessage, ToolModelMessage } from "ai";
import { pdfContent } from "../attachments/pdf-part.ts";

/** Length to which old results of tools are shortened, in UTF-16 units. */
const SHORTENED_UNITS = 200;
const SHORTENED_NOTE = "… (shortened. Call the tool again if you need it.)";
/** Number of the latest answers whose tool results are never shortened. */
const RECENT_ANSWERS = 3;
/** Length that stands for an image, which costs about 1,500 tokens. */
const IMAGE_UNITS = 5_000;

/** Returns the length of messages as a model reads them, in UTF-16 units. */
export function conversationUnits(messages: readonly ModelMessage[]): number {
  return messages.reduce((units, { content }) => units + contentUnits(content), 0);
}

function contentUnits(content: ModelMessage["content"]): number {
  if (typeof content === "string") return content.length;
  return content.reduce((units, part) => {
    if (part.type === "text") return units + part.text.length;
    // A signature holds the reasoning in encrypted form, about twice as long. The text may be only a summary.
    if (part.type === "reasoning") return units + Math.max(part.text.length, JSON.stringify(part.providerOptions ?? {}).length / 2);
    const pdf = pdfContent(part);
    if (pdf !== null) return units + pdf.text.length + pdf.pages * IMAGE_UNITS;
    return units + (part.type === "file" ? IMAGE_UNITS : JSON.stringify({ ...part, providerOptions: undefined }).length);
  }, 0);
}

/**
 * Shortens the results of tools, oldest first, until the messages fit. Leaves those of the latest answers as they are. Pure.
 *
 * @param units length to reach
 */
export function shortenResults(messages: readonly ModelMessage[], units: number): ModelMessage[] {
  const answers = messages.flatMap(({ role }, index) => (role === "assistant" ? [index] : []));
  const end = answers.at(-RECENT_ANSWERS) ?? 0;
  let excess = conversationUnits(messages) - units;
  return messages.map((message, index) => {
    if (excess <= 0 || index >= end || message.role !== "tool") return message;
    const shortened = shorten(message);
    excess -= conversationUnits([message]) - conversationUnits([shortened]);
    return shortened;
  });
}

function shorten(message: ToolModelMessage): ToolModelMessage {
  const content = message.content.map((part) => {
    if (part.type !== "tool-result" || (part.output.type !== "text" && part.output.type !== "error-text")) return part;
    const { value } = part.output;
    if (value.length <= SHORTENED_UNITS + SHORTENED_NOTE.length) return part;
    return { ...part, output: { ...part.output, value: `${value.slice(0, SHORTENED_UNITS).toWellFormed()}${SHORTENED_NOTE}` } };
  });
  return content.every((part, index) => part === message.content[index]) ? message : { ...message, content };
}

/**
 * Splits a conversation into an older part and the latest messages, as many as fit. The latest part never starts with the result of a tool,
 * because endpoints reject results without their call. Pure.
 *
 * @param units maximum length of the latest part
 */
export function splitConversation(messages: readonly ModelMessage[], units: number): { older: ModelMessage[]; latest: ModelMessage[] } {
  let start = messages.length;
  let length = 0;
  for (let index = messages.length - 1; index >= 0; index--) {
    const message = messages[index];
    if (message === undefined) break;
    length += conversationUnits([message]);
    if (length > units) break;
    if (message.role !== "tool") start = index;
  }
  return { older: messages.slice(0, start), latest: messages.slice(start) };
}

/** Writes a conversation as text, for a summary. If it is too long, its middle is left out. Pure. */
export function conversationText(messages: readonly ModelMessage[], units: number): string {
  const text = messages.map((message) => `${message.role}: ${messageText(message)}`).join("\n\n");
  if (text.length <= units) return text;
  const half = Math.floor(units / 2);
  return `${text.slice(0, half)}\n\n(…)\n\n${text.slice(text.length - half)}`.toWellFormed();
}

function messageText({ content }: ModelMessage): string {
  if (typeof content === "string") return content;
  return content
    .filter(({ type }) => type !== "reasoning")
    .map((part) => {
      switch (part.type) {
        case "text":
          return part.text;
        case "tool-call":
          return `(calls ${part.toolName}: ${JSON.stringify(part.input)})`;
        case "tool-result":
          return "value" in part.output ? String(part.output.value) : "";
        default:
          return pdfContent(part)?.text ?? "(a file)";
      }
    })
    .join("\n");
}
