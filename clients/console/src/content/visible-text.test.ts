import type { VNode } from "preact";
import { expect, test } from "vitest";
import { subjectOf } from "../../../shared/request-subject.ts";
import { visibleText } from "./visible-text.tsx";

/** Returns a text as people read it, with its marks in brackets. */
function read(text: string): string {
  const parts = [visibleText(text)].flat() as (string | VNode<{ children: string }>)[];
  return parts.map((part) => (typeof part === "string" ? part : `[${part.props.children}]`)).join("");
}

test.each([
  ["plain text,\twith lines\nand emoji 👩‍💻 👍🏽 ❤️", "plain text,\twith lines\nand emoji 👩‍💻 👍🏽 ❤️"],
  ["Windows\r\nlines\r", "Windows\r\nlines\r"],
  ["hid\rden", "hid[U+000D]den"],
  ["\u001b[31mred\u0000", "[U+001B][31mred[U+0000]"],
  ["zero\u200bwidth\ufeff, joined\u200dletters", "zero[U+200B]width[U+FEFF], joined[U+200D]letters"],
  ["soft\u00adhyphen and line\u2028end", "soft[U+00AD]hyphen and line[U+2028]end"],
  ["filler\u3164and tags\u{e0041}", "filler[U+3164]and tags[U+E0041]"],
  ["مرحبا שלום", "مرحبا שלום"],
])("%j reads %j", (text, expected) => {
  expect(read(text)).toBe(expected);
});

test.each(["\u061c", "\u200e", "\u200f", "\u202a", "\u202b", "\u202c", "\u202d", "\u202e", "\u2066", "\u2067", "\u2068", "\u2069"])(
  "a command cannot hide its order behind %j",
  (character) => {
    const { text } = subjectOf({ title: "Clean up", input: { command: `rm -rf ${character}txt.pmt/` } }, {});
    const mark = `[U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}]`;
    expect(read(text)).toBe(`rm -rf ${mark}txt.pmt/`);
  },
);
