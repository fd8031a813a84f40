import { expect, test } from "vitest";
import { fileText } from "./file-text.ts";

const TEXT = "Grüße\r\n";
const UTF_16 = Buffer.from(`\ufeff${TEXT}`, "utf16le");

test.each([
  ["UTF-8", Buffer.from(TEXT), TEXT],
  ["UTF-8 with a byte order mark", Buffer.from(`\ufeff${TEXT}`), TEXT],
  ["UTF-8 that is cut within a character", Buffer.from(`${TEXT}漢`).subarray(0, -1), TEXT],
  ["UTF-8 with a damaged byte", Buffer.concat([Buffer.from(TEXT), Buffer.from([0xff, 0x41])]), `${TEXT}\ufffdA`],
  ["UTF-16", UTF_16, TEXT],
  ["UTF-16, big-endian", Buffer.from(UTF_16).swap16(), TEXT],
  ["Windows-1252", Buffer.from(TEXT, "latin1"), TEXT],
  ["binary with a zero", Buffer.from("a\0b"), ""],
  ["binary without one", Buffer.from([0x89, 0x01, 0x41]), ""],
])("a file in %s has its text", (_, bytes, text) => {
  expect(fileText(bytes)).toBe(text);
});
