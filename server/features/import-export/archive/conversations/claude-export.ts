import { fieldsOf } from "../../../../core/util/objects.ts";
import { claudeFile, claudeToolPart, withCitations } from "./claude-tools.ts";
import {
  branchTo,
  type Conversation,
  type FilePart,
  type Json,
  listIn,
  type Message,
  OMITTED,
  type OmitParts,
  type Part,
  paragraphs,
  parseTime,
  textIn,
  unknownType,
} from "./conversation.ts";
import { Documents } from "./documents.ts";

/** Attachments of which the export has the extracted text instead of the content. */
const CONVERTED_ATTACHMENT = /\.(pdf|docx?|xlsx?|pptx?|od[tsp]|rtf|epub)$/i;

/** Reads a conversation of Claude's export: a list of messages, which may name their parents. Pure. */
export function claudeConversation(json: Json, omit: OmitParts): Conversation {
  const all = listIn(json["chat_messages"]).map(fieldsOf);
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
  const blocks = listIn(message["content"]).map(fieldsOf);
  // The field `text` repeats the blocks, with placeholders for tool calls.
  const hasContent = blocks.some(({ type, text, thinking }) => type === "tool_use" || text || thinking);
  if (!hasContent) blocks.push({ type: "text", text: textIn(message["text"]) || message["content"] });
  const isAnswer = sender === "assistant";
  const parts = [...claudeParts(isAnswer ? blocks.flatMap(untagged) : blocks, documents, omit), ...attachedFiles(message)];
  return { side: isAnswer ? "agent" : "user", parts, documents: documents.takeChanged(), time: parseTime(message["created_at"]) };
}

/** Reads `attachments`, which have a text, and `files`, which have only a name and may repeat them. */
function attachedFiles(message: Json): FilePart[] {
  const attachments = listIn(message["attachments"]).map(fieldsOf);
  const names = new Set(attachments.map(({ file_name }) => file_name));
  const others = listIn(message["files"] ?? message["files_v2"])
    .map(fieldsOf)
    .filter(({ file_name }) => !names.has(file_name));
  return [...attachments, ...others].map(({ file_name, extracted_content: text }) => {
    const name = textIn(file_name);
    if (typeof text !== "string") return { type: "file", name };
    return { type: "file", name: name.replace(CONVERTED_ATTACHMENT, "$&.txt") || "Pasted text.txt", bytes: Buffer.from(text) };
  });
}

/** Converts the content blocks of a message of Claude's export. */
function claudeParts(blocks: readonly Json[], documents: Documents, omit: OmitParts): Part[] {
  const replies = repliesOf(blocks);
  const paired = new Set(replies.values());
  return blocks.flatMap((block): Part | Part[] => {
    switch (block["type"]) {
      case "text":
        return { type: "text", text: withCitations(textIn(block["text"]), block["citations"]) };
      case "voice_note":
        return { type: "text", text: paragraphs([block["title"], block["text"]]) };
      case "thinking":
        return { type: "reasoning", text: textIn(block["thinking"]) };
      case "tool_use":
        return claudeToolPart(block, replies.get(block), documents, omit);
      case "tool_result":
        return paired.has(block) ? [] : claudeToolPart({ name: block["name"] }, block, documents, omit);
      case "image":
      case "document":
        return claudeFile(block);
      case "token_budget":
        return [];
      default:
        omit(block["type"] === "injected_prompt_block" ? OMITTED.hidden : unknownType(block["type"]));
        return [];
    }
  });
}

/** Splits a text at the tags in which older answers have their artifacts and reasoning. Returns blocks of the newer form. */
function untagged(block: Json): Json[] {
  const text = textIn(block["text"]);
  const opening = /<(antArtifact|antThinking)((?:\s+\w+="[^"\n]{0,500}"){0,10})\s*>\n?/g;
  const blocks: Json[] = [];
  let start = 0;
  for (let match = opening.exec(text); match !== null; match = opening.exec(text)) {
    const closing = `</${match[1]}>`;
    const found = text.indexOf(closing, opening.lastIndex);
    const end = found < 0 ? text.length : found;
    const content = text.slice(opening.lastIndex, end);
    const { identifier: id, ...fields } = Object.fromEntries(
      [...(match[2] ?? "").matchAll(/(\w+)="([^"]*)"/g)].map((pair) => pair.slice(1)),
    );
    blocks.push({ type: "text", text: text.slice(start, match.index).trim() });
    if (match[1] === "antThinking") blocks.push({ type: "thinking", thinking: content });
    else blocks.push({ type: "tool_use", name: "artifacts", input: { id, ...fields, content } });
    start = end + closing.length;
    opening.lastIndex = start;
  }
  return start === 0 ? [block] : [...blocks, { type: "text", text: text.slice(start).trim() }];
}

/** Finds the result of each tool call: by its ID, or by name and order in exports without IDs. */
function repliesOf(blocks: readonly Json[]): Map<Json, Json> {
  const results = blocks.filter(({ type }) => type === "tool_result").reverse();
  const waiting = Map.groupBy(results, ({ tool_use_id, name }) => tool_use_id ?? name);
  const replies = new Map<Json, Json>();
  for (const use of blocks.filter(({ type }) => type === "tool_use")) {
    const reply = (waiting.get(use["id"]) ?? waiting.get(use["name"]))?.pop();
    if (reply !== undefined) replies.set(use, reply);
  }
  return replies;
}
