import type { ToolContent } from "../../../generated/gateway/types.ts";
import { isRecord } from "../../core/util/is-record.ts";
import { type Fields, objectsIn, textField } from "./json-fields.ts";
import { blockMedia } from "./media.ts";
import { relativeLocation } from "./workspace-location.ts";

/** Returns a text representation of a content block. Empty if the value is not a content block. */
export function blockText(block: unknown): string {
  if (!isRecord(block)) return "";
  switch (block["type"]) {
    case "text":
      return textField(block, "text") ?? "";
    case "resource_link":
      return `[${textField(block, "title") ?? textField(block, "name") ?? "file"}](${textField(block, "uri") ?? ""})`;
    case "resource":
      return resourceText(block["resource"]);
    case "image":
    case "audio":
      return `[${block["type"]} ${textField(block, "mimeType") ?? ""}]`;
    default:
      return "";
  }
}

function resourceText(resource: unknown): string {
  if (!isRecord(resource)) return "";
  return textField(resource, "text") ?? `[file ${textField(resource, "uri") ?? ""}]`;
}

/** Converts the content of a tool call to the format of the gateway's events. Skips invalid items. */
export function toolContent(root: string, items: unknown): ToolContent[] {
  return objectsIn(items).flatMap((item) => contentItem(root, item) ?? []);
}

function contentItem(root: string, item: Fields): ToolContent | null {
  switch (item["type"]) {
    case "content": {
      const block = item["content"];
      const text = blockText(block);
      const media = isRecord(block) ? blockMedia(root, block) : undefined;
      return text === "" && media === undefined ? null : { type: "text", text, ...(media === undefined ? {} : { media }) };
    }
    case "diff": {
      const { path, oldText, newText } = item;
      if (typeof path !== "string" || typeof newText !== "string") return null;
      return { type: "diff", path: relativeLocation(root, path), oldText: typeof oldText === "string" ? oldText : null, newText };
    }
    case "terminal": {
      const terminalId = textField(item, "terminalId");
      return terminalId === undefined ? null : { type: "terminal", terminalId };
    }
    default:
      return null;
  }
}

/** Returns the text in the content of a tool call. */
export function toolContentText(content: readonly ToolContent[]): string {
  return content.flatMap((item) => (item.type === "text" ? [item.text] : [])).join("\n");
}
