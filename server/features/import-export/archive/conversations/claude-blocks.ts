import { claudeFile, claudeToolPart, withCitations } from "./claude-tools.ts";
import { type Json, OMITTED, type OmitParts, type Part, paragraphs, textIn, unknownType } from "./conversation.ts";
import type { Documents } from "./documents.ts";

/** Converts the content blocks of a message of Claude's export. */
export function claudeParts(blocks: readonly Json[], documents: Documents, omit: OmitParts): Part[] {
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
export function untagged(block: Json): Json[] {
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
