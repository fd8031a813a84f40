import type { ContentBlock, EmbeddedResource, ResourceLink, TextResourceContents } from "@agentclientprotocol/sdk";
import { SessionsRunTurn_body } from "../../../../generated/gateway/body-validators.js";
import { PATHS } from "../../../../generated/gateway/paths.ts";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { Attachment } from "../../../../generated/gateway/types.ts";
import { codePoints, explain } from "../../../../generated/runtime/validation.ts";
import { percentDecoded } from "../../../../packages/strings/percent-decoding.ts";
import { defaultFileName, FILES_ONLY } from "../../../agents/runtime/store-attachment.ts";
import { type GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { fenced } from "../../../core/util/escaping.ts";
import { workspacePathOf } from "./client-folder.ts";

const TEXT_TYPE = "text/plain";
const BINARY_TYPE = "application/octet-stream";
/** URI of an uploaded file, or of its content. */
const UPLOADED = new RegExp(`^/(?:.*/)?${PATHS["Files.read"].slice(1).replace("{fileId}", "([0-9a-f-]{36})")}(?:/content)?$`, "i");
/** Path of a validation error in an attachment. */
const ATTACHMENT = /^\/attachments\/(\d+)(?:\/(\w+))?/;
/** Text after which a link needs no space. */
const OPENS = /[\s([{"'`<]$/;
/** Text before which a link needs a space. */
const BEGINS = /^[\p{L}\p{N}([{]/u;

/** Maximum length of a name, in UTF-16 units. Fits the limits of file systems in any encoding. */
const MAX_ATTACHMENT_NAME_UNITS = 80;

/** Text and attachments of a turn. */
export interface TurnPrompt {
  readonly text: string;
  readonly attachments: Attachment[];
}

/**
 * Converts the content blocks of a prompt to the input of a turn.
 *
 * - Texts are joined, each on its own line.
 * - Links are inserted in place, as `[name](uri)`. For a file in the client's folder, the URI is replaced by its path in the
 *   workspace.
 * - A link to an uploaded file attaches that file.
 * - Embedded text files are inserted as a link. Their contents follow at the end as long as they fit into the maximum length
 *   of a prompt; the others are attached.
 * - Images, audio and embedded binary files are attached.
 *
 * @param blocks valid according to the protocol's schema
 * @param cwd absolute path of the client's folder
 * @throws GatewayError INVALID_MESSAGE if the prompt is empty or exceeds the limits of a turn
 */
export function toTurnPrompt(blocks: readonly ContentBlock[], cwd: string): TurnPrompt {
  const reader = new PromptReader(cwd);
  for (const [index, block] of blocks.entries()) reader.take(block, index);
  return reader.read();
}

class PromptReader {
  readonly #cwd: string;
  readonly #names = new AttachmentNames();
  readonly #files: { readonly resource: TextResourceContents; readonly index: number }[] = [];
  readonly #attachments: Attachment[] = [];
  /** Index of each attachment's content block. */
  readonly #origins: number[] = [];
  #text = "";
  #endsInLink = false;

  constructor(cwd: string) {
    this.#cwd = cwd;
  }

  take(block: ContentBlock, index: number): void {
    switch (block.type) {
      case "text":
        this.#addText(block.text);
        break;
      case "resource_link":
        this.#linked(block, index);
        break;
      case "resource":
        this.#embedded(block, index);
        break;
      case "image":
        this.#attach(block.uri, block.mimeType, block.data, index);
        break;
      case "audio":
        this.#attach(null, block.mimeType, block.data, index);
        break;
    }
  }

  /** @throws GatewayError INVALID_MESSAGE */
  read(): TurnPrompt {
    const contents = this.#contents();
    const text = this.#text + contents || (this.#attachments.length > 0 ? FILES_ONLY : "");
    if (text === "") throw invalidField("/prompt", "must not be empty");
    this.#check(text);
    return { text, attachments: this.#attachments };
  }

  #addText(text: string): void {
    if (text === "") return;
    if (this.#endsInLink) this.#text += BEGINS.test(text) ? " " : "";
    else if (this.#text !== "") this.#text += "\n";
    this.#text += text;
    this.#endsInLink = false;
  }

  #linked({ name, uri, mimeType }: ResourceLink, index: number): void {
    const [, fileId] = UPLOADED.exec(uri) ?? [];
    if (fileId === undefined) {
      this.#link({ name, uri });
      return;
    }
    this.#attachments.push({ fileId, ...(name === "" ? {} : { name }), ...(mimeType ? { mimeType } : {}) });
    this.#origins.push(index);
  }

  #link({ name, uri }: Pick<ResourceLink, "name" | "uri">): void {
    const apart = this.#text === "" || OPENS.test(this.#text) ? "" : " ";
    this.#text += `${apart}[${name.replace(/\s+/g, " ")}](${this.#targetOf(uri)})`;
    this.#endsInLink = true;
  }

  #embedded({ resource }: EmbeddedResource, index: number): void {
    if ("blob" in resource) {
      this.#attach(resource.uri, resource.mimeType || BINARY_TYPE, resource.blob, index);
      return;
    }
    this.#link({ name: this.#targetOf(resource.uri), uri: resource.uri });
    this.#files.push({ resource, index });
  }

  /** Returns the contents of the embedded text files that fit. Attaches the others. */
  #contents(): string {
    let contents = "";
    let room = SCALARS.Prompt.maxLength - codePoints(this.#text);
    for (const { resource, index } of this.#files) {
      const { uri, text, mimeType } = resource;
      const content = `\n\n${this.#targetOf(uri)}\n${fenced(text)}`;
      const length = codePoints(content);
      if (length <= room) {
        contents += content;
        room -= length;
      } else {
        this.#attach(uri, mimeType || TEXT_TYPE, Buffer.from(text).toString("base64"), index);
      }
    }
    return contents;
  }

  #targetOf(uri: string): string {
    return workspacePathOf(this.#cwd, uri) ?? uri;
  }

  #attach(uri: string | null | undefined, mimeType: string, data: string, index: number): void {
    this.#attachments.push({ name: this.#names.take(uri, mimeType), mimeType, data });
    this.#origins.push(index);
  }

  /** Applies the same limits as for turns that are started over REST. */
  #check(text: string): void {
    if (SessionsRunTurn_body({ text, attachments: this.#attachments })) return;
    throw this.#rejection(text, explain(SessionsRunTurn_body.errors)[0]);
  }

  /** Converts a validation error of the turn to one of the prompt's content blocks. */
  #rejection(text: string, detail = { path: "", message: "is not valid" }): GatewayError {
    const { maxLength } = SCALARS.Prompt;
    const [, attachment, field = ""] = ATTACHMENT.exec(detail.path) ?? [];
    if (attachment !== undefined) return invalidField(`/prompt/${this.#origins[Number(attachment)]}`, `${field} ${detail.message}`.trim());
    if (detail.path === "/text" && codePoints(text) > maxLength) {
      const summary = `The prompt has ${codePoints(text)} characters, and exceeds the maximum of ${maxLength}. Attach long texts as files.`;
      return invalidField("/prompt", detail.message, summary);
    }
    return invalidField("/prompt", detail.path === "/attachments" ? `attachments ${detail.message}` : detail.message);
  }
}

/** Assigns unique and safe file names to the attachments of a prompt. */
class AttachmentNames {
  readonly #taken = new Set<string>();

  /**
   * Returns an unused name.
   *
   * @param uri the client's URI or name of the attachment, whose last segment becomes the name
   * @param mimeType determines the name if there is no usable URI
   */
  take(uri: string | null | undefined, mimeType: string): string {
    const name = safeName(lastUriSegment(uri ?? "")) || defaultFileName(mimeType);
    const dot = name.lastIndexOf(".");
    const [stem, extension] = dot > 0 ? [name.slice(0, dot), name.slice(dot)] : [name, ""];
    let free = name;
    for (let number = 2; this.#taken.has(free.toLowerCase()); number++) free = `${stem}-${number}${extension}`;
    this.#taken.add(free.toLowerCase());
    return free;
  }
}

/** Returns the last segment of a path or URI, decoded, without query and fragment. */
function lastUriSegment(uri: string): string {
  const parts = uri.replace(/[?#].*$/s, "").split(/[\\/]/);
  return percentDecoded(parts.findLast((part) => part !== "") ?? "");
}

/** Removes folders, leading dots and control characters. Returns an empty text if no letter or digit is left. */
function safeName(name: string): string {
  const plain = name.replace(/[^\p{L}\p{M}\p{N}._ -]/gu, "_").replace(/^[. ]+/, "");
  const short = plain.slice(-MAX_ATTACHMENT_NAME_UNITS).toWellFormed().replaceAll("\uFFFD", "").trim();
  return /[\p{L}\p{N}]/u.test(short) ? short : "";
}
