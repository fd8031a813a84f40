import type { ModelMessage } from "ai";
import type { AgentEvent } from "../../runtime/agent-runtime.ts";
import { hasImages, hasPdfs, NO_ANSWER_TEXT, pdfContent, withPdfsAsText } from "../model-messages.ts";
import { asForeign } from "../requests/request-messages.ts";

const NO_IMAGE = "(An image was omitted, because the model's endpoint rejects the conversation with it.)";
const NO_CONTENT = "(Omitted, because the model's endpoint rejects the conversation with it.)";
const NO_ANSWER: ModelMessage = { role: "assistant", content: NO_ANSWER_TEXT };

/** Content that a request replaces by notes. The prompt of the running turn is never omitted. */
export interface Omission {
  readonly images: "none" | "unanswered" | "all";
  /** Whether to omit all input at the end of earlier turns that the model has not answered. */
  readonly unanswered: boolean;
  /** Whether to omit the reasoning and signatures of answers, which an endpoint rejects if another model now has the same name. */
  readonly reasoning?: boolean;
  /** Whether to replace PDFs by their text, also in the prompt of the running turn. */
  readonly pdfs?: boolean;
}

export const NO_OMISSION: Omission = { images: "none", unanswered: false };

const OMISSIONS: readonly Omission[] = [
  { images: "unanswered", unanswered: false },
  { images: "all", unanswered: false },
  { images: "none", unanswered: false, reasoning: true },
  { images: "none", unanswered: true },
  { images: "all", unanswered: true },
  { images: "all", unanswered: true, reasoning: true },
];

/** Returns the omissions to try, in order, when an endpoint rejects a conversation. PDFs go first, because their text remains. Pure. */
export function omissionsFor(messages: readonly ModelMessage[]): readonly Omission[] {
  return messages.some(hasPdfs) ? [NO_OMISSION, ...OMISSIONS].map((omission) => ({ ...omission, pdfs: true })) : OMISSIONS;
}

/** Returns the notice for users that the model has answered without some content. Pure. */
export function omissionNotice({ images, unanswered, reasoning, pdfs }: Omission): AgentEvent {
  const kinds = [images !== "none" && "images", reasoning && "reasoning", unanswered && "unanswered input"].filter(Boolean);
  const changes = [pdfs && "replaced PDFs by their text", kinds.length > 0 && `omitted: ${kinds.join(", ")}`].filter(Boolean);
  const description = `The model's endpoint did not accept the conversation until the gateway ${changes.join(" and ")}.`;
  const title =
    kinds.length === 0 ? "The model has not received the images and scans of PDFs." : "The model has not received all earlier content.";
  return { type: "agent.notice", severity: "warning", title, description };
}

/**
 * Applies omissions. Each tool call keeps its result, and unchanged messages keep their identity. Pure.
 *
 * @param prompts messages that begin turns. The last one begins the running turn
 * @param omissionOf returns the omission for the turn of a prompt; without a prompt, for the messages before the first turn
 */
export function omit(
  messages: readonly ModelMessage[],
  prompts: readonly ModelMessage[],
  omissionOf: (prompt?: ModelMessage) => Omission,
): readonly ModelMessage[] {
  const starts = new Set(prompts);
  const unanswered = unansweredInput(messages, starts);
  let omission = omissionOf();
  return messages.flatMap((original) => {
    if (starts.has(original)) omission = omissionOf(original);
    const message = omission.pdfs ? withPdfsAsText(original) : original;
    if (original === prompts.at(-1)) return [message];
    if (omission.reasoning && message.role === "assistant") return [asForeign(message)];
    const position = unanswered.get(original);
    // Some chat templates require that user and assistant alternate.
    if (omission.unanswered && position !== undefined) return position === 0 ? [withoutContent(message), NO_ANSWER] : [];
    const omitsImages = omission.images === "all" || (omission.images === "unanswered" && position !== undefined);
    return [omitsImages ? withoutImages(message) : message];
  });
}

/** Returns the messages after the last answer of each earlier turn, with their positions after that answer or the turn's start. */
function unansweredInput(messages: readonly ModelMessage[], prompts: ReadonlySet<ModelMessage>): Map<ModelMessage, number> {
  const unanswered = new Map<ModelMessage, number>();
  // Null before the first turn, where the summary is.
  let input: ModelMessage[] | null = null;
  for (const message of messages) {
    if (prompts.has(message)) {
      for (const [position, earlier] of (input ?? []).entries()) unanswered.set(earlier, position);
      input = [message];
    } else if (message.role === "assistant") input = [];
    else input?.push(message);
  }
  return unanswered;
}

function withoutImages(message: ModelMessage): ModelMessage {
  if (message.role !== "user" || typeof message.content === "string" || !hasImages([message])) return message;
  return {
    ...message,
    content: message.content.map((part) => (part.type === "file" && pdfContent(part) === null ? { type: "text", text: NO_IMAGE } : part)),
  };
}

function withoutContent(message: ModelMessage): ModelMessage {
  if (message.role !== "tool") return { role: "user", content: NO_CONTENT };
  const output = { type: "text", value: NO_CONTENT } as const;
  return { ...message, content: message.content.map((part) => (part.type === "tool-result" ? { ...part, output } : part)) };
}
