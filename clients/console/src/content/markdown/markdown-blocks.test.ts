import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Blocks, footnotesOf, readMarkdown } from "./markdown-blocks.ts";

const PARTS = [
  "# Title",
  "\n",
  "\n\n",
  "text",
  " ",
  "- item",
  "1. one",
  "```ts\n",
  "```",
  "| a | b |\n|---|---|",
  "> quote",
  "\t",
  "**bold",
  "**",
  "    code",
  "$$",
  "\\[",
  "\\]",
  "x^2",
  "[^1]: ",
  "> [!NOTE]",
];

test("a text that arrives in pieces is read like the whole one", async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...PARTS), { maxLength: 30 }), (parts) => {
      let text = "";
      let blocks: Blocks | null = null;
      for (const part of parts) {
        text += part;
        blocks = readMarkdown(text, blocks);
      }
      expect(blocks?.tokens.map(({ raw }) => raw).join("") ?? "").toBe(
        readMarkdown(text, null)
          .tokens.map(({ raw }) => raw)
          .join(""),
      );
      expect(blocks?.tokens.map(({ type }) => type) ?? []).toEqual(readMarkdown(text, null).tokens.map(({ type }) => type));
    }),
  );
});

test("blocks that more text cannot change keep their identity", () => {
  const before = readMarkdown("# One\n\ntwo\n\nthree\n\nfo", null);
  const after = readMarkdown("# One\n\ntwo\n\nthree\n\nfour\n\nfive", before);
  expect(after.tokens.slice(0, 3)).toEqual(before.tokens.slice(0, 3));
  expect(after.tokens[0]).toBe(before.tokens[0]);
  expect(after.tokens[2]).toBe(before.tokens[2]);
  expect(after.tokens.map(({ raw }) => raw).join("")).toBe("# One\n\ntwo\n\nthree\n\nfour\n\nfive");
});

test("a definition that arrives later completes an earlier link, and an earlier one a later link", () => {
  const start = "[one][1]\n\na\n\nb\n\nc\n\n";
  const defined = readMarkdown(`${start}[1]: https://example.com\n\nd\n\ne\n\nf`, readMarkdown(start, null));
  const { tokens } = readMarkdown(`${defined.text} [two][1]`, defined);
  expect([tokens[0], tokens.at(-1)]).toMatchObject([{ tokens: [{ type: "link" }] }, { tokens: [{ type: "text" }, { type: "link" }] }]);
});

test("footnotes are ordered by their first reference, and none is dropped", () => {
  const text = "- a[^B]\n\n| b[^a] c[^b] |\n|---|\n\n[^unused]: One\n[^a]: Two\n[^b]: Three";
  expect(footnotesOf(readMarkdown(text, null)).map(({ label }) => label)).toEqual(["b", "a", "unused"]);
});
