import { fileURLToPath } from "node:url";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Media } from "../../../generated/gateway/types.ts";
import { truncate } from "../../core/security/error-message.ts";
import { isRecord } from "../../core/util/is-record.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import { type Fields, objectsOf, textField } from "./json-fields.ts";
import { relativeLocation } from "./workspace-location.ts";

const TYPE_LENGTH = 255;
const NAME_LENGTH = 200;
const TEXT_TYPE = "text/plain";
const BINARY_TYPE = "application/octet-stream";
/** Maximum size of the media of an update within an event, as base64. Leaves the other half of the event for everything else. */
const INLINE_UNITS = LIMITS.eventBytes / 2;

/** Download paths of content blocks whose data was stored outside the event. Null if the data could not be stored. */
const KEPT = new WeakMap<Fields, string | null>();

/**
 * Returns the media of a content block, or undefined if the block is only text.
 *
 * @param root absolute path of the workspace
 */
export function mediaOf(root: string, block: Fields): Media | undefined {
  switch (block["type"]) {
    case "image":
    case "audio":
      return withData(root, block, block, BINARY_TYPE);
    case "resource": {
      const { resource } = block;
      if (!isRecord(resource)) return undefined;
      return withData(root, block, resource, typeof resource["text"] === "string" ? TEXT_TYPE : BINARY_TYPE);
    }
    case "resource_link": {
      const { size } = block;
      const place = placeOf(root, block);
      const isCounted = typeof size === "number" && Number.isSafeInteger(size) && size >= 0;
      return place === undefined
        ? undefined
        : { mimeType: typeOf(block, BINARY_TYPE), ...place, ...nameOf(block), ...(isCounted ? { size } : {}) };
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
  let room = INLINE_UNITS;
  const large = blocksOf(update).filter((block) => {
    const units = unitsOf(block);
    if (units > room) return true;
    room -= units;
    return false;
  });
  return large.length === 0 ? undefined : keepAll(large, keepFile);
}

async function keepAll(blocks: readonly Fields[], keepFile: AgentContext["keepFile"]): Promise<void> {
  for (const block of blocks) KEPT.set(block, await keepFile(bytesOf(contentsOf(block))));
}

/** Returns the content blocks of an update. */
function blocksOf(update: unknown): Fields[] {
  if (!isRecord(update)) return [];
  const { content } = update;
  return Array.isArray(content) ? objectsOf(objectsOf(content).map((item) => item["content"])) : objectsOf([content]);
}

/** Returns the object with the data of a block. Resources nest it one level deeper. */
function contentsOf(block: Fields): Fields {
  return isRecord(block["resource"]) ? block["resource"] : block;
}

/** Returns the length of a block's data as base64. */
function unitsOf(block: Fields): number {
  if (block["type"] === "text") return 0;
  const { data, blob, text } = contentsOf(block);
  if (typeof text === "string") return Math.ceil((Buffer.byteLength(text) * 4) / 3);
  return [data, blob].reduce<number>((sum, value) => sum + (typeof value === "string" ? value.length : 0), 0);
}

function bytesOf({ data, blob, text }: Fields): Buffer {
  if (typeof text === "string") return Buffer.from(text);
  const base64 = data ?? blob;
  return typeof base64 === "string" ? Buffer.from(base64, "base64") : Buffer.alloc(0);
}

function withData(root: string, block: Fields, contents: Fields, type: string): Media | undefined {
  const bytes = bytesOf(contents);
  if (bytes.length === 0) return undefined;
  const url = KEPT.get(block);
  const head = { mimeType: typeOf(contents, type), size: bytes.length, ...nameOf(block) };
  const place = placeOf(root, contents);
  if (url !== undefined) return { ...head, ...place, ...(url === null ? {} : { url }) };
  return { ...head, ...place, data: bytes.toString("base64") };
}

function typeOf(fields: Fields, fallback: string): string {
  return truncate(textField(fields, "mimeType") ?? fallback, TYPE_LENGTH);
}

function nameOf(fields: Fields): { name?: string } {
  const name = textField(fields, "title") ?? textField(fields, "name");
  return name === undefined ? {} : { name: truncate(name, NAME_LENGTH) };
}

/** Returns the location of a resource: a path in the workspace, or a URL. A URI that starts with `/` is a path. */
function placeOf(root: string, fields: Fields): { path: string } | { url: string } | undefined {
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
