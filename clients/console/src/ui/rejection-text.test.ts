import { expect, test } from "vitest";
import { rejectionText } from "./rejection-text.ts";

test.each([
  ["INVALID_MESSAGE", "Add a SKILL.md.", "/body", "Add a SKILL.md."],
  ["INVALID_MESSAGE", "Add a SKILL.md.", "", "Add a SKILL.md."],
  ["CONFLICT", "The branch exists.", "/body/replaces", "The branch exists."],
  ["INVALID_MESSAGE", "The request does not match its schema.", "/body/tags/0", "tags must be valid."],
  ["INVALID_MESSAGE", "The server rejects it.", "/body/location", "The URL must be valid. The server rejects it."],
  ["INVALID_MESSAGE", "The location must be valid. Use https.", "/body/location", "The URL must be valid. Use https."],
])("%s with the reason %j at %j reads %j", (code, message, path, text) => {
  expect(rejectionText({ code, message, details: [{ path, message: "must be valid" }] }, { location: "The URL" })).toBe(text);
});
