import { expect, test } from "vitest";
import { prefersToJson } from "./media-types.ts";

test.each([
  ["text/event-stream", true],
  ["Text/Event-Stream; charset=utf-8", true],
  ["text/event-stream, application/json", true],
  ["application/json;q=0.5, text/event-stream", true],
  ["*/*, text/event-stream", true],
  // Generated clients name every type that they may receive.
  ["application/json, text/event-stream, application/problem+json", false],
  ["text/event-stream;q=0.9, application/json", false],
  ["text/event-stream;q=0", false],
  ["application/json", false],
  ["*/*", false],
  ["", false],
])("%j asks for a stream: %s", (accept, isWanted) => {
  expect(prefersToJson(accept, "text/event-stream")).toBe(isWanted);
});
