import { expect, test } from "vitest";
import { SessionsRunTurn_body } from "../../../generated/gateway/body-validators.js";
import { contentOf } from "./content.ts";

const image = (type: string, value: string) => ({ type: "image", source: { type, value, mimeType: "image/png" } });

test.each([
  image("data", "AAAA"),
  image("data", "data:image/png;base64,AAAA"),
  { type: "image", source: { type: "url", value: "data:image/png;base64,AAAA" } },
  { type: "binary", mimeType: "image/png", data: "AAAA" },
])("%j is an attachment", (part) => {
  expect(contentOf({ content: [part] }).files).toEqual([{ name: "image.png", mimeType: "image/png", data: "AAAA" }]);
});

test.each([
  [image("url", "https://example.com/a.png"), "Attached link: https://example.com/a.png"],
  [image("file", "file-1"), "not readable"],
  [image("data", "%%%"), "not readable"],
  [null, "not readable"],
])("%j is a note", (part, note) => {
  expect(contentOf({ content: [part] })).toEqual({ text: expect.stringContaining(note), files: [] });
});

test("a message has as many files as a turn accepts, and names the others", () => {
  const { text, files } = contentOf({ content: Array(30).fill(image("data", "AAAA")) });
  expect(text).toContain("Not attached");
  expect([files, [...files, files[0]]].map((attachments) => SessionsRunTurn_body({ text, attachments }))).toEqual([true, false]);
});
