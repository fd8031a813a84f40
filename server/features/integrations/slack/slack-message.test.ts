import * as fc from "fast-check";
import { expect, test } from "vitest";
import { useSample } from "../../../../scripts/test/sample.ts";
import type { Post } from "../conversations/post.ts";
import { plainMessages } from "./plain-messages.ts";
import { type SlackMessage, slackMessages } from "./slack-message.ts";
import { mentionsIn, messageError } from "./testing/message-rules.ts";

const sample = useSample();

const CONTEXT = { author: "<!here>", url: "https://gateway.example/s/1" };
const answer = (markdown: string): Post => ({ kind: "answer", markdown, isComplete: true, activity: null, runningTurn: "t1" });

function expectAccepted(text: string, blocks: SlackMessage["blocks"]): void {
  const form = new URLSearchParams({ channel: "C1", parse: "none", text, blocks: JSON.stringify(blocks) });
  expect([messageError("chat.update", form), ...mentionsIn("chat.update", form)]).toEqual([null]);
}

test("Slack accepts every post, formatted and plain, and none mentions anybody", async () => {
  const piece = fc.constantFrom(
    ...["word ", "\n", "\n\n", "- ", "1. ", "> ", "# ", "```", "|", "|-|", "**", "😀", "&", "<!channel>", "<@U1>", "@here", "[a]: b"],
    ...["[](x)", "![]()", `[a](https://a.example/${"a".repeat(3100)})`],
  );
  const texts = fc
    .tuple(fc.array(piece, { minLength: 1, maxLength: 12 }), fc.constantFrom(1, 1, 1, 8))
    .map(([all, times]) => all.join("").repeat(times));
  const property = fc.property(texts, async (text) => {
    const request = { kind: "request", requestId: "r1", title: text, details: "", isTyped: false, outcome: null } as const;
    const choices = [{ label: text, effect: "reject", answer: { dismissed: true } }] as const;
    const posts: Post[] = [answer(text), { kind: "note", text }, { kind: "prompt", userId: "ada", text }, { ...request, choices }];
    for (const message of (await Promise.all(posts.map((post) => slackMessages("acme", post, CONTEXT)))).flat()) {
      expectAccepted(message.text, message.blocks);
      for (const plain of plainMessages(message, 1)) {
        expectAccepted(plain.text, plain.blocks);
        expectAccepted(plain.withoutBlocks ?? "", []);
      }
    }
  });
  await fc.assert(property, { ...sample.runs(20, 100), examples: [["- \n- a"], ["@here".repeat(1500)], ["&".repeat(5000)], ["[a]: b"]] });
});

test("plain messages have the whole text, the addresses of links and the numbers of lists", async () => {
  const long = "ü😀".repeat(1200);
  const plain = (await slackMessages("acme", answer(`3. [site](https://a.example)\n\n${long}`), CONTEXT)).flatMap((message) =>
    plainMessages(message, 1),
  );
  expect(plain.length).toBeGreaterThan(1);
  expect(plain.map(({ text }) => text).join("")).toBe(`3. site (https://a.example)\n${long}`);
});

test("a request says so if some choices have no button", async () => {
  const choices = Array.from({ length: 30 }, (_, index) => ({ label: `c${index}`, effect: "none" as const, answer: { dismissed: false } }));
  const [message] = await slackMessages(
    "acme",
    { kind: "request", requestId: "r", title: "Which?", details: "", choices, isTyped: false, outcome: null },
    CONTEXT,
  );
  expectAccepted(message?.text ?? "", message?.blocks ?? []);
  expect(JSON.stringify(message)).toContain("24 of 30 choices");
});

test("a request with a long command is accepted after its answer, without buttons, and says that it is shortened", async () => {
  const details = "echo line\n".repeat(2000);
  const outcome = { text: "Rejected", userId: "ada" };
  const post: Post = { kind: "request", requestId: "r", title: details, details, choices: [], isTyped: false, outcome };
  const [message] = await slackMessages("acme", post, CONTEXT);
  expectAccepted(message?.text ?? "", message?.blocks ?? []);
  expect(message?.blocks.map(({ type }) => type)).not.toContain("actions");
  expect(JSON.stringify(message)).toContain("only the beginning");
});

test("an answer that cannot be parsed is shown whole, without formatting", async () => {
  const markdown = `${">".repeat(20_000)}end`;
  const plain = (await slackMessages("acme", answer(markdown), CONTEXT)).flatMap((message) => plainMessages(message, 1));
  expect(
    plain
      .map(({ text }) => text)
      .join("")
      .replaceAll("&gt;", ">")
      .replaceAll("\n", ""),
  ).toBe(markdown);
});
