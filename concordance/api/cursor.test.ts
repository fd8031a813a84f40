import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeCursor, encodeCursor } from "./cursor.ts";

test("a cursor encodes any key", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "grapheme" }), (key) => {
      expect(decodeCursor(encodeCursor(key))).toBe(key);
    }),
  );
});

test("rejects invalid cursors", () => {
  for (const cursor of [
    "",
    "x",
    "!!",
    Buffer.from('["a"] ').toString("base64url"),
    Buffer.from("[1]").toString("base64url"),
    `${encodeCursor("a")}=`,
  ]) {
    expect(() => decodeCursor(cursor)).toThrow(expect.objectContaining({ code: "INVALID_REQUEST" }));
  }
});
