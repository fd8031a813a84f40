import { Canvas } from "./chatgpt-canvas.ts";
import { chatGptMessages } from "./chatgpt-messages.ts";
import { branchTo, type Conversation, type Json, OMITTED, type OmitParts, parseTime, recordIn, textIn } from "./conversation.ts";
import { Documents } from "./documents.ts";
import { PythonPatterns } from "./python-patterns.ts";

/** Reads a conversation of ChatGPT's export: a tree of messages, of which one branch is shown. */
export function chatGptConversation(json: Json, omit: OmitParts, patterns = new PythonPatterns()): Conversation {
  const nodes = new Map(Object.entries(recordIn(json["mapping"])).map(([id, node]) => [id, recordIn(node)]));
  const leaf = nodes.get(textIn(json["current_node"])) ?? newestLeaf(nodes);
  const branch = leaf === undefined ? [] : branchTo(leaf, (node) => nodes.get(textIn(node["parent"])));
  const hasMessage = (node: Json) => node["message"] !== null && node["message"] !== undefined;
  const shown = branch.filter(hasMessage).map((node) => recordIn(node["message"]));
  omit(OMITTED.branches, [...nodes.values()].filter(hasMessage).length - shown.length);
  return {
    product: "chatgpt",
    id: textIn(json["conversation_id"]) || textIn(json["id"]) || null,
    title: textIn(json["title"]),
    createdAt: parseTime(json["create_time"]),
    updatedAt: parseTime(json["update_time"]),
    isArchived: json["is_archived"] === true,
    messages: chatGptMessages(shown, new Canvas(new Documents(omit), patterns), omit),
  };
}

function newestLeaf(nodes: ReadonlyMap<string, Json>): Json | undefined {
  const parents = new Set([...nodes.values()].map((node) => node["parent"]));
  const leaves = [...nodes].flatMap(([id, node]) => (parents.has(id) ? [] : [node]));
  const time = (node: Json) => parseTime(recordIn(node["message"])["create_time"]) ?? 0;
  return leaves.sort((one, other) => time(one) - time(other)).at(-1);
}
