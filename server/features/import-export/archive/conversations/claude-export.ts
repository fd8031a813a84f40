import { claudeParts, untagged } from "./claude-blocks.ts";
import {
  branchTo,
  type Conversation,
  type FilePart,
  type Json,
  listIn,
  type Message,
  OMITTED,
  type OmitParts,
  parseTime,
  recordIn,
  textIn,
} from "./conversation.ts";
import { Documents } from "./documents.ts";

/** Attachments of which the export has the extracted text instead of the content. */
const CONVERTED_ATTACHMENT = /\.(pdf|docx?|xlsx?|pptx?|od[tsp]|rtf|epub)$/i;

/** Reads a conversation of Claude's export: a list of messages, which may name their parents. Pure. */
export function claudeConversation(json: Json, omit: OmitParts): Conversation {
  const all = listIn(json["chat_messages"]).map(recordIn);
  const byId = new Map(all.flatMap((message) => (typeof message["uuid"] === "string" ? [[message["uuid"], message] as const] : [])));
  const parentOf = (message: Json) => byId.get(textIn(message["parent_message_uuid"]));
  const leaf = byId.get(textIn(json["current_leaf_message_uuid"])) ?? all.at(-1);
  const isTree = all.every((message, index) => index === 0 || typeof message["parent_message_uuid"] === "string") && all.some(parentOf);
  const shown = isTree && leaf !== undefined ? branchTo(leaf, parentOf) : all;
  omit(OMITTED.branches, all.length - shown.length);
  const documents = new Documents(omit);
  return {
    product: "claude",
    id: textIn(json["uuid"]) || null,
    title: textIn(json["name"]),
    createdAt: parseTime(json["created_at"]),
    updatedAt: parseTime(json["updated_at"]),
    isArchived: false,
    messages: shown.flatMap((message) => toMessage(message, documents, omit) ?? []),
  };
}

function toMessage(message: Json, documents: Documents, omit: OmitParts): Message | undefined {
  const { sender } = message;
  if (sender !== "human" && sender !== "user" && sender !== "assistant") return void omit("messages of unknown senders");
  const blocks = listIn(message["content"]).map(recordIn);
  // The field `text` repeats the blocks, with placeholders for tool calls.
  const hasContent = blocks.some(({ type, text, thinking }) => type === "tool_use" || text || thinking);
  if (!hasContent) blocks.push({ type: "text", text: textIn(message["text"]) || message["content"] });
  const isAnswer = sender === "assistant";
  const parts = [...claudeParts(isAnswer ? blocks.flatMap(untagged) : blocks, documents, omit), ...attachedFiles(message)];
  return { side: isAnswer ? "agent" : "user", parts, documents: documents.takeChanged(), time: parseTime(message["created_at"]) };
}

/** Reads `attachments`, which have a text, and `files`, which have only a name and may repeat them. */
function attachedFiles(message: Json): FilePart[] {
  const attachments = listIn(message["attachments"]).map(recordIn);
  const names = new Set(attachments.map(({ file_name }) => file_name));
  const others = listIn(message["files"] ?? message["files_v2"])
    .map(recordIn)
    .filter(({ file_name }) => !names.has(file_name));
  return [...attachments, ...others].map(({ file_name, extracted_content: text }) => {
    const name = textIn(file_name);
    if (typeof text !== "string") return { type: "file", name };
    return { type: "file", name: name.replace(CONVERTED_ATTACHMENT, "$&.txt") || "Pasted text.txt", bytes: Buffer.from(text) };
  });
}
