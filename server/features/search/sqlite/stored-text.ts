import { deflateRawSync, inflateRawSync } from "node:zlib";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { Document } from "../index/document.ts";

/** Length below which compression saves too little. */
const SHORTEST_COMPRESSED = 200;

/** Returns the value of the column `text`. Tool calls are the largest part of an index, and repeat themselves. Pure. */
export function storedTextOf({ type, text }: Document): string | Buffer {
  return type === "tool_call" && text.length >= SHORTEST_COMPRESSED ? deflateRawSync(text) : text;
}

/** Decompresses the column `text` of a row, if it has one. @throws StorageError `corrupt` */
export function withPlainText<Row>(row: Row): Row {
  const { text } = row as { text?: unknown };
  try {
    return Buffer.isBuffer(text) ? { ...row, text: inflateRawSync(text).toString() } : row;
  } catch {
    throw new StorageError("corrupt", "A text of the search index is damaged.");
  }
}
