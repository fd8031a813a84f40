import { expect, test } from "vitest";
import { withoutEntities } from "./entities.ts";

test.each([
  ["a &amp; b &lt;i&gt;", "a & b <i>"],
  ["&#39;&#x27;&#128512;", "''😀"],
  ["&unknown; &; & &#0; &#1114112;", "&unknown; &; & &#0; &#1114112;"],
  ["&amp;lt;", "&lt;"],
])("%j reads %j", (text, expected) => {
  expect(withoutEntities(text)).toBe(expected);
});
