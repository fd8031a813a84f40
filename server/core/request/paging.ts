import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "./gateway-error.ts";

/** Pagination parameters. */
export interface PageRequest {
  readonly limit: number;
  readonly cursor?: string | undefined;
}

/** A page of a list. */
export interface Page<Item> {
  readonly items: Item[];
  /** Null on the last page. */
  readonly nextCursor: string | null;
}

/** Returns the first page of a list. Use it for an order that none of the functions below has. */
export function paginate<Item>(items: readonly Item[], limit: number, cursorOf: (item: Item) => string): Page<Item> {
  const page = items.slice(0, limit);
  const last = page.at(-1);
  return { items: page, nextCursor: items.length > limit && last !== undefined ? cursorOf(last) : null };
}

/** Reads a page of numbered rows. @param read returns at most `limit` rows below a number, the highest first */
export async function pageNewestFirst<Row extends { readonly number: number }>(
  { limit, cursor }: PageRequest,
  read: (before: number, limit: number) => Promise<readonly Row[]>,
): Promise<Page<Row>> {
  const [before] = cursor === undefined ? [Number.MAX_SAFE_INTEGER] : decodeCursor<[number]>(cursor, ["number"]);
  return paginate(await read(before, limit + 1), limit, ({ number }) => encodeCursor([number]));
}

/** Returns a page of a list in memory, in the order of a unique key. */
export function pageByKey<Item>({ limit, cursor }: PageRequest, all: readonly Item[], keyOf: (item: Item) => string): Page<Item> {
  const after = keyInCursor(cursor);
  const rest = all.filter((item) => keyOf(item) > after).sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
  return paginate(rest, limit, (item) => encodeCursor([keyOf(item)]));
}

/** Reads a page by its offset. Only for lists that change at their end alone; one whose order changes needs a `Listing`. */
export async function pageByOffset<Item>(
  { limit, cursor }: PageRequest,
  read: (offset: number, limit: number) => Promise<readonly Item[]>,
): Promise<Page<Item>> {
  const offset = offsetInCursor(cursor);
  return paginate(await read(offset, limit + 1), limit, () => encodeCursor([offset + limit]));
}

/** Returns the number of items before a page. */
export function offsetInCursor(cursor: string | undefined): number {
  return cursor === undefined ? 0 : decodeCursor<[number]>(cursor, ["number"])[0];
}

/** Returns the key after which a page begins; empty for the first page. */
export function keyInCursor(cursor: string | undefined): string {
  return cursor === undefined ? "" : decodeCursor<[string]>(cursor, ["string"])[0];
}

/** Returns the response with a page. @param present converts an item to the form that clients get */
export async function listed<Item, View>({ items, nextCursor }: Page<Item>, present: (item: Item) => View | Promise<View>) {
  return { status: 200, body: { items: await Promise.all(items.map((item) => present(item))), nextCursor } } as const;
}

/** Separates a position from what a list adds to its cursor. */
export const CURSOR_SEPARATOR = "=";

/** Encodes a position in a list as an opaque cursor. */
export function encodeCursor(position: readonly (string | number)[]): string {
  return Buffer.from(JSON.stringify(position)).toString("base64url");
}

/** Numbers in cursors are sequence numbers, timestamps and counters, so they must be non-negative integers. */
function isCursorPart(part: unknown, type: "string" | "number" | undefined): boolean {
  return type === "number" ? Number.isSafeInteger(part) && (part as number) >= 0 : typeof part === type;
}

/**
 * Decodes a cursor.
 *
 * @param types type of each part
 * @throws GatewayError INVALID_MESSAGE if the cursor was not issued for this list
 */
export function decodeCursor<Position extends readonly (string | number)[]>(
  cursor: string,
  types: readonly ("string" | "number")[],
): Position {
  try {
    const position: unknown = JSON.parse(Buffer.from(cursor, "base64url").toString("utf8"));
    if (Array.isArray(position) && position.length === types.length && position.every((part, index) => isCursorPart(part, types[index]))) {
      return position as unknown as Position;
    }
  } catch {
    // Fall through to the common error.
  }
  throw new GatewayError("INVALID_MESSAGE", "The cursor is invalid for this list. Use nextCursor of the previous page.", {
    details: [{ path: "/cursor", message: "must be a cursor returned by this list" }],
  });
}

/** Returns the first items of a list that fit into a reply (`listBytes`), but at least one. */
export function limitPageBytes<Item>(items: readonly Item[]): Item[] {
  let bytes = 0;
  const end = items.findIndex((item, index) => {
    bytes += Buffer.byteLength(JSON.stringify(item));
    return bytes > LIMITS.listBytes && index > 0;
  });
  return end === -1 ? [...items] : items.slice(0, end);
}
