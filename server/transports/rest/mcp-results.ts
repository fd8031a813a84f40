import { hash } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { McpRange } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { escapePointer } from "../../core/util/escaping.ts";

/* Fits the results of tools into the context of a model. Sizes are bytes of JSON. Pure. */

export type Fields = Readonly<Record<string, unknown>>;

/** The call that returns a result again. */
export interface Repetition {
  /** Another tool; by default the same one, with the same arguments. */
  readonly tool?: string;
  /** Arguments to add. */
  readonly added: Fields;
}

/** A value that a result does not have completely. */
interface Cut {
  readonly total: number;
  readonly range: McpRange;
}

/** Room for the body of a shortened result. The rest is for its note. */
const BODY_BYTES = LIMITS.mcpResultBytes - 512;
/** Room that a long item of a page keeps. */
const ITEM_BYTES = 4096;
/** Room for an entry of `truncated`, without its field and the added arguments. */
const ENTRY_BYTES = 128;
/** Room below which a value is left out, instead of being shortened. */
const MIN_BYTES = 256;
/** Maximum size of a pointer to a shortened value. A longer one would not be a valid range. */
const POINTER_BYTES = 512;

/**
 * Returns the number of items with which a page fits, once long ones are shortened; null if it needs no fewer.
 *
 * @param keepsLast whether a smaller page has the last items of this one
 */
export function smallerLimit(body: Fields, keepsLast: boolean): number | null {
  const { items } = body;
  if (!Array.isArray(items) || sizeOf(body) <= LIMITS.mcpResultBytes) return null;
  const sizes = (keepsLast ? items.toReversed() : items).map((item) => Math.min(sizeOf(item), ITEM_BYTES) + 1);
  const count = countFitting(sizes, BODY_BYTES - sizeOf({ ...body, items: [] }));
  return count < items.length ? Math.max(count, 1) : null;
}

/** Shortens the longest values of a body that is too large, and lists them. @param repetition null if no call returns the body again */
export function fitResult(body: Fields, repetition: Repetition | null): Fields {
  if (sizeOf(body) <= LIMITS.mcpResultBytes) return body;
  const cuts: Cut[] = [];
  const shortened = shorten(body, "", BODY_BYTES, ENTRY_BYTES + sizeOf(repetition?.added ?? {}), cuts) as Fields;
  const call = repetition?.tool === undefined ? "repeat this call, and add the arguments" : `call ${repetition.tool} with the arguments`;
  return {
    note: `The values in "truncated" are incomplete.${repetition === null ? "" : ` To read one, ${call} in its "next".`}`,
    truncated: cuts.map(({ total, range }) => ({ field: range.field, total, next: repetition && { ...repetition.added, range } })),
    ...shortened,
  };
}

/** Returns a range of a value in a body, as far as it fits. @throws GatewayError INVALID_MESSAGE, CONFLICT */
export function readRange(body: Fields, range: McpRange, added: Fields): Fields {
  const { field, offset = 0, length = LIMITS.mcpResultBytes } = range;
  const value = field.split("/").slice(1).reduce<unknown>(childOf, body);
  const text = value === undefined ? null : textOf(value);
  if (range.hash !== undefined && (text === null || range.hash !== hashOf(text))) {
    throw new GatewayError("CONFLICT", "The value has changed or moved. Repeat the call without a range.");
  }
  if (text === null) throw invalidField("/range/field", "must point to a value of the result");
  if (offset > text.length) throw invalidField("/range/offset", `must not exceed the length of the value, ${text.length}`);
  const start = splitsPair(text, offset) ? offset - 1 : offset;
  const wanted = text.slice(start, offset + length + Number(splitsPair(text, offset + length)));
  const content = prefixOf(wanted, BODY_BYTES - 2 * sizeOf(field) - sizeOf(added));
  const end = start + content.length;
  const next = end === text.length ? null : { ...added, range: { field, offset: end, length: range.length, hash: hashOf(text) } };
  return { field, offset: start, total: text.length, next, content };
}

/** Returns a value that fits into some room together with the entries for its cuts, and adds these to `cuts`. */
function shorten(value: unknown, field: string, room: number, entryBytes: number, cuts: Cut[]): unknown {
  if (sizeOf(value) <= room) return value;
  const entryFor = (pointer: string) => entryBytes + 2 * sizeOf(pointer);
  const cut = (text: string, offset: number) => cuts.push({ total: text.length, range: { field, offset, hash: hashOf(text) } });
  if (typeof value === "string") {
    const kept = prefixOf(value, room - entryFor(field));
    cut(value, kept.length);
    return kept;
  }
  const isList = Array.isArray(value);
  const pointerTo = (key: string) => `${field}/${escapePointer(key)}`;
  const join = (entries: [string, unknown][]) => (isList ? entries.map(([, child]) => child) : Object.fromEntries(entries));
  const entries = Object.entries(value as object);
  const parts = entries.map(([key, child]) => ({ key, size: sizeOf(child), frame: isList ? 1 : sizeOf(key) + 2 }));
  const sizes = parts.map(({ size }) => size);
  const share = fairShare(sizes, room - parts.reduce((sum, { frame }) => sum + frame, 1));
  const hasRoom = (pointer: string) => sizeOf(pointer) <= POINTER_BYTES && share - entryFor(pointer) >= MIN_BYTES;
  if (parts.every(({ key, size }) => size <= share || hasRoom(pointerTo(key)))) {
    return join(entries.map(([key, child]) => [key, shorten(child, pointerTo(key), share, entryBytes, cuts)]));
  }
  cut(textOf(value), 0);
  const framed = parts.map(({ size, frame }) => size + frame);
  return join(entries.slice(0, countFitting(framed, room - entryFor(field) - 2)));
}

/** Returns the size to which the largest values have to shrink, so that all fit into some room. */
function fairShare(sizes: readonly number[], room: number): number {
  let left = room;
  for (const [index, size] of sizes.toSorted((one, other) => one - other).entries()) {
    const share = Math.floor(left / (sizes.length - index));
    if (size > share) return share;
    left -= size;
  }
  return room;
}

function countFitting(sizes: readonly number[], room: number): number {
  let left = room;
  const end = sizes.findIndex((size) => {
    left -= size;
    return left < 0;
  });
  return end === -1 ? sizes.length : end;
}

function prefixOf(text: string, room: number): string {
  const characters = [...text.slice(0, room)];
  const sizes = characters.map((character) => sizeOf(character) - 2);
  return characters.slice(0, countFitting(sizes, room - 2)).join("");
}

/** Whether an index is between the halves of a surrogate pair. */
function splitsPair(text: string, index: number): boolean {
  return (text.codePointAt(index - 1) ?? 0) > 0xffff;
}

function childOf(parent: unknown, segment: string): unknown {
  const key = segment.replaceAll("~1", "/").replaceAll("~0", "~");
  return typeof parent === "object" && parent !== null && Object.hasOwn(parent, key) ? (parent as Fields)[key] : undefined;
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}

function hashOf(text: string): string {
  return hash("sha256", text).slice(0, 12);
}

function sizeOf(value: unknown): number {
  return Buffer.byteLength(JSON.stringify(value));
}
