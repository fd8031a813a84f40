import { expect, test } from "vitest";
import { decodeText, TextFileError } from "./decode-text.ts";
import { blankComments, parseJsonWithComments } from "./json-with-comments.ts";

const TEXT = '{\r\n  "title": "Café – 日本 👍"\r\n}\r\n';

function utf16(text: string, endian: "little" | "big"): Buffer {
  const bytes = Buffer.from(text, "utf16le");
  return endian === "little" ? bytes : bytes.swap16();
}

function refusal(bytes: Uint8Array): string {
  try {
    return `It is read as ${decodeText(bytes, "a.json")}`;
  } catch (error) {
    expect(error).toBeInstanceOf(TextFileError);
    return (error as Error).message;
  }
}

test.each([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-8 with a mark", Buffer.from(`\uFEFF${TEXT}`)],
  ["UTF-16 LE with a mark", utf16(`\uFEFF${TEXT}`, "little")],
  ["UTF-16 BE with a mark", utf16(`\uFEFF${TEXT}`, "big")],
])("%s is read as what was written", (_, bytes) => {
  expect(decodeText(bytes, "a.json")).toBe(TEXT);
});

test("an empty file is an empty text, and one character is one", () => {
  expect(decodeText(Buffer.of(), "a")).toBe("");
  expect(decodeText(Buffer.from("7"), "a")).toBe("7");
});

test("a legacy code page is rejected with the line and the remedy", () => {
  expect(refusal(Buffer.from('{\n  "a": 1,\n  "title": "Caf\xe9"\n}\n', "latin1"))).toBe(
    "a.json, line 3 is not UTF-8. The file has another encoding, or is not text. Save it as UTF-8.",
  );
  expect(refusal(Buffer.from("Caf\xe9", "latin1"))).toContain("a.json, line 1 is not UTF-8.");
});

test("what is no text is rejected as such", () => {
  expect(refusal(Buffer.from("ab\ncd\0"))).toContain("a.json, line 2 is not UTF-8.");
  expect(refusal(Buffer.from([0xff, 0xfe, 0x00, 0xd8]))).toContain("a.json, line 1 is not UTF-16LE.");
  expect(refusal(utf16(TEXT, "little"))).toContain("a.json, line 1 is not UTF-8.");
});

test("comments and trailing commas are passed over, and texts that look like them are kept", () => {
  const text = '// first\n{\n  "url": "http://a/*b*/,]", /* one */ "list": [1, 2,],\n  "last": true, // end\n}\n';
  expect(parseJsonWithComments(text, "a.json")).toEqual({ url: "http://a/*b*/,]", list: [1, 2], last: true });
  expect(blankComments(text)).toHaveLength(text.length);
  expect(() => parseJsonWithComments('{\n  // fine\n  "a" 1\n}', "a.json")).toThrow("a.json, line 3, column 7: This is not valid JSON.");
});

test("invalid JSON that is nested too deeply for a position is still rejected with its file", () => {
  expect(() => parseJsonWithComments("[".repeat(100_000), "a.json")).toThrow("a.json: This is not valid JSON.");
});
