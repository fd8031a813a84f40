import { buffer } from "node:stream/consumers";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { boundaryOf, readParts } from "./multipart-reader.ts";

const BOUNDARY = "----x-1";

/** Splits bytes into pieces of the given sizes, as a network does. */
async function* pieces(bytes: Buffer, sizes: readonly number[]): AsyncGenerator<Buffer> {
  for (let at = 0, next = 0; at < bytes.length; next++) {
    const size = sizes[next % sizes.length] ?? 1;
    yield bytes.subarray(at, at + size);
    at += size;
  }
}

/** Encodes a form whose parts have a header `x` and a content. */
function encode(parts: readonly { x: string; content: Buffer }[]): Buffer {
  const encoded = parts.flatMap(({ x, content }) => [Buffer.from(`--${BOUNDARY}\r\nX: ${x}\r\n\r\n`), content, Buffer.from("\r\n")]);
  return Buffer.concat([...encoded, Buffer.from(`--${BOUNDARY}--\r\n`)]);
}

async function read(bytes: Buffer, sizes: readonly number[] = [bytes.length]) {
  const parts: { x: string; content: Buffer }[] = [];
  for await (const { headers, content } of readParts(pieces(bytes, sizes), BOUNDARY)) {
    parts.push({ x: headers.get("x") ?? "", content: await buffer(content) });
  }
  return parts;
}

/** Contents that look like the beginning of a delimiter. */
const tricky = fc
  .array(fc.constantFrom("\r", "\n", "-", "--", "\r\n", `\r\n--${BOUNDARY.slice(0, -1)}`, "a", "\0"), { maxLength: 12 })
  .map((texts) => Buffer.from(texts.join("")));

test("every way of cutting a form into pieces gives the same parts", async () => {
  const part = fc.record({ x: fc.stringMatching(/^[a-z]{1,5}$/), content: tricky });
  const sizes = fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 4 }), sizes, async (parts, cut) => {
      expect(await read(encode(parts), cut)).toEqual(parts);
    }),
    { seed: 1, numRuns: 200 },
  );
});

test("what is not read of a part is skipped, and text around the parts has no meaning", async () => {
  const bytes = Buffer.concat([
    Buffer.from("before\r\n"),
    encode([0, 1].map((x) => ({ x: String(x), content: Buffer.alloc(9) }))),
    Buffer.from("after"),
  ]);
  const names: (string | undefined)[] = [];
  for await (const { headers } of readParts(pieces(bytes, [4]), BOUNDARY)) names.push(headers.get("x"));
  expect(names).toEqual(["0", "1"]);
});

test.each([1, 7, 1000])("the last boundary needs no line break, in pieces of %i", async (size) => {
  const parts = [{ x: "a", content: Buffer.from("some text") }];
  expect(await read(encode(parts).subarray(0, -2), [size])).toEqual(parts);
});

test("a form that is cut off anywhere is an error", async () => {
  const bytes = encode([{ x: "a", content: Buffer.from("some text") }]);
  for (let length = 0; length < bytes.length - 2; length++) {
    await expect(read(bytes.subarray(0, length), [7])).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
  }
});

test("a part whose headers have no end is an error, and is not skipped", async () => {
  const bytes = Buffer.concat([Buffer.from(`--${BOUNDARY}\r\nX: a\r\n`), encode([{ x: "b", content: Buffer.from("text") }])]);
  await expect(read(bytes)).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
});

test("large parts arrive whole, wherever a piece ends near a delimiter", async () => {
  const parts = ["a", "b"].map((x) => ({ x, content: Buffer.alloc(70_000, `\r\n--${x}`) }));
  const bytes = encode(parts);
  for (let size = 70_000; size < 70_050; size++) {
    const found = await read(bytes, [size]);
    expect(found.map(({ content }, index) => parts[index]?.content.equals(content))).toEqual([true, true]);
  }
});

test("headers of a part have a maximum size", async () => {
  await expect(read(encode([{ x: "a".repeat(20_000), content: Buffer.alloc(0) }]), [1000])).rejects.toMatchObject({
    code: "INVALID_MESSAGE",
  });
});

test.each([
  ["multipart/form-data; boundary=abc", "abc"],
  ['Multipart/Form-Data; charset=utf-8; boundary="a b;c"', "a b;c"],
  ["multipart/form-data;boundary=abc; charset=utf-8", "abc"],
])("the boundary of %j is %j", (header, boundary) => {
  expect(boundaryOf(header)).toBe(boundary);
});

test.each([undefined, "", "application/json", "multipart/form-data", "multipart/mixed; boundary=a"])("%j is no form", (header) => {
  expect(() => boundaryOf(header)).toThrow(expect.objectContaining({ code: "INVALID_MESSAGE" }));
});
