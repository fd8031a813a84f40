import { branchTo, type Conversation, listIn, type Message, OMITTED, type OmitParts, recordIn, textIn, timeOf } from "./conversation.ts";

type Json = Record<string, unknown>;

/** References to sources, between characters for private use. Only ChatGPT can show them. */
const CITATION = / ?\ue200(?:file)?cite\ue202[^\ue200\ue201]*\ue201/g;
const REASONING: ReadonlySet<string> = new Set(["thoughts", "reasoning_recap"]);

/** Reads a conversation of ChatGPT's export: a tree of messages, of which one branch is shown. Pure. */
export function chatGptConversation(json: Json, omit: OmitParts): Conversation {
  const nodes = new Map(Object.entries(recordIn(json["mapping"])).map(([id, node]) => [id, recordIn(node)]));
  const leaf = nodes.get(textIn(json["current_node"])) ?? newestLeaf(nodes);
  const branch = leaf === undefined ? [] : branchTo(leaf, (node) => nodes.get(textIn(node["parent"])));
  const hasMessage = (node: Json) => node["message"] !== null && node["message"] !== undefined;
  const shown = branch.filter(hasMessage);
  omit(OMITTED.branches, [...nodes.values()].filter(hasMessage).length - shown.length);
  return {
    product: "chatgpt",
    id: textIn(json["conversation_id"]) || textIn(json["id"]) || null,
    title: textIn(json["title"]),
    createdAt: timeOf(json["create_time"]),
    updatedAt: timeOf(json["update_time"]),
    isArchived: json["is_archived"] === true,
    messages: shown.flatMap((node) => messageOf(recordIn(node["message"]), omit) ?? []),
  };
}

function newestLeaf(nodes: ReadonlyMap<string, Json>): Json | undefined {
  const parents = new Set([...nodes.values()].map((node) => node["parent"]));
  const leaves = [...nodes].flatMap(([id, node]) => (parents.has(id) ? [] : [node]));
  const time = (node: Json) => timeOf(recordIn(node["message"])["create_time"]) ?? 0;
  return leaves.sort((one, other) => time(one) - time(other)).at(-1);
}

function messageOf(message: Json, omit: OmitParts): Message | undefined {
  const role = recordIn(message["author"])["role"];
  const metadata = recordIn(message["metadata"]);
  const content = recordIn(message["content"]);
  const type = textIn(content["content_type"]);
  if (role === "system" || metadata["is_visually_hidden_from_conversation"] === true || type.endsWith("_editable_context")) {
    return void omit("hidden messages");
  }
  if ((role !== "user" && role !== "assistant") || (message["recipient"] ?? "all") !== "all") return void omit(OMITTED.tools);
  if (REASONING.has(type)) return void omit(OMITTED.reasoning);
  const parts = content["parts"] === undefined && typeof content["text"] === "string" ? [content["text"]] : content["parts"];
  if (!Array.isArray(parts)) return void omit(`parts of the unknown type "${type}"`);
  // Spoken messages have their text in a part.
  const texts = parts.map((part: unknown) => (typeof part === "string" ? part : recordIn(part)["text"]));
  const others = texts.filter((text) => typeof text !== "string").length;
  omit(OMITTED.files, Math.max(others, listIn(metadata["attachments"]).length));
  const text = texts.map(textIn).filter(Boolean).join("\n").replace(CITATION, "");
  return { side: role === "user" ? "user" : "agent", parts: [{ type: "text", text }], time: timeOf(message["create_time"]) };
}
