import { createHash } from "node:crypto";
import { PATHS } from "../../../generated/gateway/paths.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { AgUiMessage, InlineAttachment, Media } from "../../../generated/gateway/types.ts";
import { defaultFileName, FILES_ONLY, safeFileName } from "../../agents/runtime/store-attachment.ts";
import { fieldsOf, textField } from "../../core/util/objects.ts";

/** The limit of `NewTurn.attachments`. */
const MAX_FILES = 20;
const MEDIA_TYPE = /^[\w.+-]{1,20}\/[\w.+-]{1,100}/;
const DATA_URL = /^data:([^,]{0,200});base64,/;
const NOT_BASE64 = /[^\w+/=\s-]/;
/** Path of a file of a session, as in a snapshot. */
const KEPT_PATH = new RegExp(`^${PATHS["SessionFiles.kept"].replace(/\{\w+\}/g, "[0-9a-f-]+")}$`);

/** A file of a message: its bytes in any variant of base64, or the path under which the session has them. */
export type MessageFile = InlineAttachment | { readonly name: string; readonly mimeType: string; readonly url: string };

/** The content of a message as an agent receives it. */
export interface Content {
  readonly text: string;
  readonly files: readonly MessageFile[];
}

/** Converts the content of a message. Never fails: a link or an unusable part becomes a note in the text. */
export function contentOf({ content }: Pick<AgUiMessage, "content">): Content {
  const texts: string[] = typeof content === "string" ? [content] : [];
  const files: MessageFile[] = [];
  for (const part of Array.isArray(content) ? content.map(readPart) : []) {
    if (typeof part === "string") texts.push(part);
    else if (files.length < MAX_FILES) files.push(part);
    else texts.push(`[Not attached, because a message has at most ${MAX_FILES} files: ${part.name}]`);
  }
  const text = texts.filter((one) => one !== "").join("\n\n");
  return { text: text === "" && files.length > 0 ? FILES_ONLY : text.toWellFormed(), files };
}

/** Also reads the parts of the type `binary`, which clients before AG-UI 1.0 send. */
function readPart(given: unknown): string | MessageFile {
  const part = fieldsOf(given);
  if (part["type"] === "text") return textIn(part, "text");
  const { source, metadata } = part;
  const value = textIn(source, "value") || textIn(part, "data") || textIn(part, "url");
  const kind = textIn(source, "type") || (textIn(part, "data") === "" ? "url" : "data");
  const [prefix = "", typeOfUrl = ""] = DATA_URL.exec(value) ?? [];
  const declared = textIn(source, "mimeType") || textIn(part, "mimeType") || typeOfUrl;
  const mimeType = MEDIA_TYPE.exec(declared)?.[0].toLowerCase() ?? "application/octet-stream";
  const name = safeFileName((textIn(metadata, "filename") || textIn(part, "filename")).slice(-255) || defaultFileName(mimeType));
  if (kind === "data" || prefix !== "") {
    const data = value.slice(prefix.length);
    if (!NOT_BASE64.test(data)) return { name, mimeType, data };
  } else if (kind === "url" && value !== "") {
    return KEPT_PATH.test(value) ? { name, mimeType, url: value } : `[Attached link: ${value}]`;
  }
  return `[Not attached, because its content is not readable: ${name}]`;
}

function textIn(record: unknown, field: string): string {
  return textField(record, field) ?? "";
}

/** Converts a file of a prompt to a part of its message. */
export function toPart({ mimeType, name, data, url = "" }: Media): object {
  const source = data === undefined ? { type: "url", value: url, mimeType } : { type: "data", value: data, mimeType };
  return { type: /^(image|audio|video)\//.exec(mimeType)?.[1] ?? "document", source, metadata: { filename: name } };
}

/** Whether a message has the text and the files of a prompt in the log. */
export function isSameContent({ text, files }: Content, prompt: { text: string; attachments?: readonly Media[] }): boolean {
  return text === prompt.text.toWellFormed() && files.map(fileHash).join() === (prompt.attachments ?? []).map(fileHash).join();
}

function fileHash({ data, url = "" }: Media): string {
  return data === undefined ? url.slice(url.lastIndexOf("/") + 1) : createHash("sha256").update(data, "base64").digest("hex");
}

/** Returns an ID of the client as it is stored: unchanged, or its hash if it is too long. */
export function storedId(id: string): string {
  return id.length <= SCALARS.ClientTurnId.maxLength ? id : createHash("sha256").update(id).digest("hex");
}
