import { expect, test } from "vitest";
import { detectMediaType, HEAD_BYTES, isShown } from "./media-type.ts";

const PNG = Buffer.from("89504e470d0a1a0a0000", "hex");

test.each([
  ["an image, whatever it is declared as", PNG, "text/html", "image/png"],
  ["a page that claims to be an image", Buffer.from("<script>"), "image/png", "text/plain"],
  ["binary data that claims to be an image", Buffer.from([0, 1]), "image/png", "application/octet-stream"],
  ["TypeScript, which systems take for a video", Buffer.from("export {};"), "video/mp2t", "text/plain"],
  ["text that starts like an image", Buffer.from("GIFs,12"), "text/csv", "text/csv"],
  ["text that starts like a PDF", Buffer.from("%PDFLaTeX"), undefined, "text/plain"],
  ["text without a type", Buffer.from("grüße"), undefined, "text/plain"],
  ["binary data without a type", Buffer.from([0xff, 0]), "", "application/octet-stream"],
  ["a type with parameters", Buffer.from("a,b"), "Text/CSV; charset=utf-8", "text/csv"],
  ["an invalid type", Buffer.from("a"), "text/<b>", "text/plain"],
  ["a drawing", Buffer.from("<svg/>"), "image/svg+xml", "image/svg+xml"],
  ["an archive", Buffer.from("PK\u0003\u0004\0"), "application/zip", "application/zip"],
])("%s has its type", (_, head, declared, type) => {
  expect(detectMediaType(head, declared)).toBe(type);
});

test("text is recognized even if a character is cut off at the end", () => {
  for (let start = 0; start < 4; start++) {
    const head = Buffer.from("a".repeat(start) + "📷".repeat(HEAD_BYTES)).subarray(0, HEAD_BYTES);
    expect(detectMediaType(head, undefined)).toBe("text/plain");
  }
});

test("browsers show nothing that could run", () => {
  for (const type of ["text/html", "image/svg+xml", "application/xhtml+xml", "application/pdf", "text/xml"])
    expect(isShown(type)).toBe(false);
  for (const type of ["image/png", "text/plain"]) expect(isShown(type)).toBe(true);
});
