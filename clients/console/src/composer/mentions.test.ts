import { expect, test } from "vitest";
import { mentionAt, mentionOf, splitAtMentions } from "./mentions.ts";

test.each([
  ["@|", "@", ""],
  ["Fix (@src/ca|", "@src/ca", "src/ca"],
  ["Fix @ca|rt.js. Then", "@cart.js", "ca"],
  ["修正@購物|", "@購物", "購物"],
  ['@"my no|', '@"my no', "my no"],
  ['@"my notes/"|', '@"my notes/"', "my notes/"],
])("%s is completed", (marked, replaced, query) => {
  const draft = marked.replace("|", "");
  const mention = mentionAt(draft, marked.indexOf("|"));
  expect([draft.slice(mention?.start, mention?.end), mention?.query]).toEqual([replaced, query]);
});

test.each(["ada@example", "npm i vite@8", "https://host/@ada", "@cart.js ", '@"my notes.md"'])("%s is not completed", (draft) => {
  expect(mentionAt(draft, draft.length)).toBeNull();
});

test("inserted paths are marked whole, without the punctuation after them", () => {
  const draft = `See ${mentionOf("my notes.md")}and ${mentionOf("src/")}cart.js. Ask ada@example.com.`;
  expect(splitAtMentions(draft).filter((_, index) => index % 2 === 1)).toEqual(['@"my notes.md"', "@src/cart.js"]);
});
