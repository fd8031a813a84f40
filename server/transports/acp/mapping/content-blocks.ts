import { isUtf8 } from "node:buffer";
import type { ContentBlock, ToolCallContent } from "@agentclientprotocol/sdk";
import type { Media, ToolContent } from "../../../../generated/gateway/types.ts";
import { fileUriBelow, pathBelow } from "./client-folder.ts";

/** URI of embedded files without one. */
const DEFAULT_FILE_URI = "attachment:///file";

/**
 * Converts a text of the log to a content block. If the text describes media, the block contains the media.
 *
 * @param cwd absolute path of the client's folder
 */
export function contentBlock(text: string, media: Media | undefined, cwd: string): ContentBlock {
  if (media === undefined) return { type: "text", text };
  const place = media.path === undefined ? media.url : fileUriBelow(cwd, media.path);
  return media.data === undefined ? (linkTo(media, place) ?? { type: "text", text }) : embeddedBlock({ ...media, data: media.data }, place);
}

function embeddedBlock({ mimeType, data }: Media & { data: string }, uri: string | undefined): ContentBlock {
  if (/^image\//i.test(mimeType)) return { type: "image", mimeType, data, ...(uri === undefined ? {} : { uri }) };
  if (/^audio\//i.test(mimeType)) return { type: "audio", mimeType, data };
  const text = decodeText(data);
  const head = { uri: uri ?? DEFAULT_FILE_URI, mimeType };
  return { type: "resource", resource: text === null ? { ...head, blob: data } : { ...head, text } };
}

/** Returns a link to the data, or null if its location is unknown. */
function linkTo({ mimeType, url, name, size }: Media, place: string | undefined): ContentBlock | null {
  const uri = url ?? place;
  if (uri === undefined) return null;
  return { type: "resource_link", uri, name: name ?? lastPart(place ?? uri), mimeType, ...(size === undefined ? {} : { size }) };
}

function lastPart(uri: string): string {
  return uri.split("/").findLast((part) => part !== "") ?? uri;
}

/** Decodes text. Returns null if the data is binary. */
function decodeText(base64: string): string | null {
  const bytes = Buffer.from(base64, "base64");
  return isUtf8(bytes) && !bytes.includes(0) ? bytes.toString() : null;
}

/**
 * Converts the content of a tool call.
 *
 * @param cwd absolute path of the client's folder
 * @param showTerminal returns the content for a terminal, or null to omit it
 */
export function shownContent(
  content: readonly ToolContent[],
  cwd: string,
  showTerminal: (terminalId: string) => ToolCallContent | null,
): ToolCallContent[] {
  const shownItem = (item: ToolContent): ToolCallContent | null => {
    switch (item.type) {
      case "text":
        return { type: "content", content: contentBlock(item.text, item.media, cwd) };
      case "diff":
        return { type: "diff", path: pathBelow(cwd, item.path), oldText: item.oldText, newText: item.newText };
      case "terminal":
        return showTerminal(item.terminalId);
    }
  };
  return content.flatMap((item) => shownItem(item) ?? []);
}

/** Creates tool call content from a text. */
export function textContent(text: string): ToolCallContent {
  return { type: "content", content: { type: "text", text } };
}
