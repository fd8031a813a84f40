import { methods } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { fieldsAt, isRecord, objectsIn } from "../../../core/util/objects.ts";

/** Size of the start that is kept of a long string, and least size of its end, in bytes. An event need not cut the result again. */
const END_BYTES = 10 * 1024;
/** Size of the line from which arrays lose their middle, in bytes. */
const ARRAYS_FROM = 128 * 1024;
/** Size of the line up to which the texts of diffs stay whole, so that their changes can be found later, in bytes. */
const DIFFS_UP_TO = 2 * LIMITS.agentLineBytes;
const MAX_KEPT_BYTES = DIFFS_UP_TO + LIMITS.agentLineBytes;
/** Room for a note and for the bytes of a character. */
const SPARE_BYTES = 256;

const CUT_NOTE = /… \[\d+ bytes cut\]/;
const DIFF_FIELD = /"(old|new)Text"\s*:\s*"$/;
const ITEMS_NOTE = "[… items cut …]";
/** Has the form of a tool's content, so that it is also shown there. */
const CUT_ITEMS = `${JSON.stringify(textItem(ITEMS_NOTE))},`;
const [QUOTE, BACKSLASH, COMMA, LETTER_U, OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = Buffer.from('"\\,u[]{}');

/** A string that is being read. Positions are those in the kept bytes. */
interface OpenString {
  /** Position from which the next mark is set. */
  markFrom: number;
  /** End of the kept start, and start of the kept end; -1 until they are reached. */
  headEnd: number;
  tailStart: number;
  cutBytes: number;
}

/** An array or object that is being read. */
interface OpenContainer {
  readonly isArray: boolean;
  /** Position from which items are dropped. */
  cutAt?: number;
}

/** Takes a line of JSON that exceeds `agentLineBytes` in pieces, and keeps only both ends of its long strings and arrays. */
export class OversizedLine {
  readonly #kept = Buffer.allocUnsafe(MAX_KEPT_BYTES + SPARE_BYTES);
  readonly #open: OpenContainer[] = [];
  #length = 0;
  #readBytes = 0;
  #string: OpenString | null = null;
  /** Number of bytes that the current escape still has; -1 directly after its backslash. */
  #escapeLeft = 0;

  get bytes(): Buffer {
    return this.#kept.subarray(0, this.#length);
  }

  /** Returns false if the line is too long even so. */
  add(piece: Buffer): boolean {
    this.#readBytes += piece.length;
    for (let at = 0; at < piece.length; at++) {
      if (this.#length >= MAX_KEPT_BYTES || this.#open.length > ARRAYS_FROM) return false;
      const byte = piece[at] as number;
      if (this.#string === null) this.#addStructure(byte);
      else this.#addToString(this.#string, byte);
    }
    return this.#readBytes <= LIMITS.turnBytes;
  }

  #addStructure(byte: number): void {
    this.#kept[this.#length++] = byte;
    if (byte === OPEN_ARRAY || byte === OPEN_OBJECT) this.#open.push({ isArray: byte === OPEN_ARRAY });
    else if (byte === CLOSE_ARRAY || byte === CLOSE_OBJECT) this.#open.pop();
    else if (byte === COMMA && this.#length > ARRAYS_FROM) this.#dropItems(this.#open.at(-1));
    else if (byte === QUOTE) {
      const isDiff = DIFF_FIELD.test(this.#kept.toString("latin1", Math.max(0, this.#length - 16), this.#length));
      this.#string = { markFrom: Math.max(this.#length + END_BYTES, isDiff ? DIFFS_UP_TO : 0), headEnd: -1, tailStart: -1, cutBytes: 0 };
    }
  }

  #dropItems(container: OpenContainer | undefined): void {
    if (!container?.isArray) return;
    container.cutAt ??= this.#length;
    if (this.#length - container.cutAt > 4 * END_BYTES) this.#length = container.cutAt + this.#kept.write(CUT_ITEMS, container.cutAt);
  }

  #addToString(string: OpenString, byte: number): void {
    if (this.#escapeLeft === -1) this.#escapeLeft = byte === LETTER_U ? 4 : 0;
    else if (this.#escapeLeft > 0) this.#escapeLeft--;
    else if (byte === QUOTE) this.#endString(string);
    else {
      const startsCharacter = (byte & 0xc0) !== 0x80;
      if (this.#length >= string.markFrom && startsCharacter) this.#mark(string);
      if (byte === BACKSLASH) this.#escapeLeft = -1;
    }
    this.#kept[this.#length++] = byte;
  }

  /** Notes a position between two characters, and drops what lies between the previous two. */
  #mark(string: OpenString): void {
    const { headEnd, tailStart } = string;
    if (tailStart !== -1) {
      this.#length = headEnd + this.#kept.copy(this.#kept, headEnd, tailStart, this.#length);
      string.cutBytes += tailStart - headEnd;
    }
    if (headEnd === -1) string.headEnd = this.#length;
    else string.tailStart = this.#length;
    string.markFrom = this.#length + END_BYTES;
  }

  #endString({ headEnd, cutBytes }: OpenString): void {
    this.#string = null;
    if (cutBytes === 0) return;
    const note = Buffer.from(`… [${cutBytes} bytes cut]\\n`);
    this.#kept.copy(this.#kept, headEnd + note.length, headEnd, this.#length);
    this.#length += note.copy(this.#kept, headEnd);
  }
}

/**
 * Replaces the content of a shortened message that would mislead: damaged media, and diffs whose change may be in the gap. Returns false
 * unless the message reports a tool call, which is only displayed. Anything else, such as a file to write, must not be used in part.
 */
export function repairToolCall(message: { readonly method: string; readonly raw: unknown }): boolean {
  const isRequest = message.method === methods.client.session.requestPermission;
  const call: Record<string, unknown> = fieldsAt(message.raw, "params", isRequest ? "toolCall" : "update");
  const isReport = call["sessionUpdate"] === "tool_call" || call["sessionUpdate"] === "tool_call_update";
  if (!isRequest && !(message.method === methods.client.session.update && isReport)) return false;
  if (Array.isArray(call["content"])) call["content"] = objectsIn(call["content"]).map(repaired);
  return true;
}

/** Whether a small value may have lost a part in an `OversizedLine`. */
export function hasGap(value: unknown): boolean {
  const json = JSON.stringify(value);
  return CUT_NOTE.test(json) || json.includes(ITEMS_NOTE);
}

function repaired(item: Readonly<Record<string, unknown>>): object {
  const { oldText, newText, content } = item;
  if (typeof oldText === "string" && (isCut(oldText) || isCut(newText))) {
    return { ...item, oldText: "[… the old text is too large to show …]\n", newText: "[… the new text is too large to show …]\n" };
  }
  const isDamaged = isRecord(content) && (isCut(content["data"]) || isCut(fieldsAt(content, "resource")["blob"]));
  return isDamaged ? textItem("[media left out: too large]") : item;
}

function isCut(value: unknown): boolean {
  return typeof value === "string" && CUT_NOTE.test(value.slice(-4 * END_BYTES));
}

function textItem(text: string): object {
  return { type: "content", content: { type: "text", text } };
}
