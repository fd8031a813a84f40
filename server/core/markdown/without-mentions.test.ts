import { expect, test } from "vitest";
import { markdownWithoutMentions, withoutMentions } from "./without-mentions.ts";

const visible = (text: string) => text.replaceAll("\u200b", "|");

test.each([
  ["@channel, (@ada) _@all_ a.@here", "@|channel, (@|ada) _@|all_ a.@|here"],
  ["hello@everyone", "hello@|everyone"],
  ["@**all** @&#99;hannel \\@all", "@|**all** @|&#99;hannel \\@|all"],
  ["&#64;all &#x040;all &commat;all", "&#64;|all &#x040;|all &commat;|all"],
  ["<!channel> <!subteam^S1> <@U1> <@&12>", "<|!channel> <|!subteam^S1> <|@|U1> <|@|&12>"],
  ['<users/all> <at>Ada</at> <chat-user data-email="a">', '<|users/all> <|at>Ada</at> <|chat-user data-email="a">'],
  ["https://https://linear.app/acme/profiles/ada", "https://https://linear.app/acme/|profiles/ada"],
  ["https://example.com/package/@types/node a/@all", "https://example.com/package/%40types/node a/@|all"],
  ["ada@example.com checkout@v4, 1 < 2 @ noon <attach>", "ada@example.com checkout@v4, 1 < 2 @ noon <attach>"],
])("%s mentions nobody", async (text, expected) => {
  expect([withoutMentions(text), await markdownWithoutMentions("acme", text)].map(visible)).toEqual([expected, expected]);
});

test("code in Markdown stays as it is, and what only looks like code does not", async () => {
  const code = "Run `npm i @types/node`:\n\n- now\n  ```ts\n  @Component() // https://example.com/@a\n  ```\n";
  expect(await markdownWithoutMentions("acme", code)).toBe(code);
  expect(visible(await markdownWithoutMentions("acme", "\\`@ada` and `\n\n@eve`"))).toBe("\\`@|ada` and `\n\n@|eve`");
  expect(visible(await markdownWithoutMentions("acme", "`\ufdd00\ufdd1` @ada"))).toContain("@|ada");
  expect(visible(await markdownWithoutMentions("acme", `${">".repeat(10_000)} @ada`))).toContain("@|ada");
});
