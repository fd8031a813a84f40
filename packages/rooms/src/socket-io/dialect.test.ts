import { expect, test } from "vitest";
import { dialectOf } from "./dialect.ts";

const PYTHON = { t: "1735371329.123456" };

test.each<[string, Record<string, string>, boolean]>([
  ["socket.io-client that polls", { t: "8f3k2a9x" }, true],
  ["socket.io-client on a WebSocket", {}, true],
  ["any client that declines them", { cursors: "0" }, false],
  ["python-socketio", PYTHON, false],
  ["python-socketio that asks for them", { ...PYTHON, cursors: "1" }, true],
  ["python-socketio with extensions", { ...PYTHON, extensions: "1" }, true],
])("cursors for %s", (_client, query, hasCursors) => {
  expect(dialectOf(query).hasCursors).toBe(hasCursors);
});

test("another value of cursors is rejected", () => {
  expect(() => dialectOf({ cursors: "yes" })).toThrow("must be 0 or 1");
});
