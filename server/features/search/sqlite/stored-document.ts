import { deflateRawSync, inflateRawSync } from "node:zlib";
import { parse, stringify, validate } from "uuid";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { COLUMNS, type Document, sessionAudience } from "../index/document.ts";

/** Length below which compression saves too little. */
const SHORTEST_COMPRESSED = 200;

export const USUAL_AUDIENCE = sessionAudience(null);

/** Returns the values of a row of `stored_documents`, in the order of `COLUMNS`. Pure. */
export function storedValuesOf(source: string, document: Document): unknown[] {
  const { subject, audience, turnId } = document;
  const stored = {
    ...document,
    subject: subject === source ? null : subject,
    audience: audience === USUAL_AUDIENCE ? null : audience,
    turnId: turnId !== null && validate(turnId) && turnId === turnId.toLowerCase() ? Buffer.from(parse(turnId)) : turnId,
    text: storedTextOf(document),
  };
  return COLUMNS.map((column) => stored[column]);
}

/** Returns the value of the column `text`. Tool calls are the largest part of an index, and repeat themselves. Pure. */
function storedTextOf({ type, text }: Document): string | Buffer {
  return type === "tool_call" && text.length >= SHORTEST_COMPRESSED ? deflateRawSync(text) : text;
}

/** Decodes the columns `text` and `turnId` of a row, if it has them. @throws StorageError `corrupt` */
export function decodeRow<Row>(row: Row): Row {
  const { text, turnId } = row as { text?: unknown; turnId?: unknown };
  try {
    const plain = Buffer.isBuffer(text) ? { ...row, text: inflateRawSync(text).toString() } : row;
    return Buffer.isBuffer(turnId) ? { ...plain, turnId: stringify(turnId) } : plain;
  } catch {
    throw new StorageError("corrupt", "A text of the search index is damaged.");
  }
}
