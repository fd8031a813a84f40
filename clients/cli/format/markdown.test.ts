import * as fc from "fast-check";
import { expect, test } from "vitest";
import { coloured, harmless, plain, type Style } from "../style.ts";
import { EMPTY_STREAM, formatMarkdown, streamMarkdown } from "./markdown.ts";

const tagged: Style = (look, text) => `<${look} ${text}>`;

test.each([
  ["## Done\n- **a** *b* `c<d`\n> e_f_g & h", "<bold Done>\n• <bold a> <italic b> <cyan c<d>\n│ e_f_g & h"],
  ["[docs](https://a.example)", "docs <dim (https://a.example)>"],
  ["````sh\n# *a*\n```\n````\n*b*", "<dim ````sh>\n# *a*\n```\n<dim ````>\n<italic b>"],
  ["1. Run:\n   ```\n   if a:\n     b\n c\n   ```", "1. Run:\n<dim ```>\nif a:\n  b\nc\n<dim ```>"],
  ["a/__init__.py, __tests__/b and __c__. _d_", "a/__init__.py, __tests__/b and <bold c>. <italic d>"],
  ["| a |\n| - |\n| b | c |", "| a |\n| - |\n| b | c |"],
])("renders %j", (text, expected) => {
  expect(formatMarkdown(text, tagged)).toBe(expected);
});

test("each row of a wrapped quotation has its bar", () => {
  expect(formatMarkdown("> one two three", plain, 10)).toBe("│ one two\n│ three");
});

test("a table has aligned columns", () => {
  expect(formatMarkdown("| a | b |\n|-|-|\n| `long` | c |\nEnd", plain)).toBe("a     b\nlong  c\nEnd");
});

const PIECES = [
  "a",
  "b c",
  " ",
  "\n",
  "*",
  "**",
  "_",
  "`",
  "```",
  "~",
  "# ",
  "|a|\n|-|\n",
  "[",
  "](",
  ")",
  "<",
  "\\",
  "!",
  "www.a.b",
  "&#27;",
];

function streamed(pieces: string[], style: Style): string {
  let stream = EMPTY_STREAM;
  const texts = [...pieces, ""].map((piece) => {
    const next = streamMarkdown(stream, piece, style, piece === "");
    stream = next.stream;
    return next.text;
  });
  return texts.join("").replace(/\n$/, "");
}

test("the division into pieces does not matter", async () => {
  const pieces = fc.array(fc.constantFrom(...PIECES), { size: "medium" });
  await fc.assert(
    fc.property(pieces, (all) => void expect(streamed(all, tagged)).toBe(formatMarkdown(all.join(""), tagged))),
    { numRuns: 200 },
  );
});

test("no control character passes, also if it is divided or encoded", () => {
  const pieces = ["a\x1b", "[2J\x9b\r &#27; `&#27;` [&#x1b;](&#27;) \x1b]0;x\x07\n```\n\x1b[2J"];
  expect(streamed(pieces, plain)).not.toMatch(/(?!\n)\p{Cc}/u);
});

test.each([1, 3, 100])("prose is wrapped between words, and code is not, in pieces of %i characters", (size) => {
  const code = "```\nnpm run a long command\n```\n";
  let [stream, printed] = [EMPTY_STREAM, ""];
  for (const [piece] of `The design rejects all **of** it\n- one two three\n${code}`.matchAll(new RegExp(`.{1,${size}}`, "gs"))) {
    const next = streamMarkdown(stream, piece, coloured, false, 10);
    [stream, printed] = [next.stream, printed + next.text];
  }
  expect(harmless(printed)).toBe(`The design\nrejects\nall of it\n• one two\n  three\n${code}`);
});
