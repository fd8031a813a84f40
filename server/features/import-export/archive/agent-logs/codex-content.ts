import { listIn, type OmitParts, type Part, recordIn, textIn, unknownType } from "../conversations/conversation.ts";
import { leadingTag } from "./agent-log.ts";

/** Elements that Codex sends to its model in the user's name. */
const CONTEXT_TAGS = new Set([
  "environment_context",
  "user_instructions",
  "turn_aborted",
  "skill",
  "subagent_notification",
  "recommended_plugins",
]);
const IMAGE_LABEL = /^(<image( name=.*)?>|<\/image>)$/;
const DATA_URL = /^data:([^;,]*);base64,/;

/** Converts the content of a message, of reasoning, or of a tool's output. Pure. */
export function codexParts(content: unknown, omit: OmitParts): Part[] {
  if (typeof content === "string") return [{ type: "text", text: content }];
  return listIn(content).flatMap((block): Part[] => {
    const { type, text, image_url: image } = recordIn(block);
    if (typeof text === "string") return IMAGE_LABEL.test(text) ? [] : [{ type: "text", text }];
    if (type === "input_image") return [toImagePart(textIn(image))];
    omit(type === "encrypted_content" ? "encrypted messages" : unknownType(type));
    return [];
  });
}

/** Whether Codex has added a part to the user's messages. Pure. */
export function isCodexContext(part: Part): boolean {
  if (part.type !== "text") return false;
  const tag = leadingTag(part.text);
  return part.text.startsWith("# AGENTS.md instructions") || (CONTEXT_TAGS.has(tag) && part.text.trimEnd().endsWith(`</${tag}>`));
}

function toImagePart(url: string): Part {
  const [prefix, mimeType] = DATA_URL.exec(url) ?? [];
  return {
    type: "file",
    name: "image",
    mimeType,
    bytes: prefix === undefined ? undefined : Buffer.from(url.slice(prefix.length), "base64"),
  };
}
