import { branchTo, type Conversation, listIn, type Message, OMITTED, type OmitParts, recordIn, textIn, timeOf } from "./conversation.ts";

type Json = Record<string, unknown>;

/** Reasons for omitting blocks, by their type. */
const BLOCKS: ReadonlyMap<unknown, string> = new Map([
  ["thinking", OMITTED.reasoning],
  ["tool_use", OMITTED.tools],
  ["tool_result", OMITTED.tools],
  ["image", OMITTED.files],
  ["document", OMITTED.files],
]);

/** Reads a conversation of Claude's export: a list of messages, which may name their parents. Pure. */
export function claudeConversation(json: Json, omit: OmitParts): Conversation {
  const all = listIn(json["chat_messages"]).map(recordIn);
  const byId = new Map(all.flatMap((message) => (typeof message["uuid"] === "string" ? [[message["uuid"], message] as const] : [])));
  const parentOf = (message: Json) => byId.get(textIn(message["parent_message_uuid"]));
  const leaf = byId.get(textIn(json["current_leaf_message_uuid"])) ?? all.at(-1);
  const isTree = all.every((message, index) => index === 0 || typeof message["parent_message_uuid"] === "string") && all.some(parentOf);
  const shown = isTree && leaf !== undefined ? branchTo(leaf, parentOf) : all;
  omit(OMITTED.branches, all.length - shown.length);
  return {
    product: "claude",
    id: textIn(json["uuid"]) || null,
    title: textIn(json["name"]),
    createdAt: timeOf(json["created_at"]),
    updatedAt: timeOf(json["updated_at"]),
    isArchived: false,
    messages: shown.flatMap((message) => messageOf(message, omit) ?? []),
  };
}

function messageOf(message: Json, omit: OmitParts): Message | undefined {
  const { sender } = message;
  if (sender !== "human" && sender !== "user" && sender !== "assistant") return void omit("messages of unknown senders");
  omit(OMITTED.files, Math.max(listIn(message["attachments"]).length, listIn(message["files"]).length));
  const blocks = listIn(message["content"]).map(recordIn);
  for (const { type } of blocks) if (type !== "text") omit(BLOCKS.get(type) ?? `parts of the unknown type "${textIn(type)}"`);
  const texts = blocks.flatMap(({ type, text }) => (type === "text" && textIn(text) !== "" ? [textIn(text)] : []));
  const text = texts.length > 0 ? texts.join("\n\n") : textIn(message["text"]);
  return { side: sender === "assistant" ? "agent" : "user", parts: [{ type: "text", text }], time: timeOf(message["created_at"]) };
}
