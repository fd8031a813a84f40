import { type FilePart, type Json, listIn, type OmitParts, paragraphs, recordIn, textIn, unknownType } from "./conversation.ts";

/** Fields that hold the text of the content types without parts: code, output, errors, quotes and pages. */
const TEXT_FIELDS = ["title", "url", "text", "result", "content"];

/** Reads the text and the files of a ChatGPT message, whatever its content type. Pure. */
export function messageContent(message: Json, omit: OmitParts): { text: string; files: FilePart[] } {
  const content = recordIn(message["content"]);
  const metadata = recordIn(message["metadata"]);
  const texts: string[] = [];
  const files = new Map<string, FilePart>();
  const point = (pointer: unknown, name: string) => {
    const id = textIn(pointer).replace(/^[\w-]+:\/\//, "");
    files.set(id, { type: "file", name, id });
  };
  for (const given of Array.isArray(content["parts"]) ? content["parts"] : [content]) {
    const part = typeof given === "string" ? { text: given } : recordIn(given);
    const asset = recordIn(part["audio_asset_pointer"] ?? part["screenshot"] ?? part);
    const type = textIn(asset["content_type"]);
    if (type.endsWith("asset_pointer")) point(asset["asset_pointer"], type.includes("audio") ? "audio" : "image");
    else if (type === "thoughts") texts.push(paragraphs(listIn(part["thoughts"]).map(thoughtText)));
    else if (TEXT_FIELDS.some((field) => typeof part[field] === "string")) texts.push(paragraphs(TEXT_FIELDS.map((field) => part[field])));
    else if (given !== null) omit(unknownType(type));
  }
  for (const { image_url } of listIn(recordIn(metadata["aggregate_result"])["messages"]).map(recordIn)) {
    if (image_url) point(image_url, "chart");
  }
  for (const { id, name, mime_type, mimeType } of listIn(metadata["attachments"]).map(recordIn)) {
    files.set(textIn(id ?? name), { type: "file", name: textIn(name), id: textIn(id), mimeType: textIn(mime_type ?? mimeType) });
  }
  return { text: texts.filter(Boolean).join("\n"), files: [...files.values()] };
}

/** Lists the pages that a search has found. */
export function searchResults(metadata: Json): string[] {
  const entries = listIn(metadata["search_result_groups"]).flatMap((group) => listIn(recordIn(group)["entries"]).map(recordIn));
  return entries.map(({ title, url, snippet }) => [title, url, snippet].map(textIn).join("\n").trim());
}

function thoughtText(thought: unknown): string {
  const { summary, content } = recordIn(thought);
  return paragraphs([textIn(summary) && `**${textIn(summary)}**`, content]);
}
