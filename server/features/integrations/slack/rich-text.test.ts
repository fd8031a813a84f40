import * as fc from "fast-check";
import { expect, test } from "vitest";
import { preformatted, type RichElement, richText } from "./rich-text.ts";

const textOf = (parts: readonly (readonly RichElement[])[]) =>
  parts
    .flat()
    .flatMap((element) => (element.type === "rich_text_list" ? element.elements.flatMap(({ elements }) => elements) : element.elements))
    .map(({ text }) => text)
    .join("");

test("Markdown becomes rich text", () => {
  const markdown =
    "# Plan\n\nSome **bold _both_** `code` and [a link](https://example.com).\n\n1. one\n2. two\n   - inner\n\n```sh\nls *\n```\n\n> quote\n\n- [x] done";
  expect(richText(markdown)).toEqual([
    [
      {
        type: "rich_text_section",
        elements: [
          { type: "text", text: "Plan", style: { bold: true } },
          { type: "text", text: "\n" },
        ],
      },
      {
        type: "rich_text_section",
        elements: [
          { type: "text", text: "Some " },
          { type: "text", text: "bold ", style: { bold: true } },
          { type: "text", text: "both", style: { bold: true, italic: true } },
          { type: "text", text: " " },
          { type: "text", text: "code", style: { code: true } },
          { type: "text", text: " and " },
          { type: "link", url: "https://example.com", text: "a link" },
          { type: "text", text: "." },
          { type: "text", text: "\n" },
        ],
      },
      list("ordered", 0, "one"),
      { ...list("ordered", 0, "two"), offset: 1 },
      list("bullet", 1, "inner"),
      { type: "rich_text_preformatted", elements: [{ type: "text", text: "ls *" }] },
      { type: "rich_text_quote", elements: [{ type: "text", text: "quote" }] },
      list("bullet", 0, "☑ ", "done"),
    ],
  ]);
});

function list(style: string, indent: number, ...texts: string[]) {
  return {
    type: "rich_text_list",
    style,
    indent,
    elements: [{ type: "rich_text_section", elements: texts.map((text) => ({ type: "text", text })) }],
  };
}

test("nothing that an agent writes becomes a mention, an unsafe link or an emoji", () => {
  const elements = richText("<!channel> <@U1> @here :smile: [x](javascript:alert(1))").flat();
  expect(new Set(elements.flatMap((element) => element.elements.map(({ type }) => type)))).toEqual(new Set(["text"]));
  expect(textOf([elements])).toContain("<!channel> <@U1> @here :smile:");
});

test("a long text is divided into messages that Slack accepts, without a loss", async () => {
  const word = fc.constantFrom("word ", "\n", "ü", "😀", "longer-word-without-space", '"', "- ", "`");
  const long = fc
    .tuple(fc.array(word, { maxLength: 400 }), fc.integer({ min: 1, max: 40 }))
    .map(([words, times]) => words.join("").repeat(times));
  await fc.assert(
    fc.property(long, (text) => {
      const parts = preformatted(text);
      expect(textOf(parts)).toBe(text);
      for (const part of [...parts, ...richText(text)]) expect(JSON.stringify(part).length).toBeLessThan(12_000);
      expect(textOf(parts).isWellFormed()).toBe(true);
    }),
    { numRuns: 50 },
  );
});

test("more text leaves earlier messages as they are", () => {
  const text = Array.from({ length: 400 }, (_line, index) => `Paragraph ${index} with some words in it.`).join("\n\n");
  const whole = richText(text);
  expect(whole.length).toBeGreaterThan(2);
  const half = richText(text.slice(0, text.length / 2));
  expect(whole.slice(0, half.length - 1)).toEqual(half.slice(0, -1));
});
