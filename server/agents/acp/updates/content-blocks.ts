import { fileURLToPath } from "node:url";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Media, ToolContent } from "../../../../generated/gateway/types.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, isRecord, objectsIn, textField } from "../../../core/util/objects.ts";
import type { AgentContext } from "../../runtime/agent-runtime.ts";
import { relativeLocation } from "./workspace-location.ts";

const MAX_MIME_TYPE_LENGTH = 255;
const MAX_MEDIA_NAME_LENGTH = 200;
const TEXT_TYPE = "text/plain";
const BINARY_TYPE = "application/octet-stream";
/** Maximum size of the media of an update within an event, as base64. Leaves the other half of the event for everything else. */
const MAX_INLINE_MEDIA_UNITS = LIMITS.eventBytes / 2;

/** Download paths of content blocks whose data was stored outside the event. Null if the data could not be stored. */
const DOWNLOAD_PATHS = new WeakMap<Fields, string | null>();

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

/**
 * Returns the media of a content block, or undefined if the block is only text.
 *
 * @param root absolute path of the workspace
 */
export function blockMedia(root: string, block: Fields): Media | undefined {
  switch (block["type"]) {
    case "image":
    case "audio":
      return mediaWithData(root, block, block, BINARY_TYPE);
    case "resource": {
      const { resource } = block;
      if (!isRecord(resource)) return undefined;
      return mediaWithData(root, block, resource, typeof resource["text"] === "string" ? TEXT_TYPE : BINARY_TYPE);
    }
    case "resource_link": {
      const { size } = block;
      const place = resourceLocation(root, block);
      const isCounted = typeof size === "number" && Number.isSafeInteger(size) && size >= 0;
      return place === undefined
        ? undefined
        : { mimeType: mimeTypeField(block, BINARY_TYPE), ...place, ...nameField(block), ...(isCounted ? { size } : {}) };
    }
    default:
      return undefined;
  }
}

/**
 * Stores the media of an update that is too large for an event. Returns undefined if everything fits.
 *
 * @param update `update` of a `session/update`, or the tool call of a permission request
 */
export function keepLargeMedia(update: unknown, keepFile: AgentContext["keepFile"]): Promise<void> | undefined {
  let room = MAX_INLINE_MEDIA_UNITS;
  const large = updateBlocks(update).filter((block) => {
    const units = base64Length(block);
    if (units > room) return true;
    room -= units;
    return false;
  });
  return large.length === 0 ? undefined : keepBlocks(large, keepFile);
}

async function keepBlocks(blocks: readonly Fields[], keepFile: AgentContext["keepFile"]): Promise<void> {
  for (const block of blocks) DOWNLOAD_PATHS.set(block, await keepFile(contentBytes(blockContents(block))));
}

/** Returns the content blocks of an update. */
function updateBlocks(update: unknown): Fields[] {
  if (!isRecord(update)) return [];
  const { content } = update;
  return Array.isArray(content) ? objectsIn(objectsIn(content).map((item) => item["content"])) : objectsIn([content]);
}

/** Returns the object with the data of a block. Resources nest it one level deeper. */
function blockContents(block: Fields): Fields {
  return isRecord(block["resource"]) ? block["resource"] : block;
}

/** Returns the length of a block's data as base64. */
function base64Length(block: Fields): number {
  if (block["type"] === "text") return 0;
  const { data, blob, text } = blockContents(block);
  if (typeof text === "string") return Math.ceil((Buffer.byteLength(text) * 4) / 3);
  return [data, blob].reduce<number>((sum, value) => sum + (typeof value === "string" ? value.length : 0), 0);
}

function contentBytes({ data, blob, text }: Fields): Buffer {
  if (typeof text === "string") return Buffer.from(text);
  const base64 = data ?? blob;
  return typeof base64 === "string" ? Buffer.from(base64, "base64") : Buffer.alloc(0);
}

function mediaWithData(root: string, block: Fields, contents: Fields, type: string): Media | undefined {
  const bytes = contentBytes(contents);
  if (bytes.length === 0) return undefined;
  const url = DOWNLOAD_PATHS.get(block);
  const head = { mimeType: mimeTypeField(contents, type), size: bytes.length, ...nameField(block) };
  const place = resourceLocation(root, contents);
  if (url !== undefined) return { ...head, ...place, ...(url === null ? {} : { url }) };
  return { ...head, ...place, data: bytes.toString("base64") };
}

function mimeTypeField(fields: Fields, fallback: string): string {
  return truncate(textField(fields, "mimeType") ?? fallback, MAX_MIME_TYPE_LENGTH);
}

function nameField(fields: Fields): { name?: string } {
  const name = textField(fields, "title") ?? textField(fields, "name");
  return name === undefined ? {} : { name: truncate(name, MAX_MEDIA_NAME_LENGTH) };
}

/** Returns the location of a resource: a path in the workspace, or a URL. A URI that starts with `/` is a path. */
function resourceLocation(root: string, fields: Fields): { path: string } | { url: string } | undefined {
  const uri = textField(fields, "uri");
  if (uri === undefined) return undefined;
  if (!URL.canParse(uri)) return { path: relativeLocation(root, uri) };
  if (!/^file:/i.test(uri)) return { url: uri };
  try {
    return { path: relativeLocation(root, fileURLToPath(uri)) };
  } catch {
    return { url: uri };
  }
}
