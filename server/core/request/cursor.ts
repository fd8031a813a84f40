import { GatewayError } from "./gateway-error.ts";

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
