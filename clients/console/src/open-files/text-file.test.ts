import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeText, encodeText, type TextFile } from "./text-file.ts";

const decoded = (bytes: Uint8Array) => decodeText(bytes) as TextFile;

function edited(original: string, edit: (text: string) => string): string {
  const file = decoded(Buffer.from(original));
  return Buffer.from(encodeText(file, edit(file.text))).toString();
}

test("a file that is not edited keeps its bytes, whatever its encoding and line endings", async () => {
  const texts = fc.array(fc.constantFrom("a", "ü", "😀", "\n", "\r\n", "\r", "\ufeff", "\u2028")).map((parts) => parts.join(""));
  await fc.assert(
    fc.property(texts, (text) => {
      const utf16 = () => Buffer.from(`\ufeff${text}`, "utf16le");
      for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16(), utf16().swap16()]) {
        expect(Buffer.from(encodeText(decoded(bytes), decoded(bytes).text))).toEqual(bytes);
      }
    }),
  );
});

test("an edit changes no other line, and new lines get the usual ending", () => {
  expect(edited("\ufeffa\r\nb\r\n", (text) => `new\n${text}`)).toBe("\ufeffnew\r\na\r\nb\r\n");
  expect(edited("a\rb", (text) => `${text}\nc`)).toBe("a\rb\rc");
  expect(edited("a\r\nb\nc\r\n1%\r2%\r\nd", (text) => `new\n${text.replace("b", "B")}`)).toBe("new\r\na\r\nB\nc\r\n1%\r2%\r\nd");
});

test("binary data is no text, other encodings are marked, and a cut character is left out", () => {
  expect([Buffer.from("PK\0"), Buffer.from([0x89, 0x50, 0x1a])].map((bytes) => decodeText(bytes))).toEqual([null, null]);
  expect(decodeText(Buffer.from("Grüße", "latin1"))).toMatchObject({ text: "Grüße", encoding: "unknown" });
  expect(decodeText(Buffer.from("aü").subarray(0, 2), true)).toMatchObject({ text: "a", encoding: "utf-8" });
});
