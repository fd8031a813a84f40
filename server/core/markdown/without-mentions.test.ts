import { expect, test } from "vitest";
import { markdownWithoutMentions, withoutCommands, withoutMentions } from "./without-mentions.ts";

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

test.each([
  ["Fixes: acme/shop#12, resolved GH-3", "Fixes: (acme/shop#12), resolved (GH-3)"],
  ["Closing issue #4 and reopens !5", "Closing issue (#4) and reopens (!5)"],
  ["close https://gitlab.example.com/a/b/-/issues/7", "close (https://gitlab.example.com/a/b/-/issues/7)"],
  ["[CI Skip] [no ci] [skip actions] ***NO_CI***\n\nskip-checks: true", "(CI Skip) (no ci) (skip actions) (NO_CI)\n\n(skip-checks true)"],
  ["Bump @types/node for @ada.", "Bump `@types/node` for @\u200bada."],
  ["[SHOP-3] Fix the prefix #1 for ada@example.com (#12)", "[SHOP-3] Fix the prefix #1 for ada@example.com (#12)"],
])("a commit's text commands nothing: %j", (text, expected) => {
  expect([withoutCommands(text), withoutCommands(expected)]).toEqual([expected, expected]);
});
