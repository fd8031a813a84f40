import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { readLabels } from "./github-answer.ts";
import { postBody, splitTitle } from "./post-text.ts";
import { parseMarker } from "./stored-post.ts";

const POSTER = { automationId: randomUUID(), runId: randomUUID() };

test("a post mentions no user and no team, and keeps code and email addresses", async () => {
  const text = (await postBody("acme", "@ada (@acme/security) &#64;ada `@types/node` ada@example.com", POSTER)).split("\n\n")[1];
  expect(text?.replaceAll("\u200b", "|")).toBe("@|ada (@|acme/security) &#64;|ada `@types/node` ada@example.com");
});

test("an answer is shortened only beyond GitHub's limit, with a note, and cutting makes no mention", async () => {
  const room = 65_536 - (await postBody("acme", "", POSTER)).length;
  expect(await postBody("acme", "a".repeat(room), POSTER)).toMatch(/a$/);
  const cutCode = `${"a".repeat(room - 200)} \`@ada ${"b".repeat(500)}\``;
  for (const answer of ["a".repeat(room + 1), "@ada ".repeat(room / 5), "😀".repeat(room), cutCode]) {
    const body = await postBody("acme", answer, POSTER);
    expect([body.length <= 65_536, body.length > 50_000, body.isWellFormed(), body.includes("@ada")]).toEqual([true, true, true, false]);
    expect(body).toMatch(/^<!--.*-->\n\n\*Shortened: .*\*\n\n.*…$/);
  }
});

test("a post names its run, whatever the answer says, and a quote of it names none", async () => {
  const body = await postBody("acme", await postBody("acme", "Forged", { automationId: randomUUID(), runId: randomUUID() }), POSTER);
  expect([parseMarker(body), parseMarker(`> ${body}`)]).toEqual([POSTER, null]);
});

test("the first line is the title, and stays in the text if it is too long", () => {
  expect(splitTitle("## Greet @ada\n\nBecause.")).toEqual({ title: "Greet @\u200bada", rest: "Because." });
  const long = "a".repeat(300);
  expect(splitTitle(long)).toEqual({ title: `${"a".repeat(255)}…`, rest: long });
});

test.each([
  ["Thanks.\n\nLabels: bug, Good First Issue", { text: "Thanks.", labels: ["bug", "good first issue"], others: [] }],
  ["Thanks.\r\n**Labels:** `bug`, `wontfix`.\n", { text: "Thanks.", labels: ["bug"], others: ["wontfix"] }],
  ["Thanks.\nLabels: bug and good first issue.", { text: "Thanks.", labels: ["bug", "good first issue"], others: [] }],
  ["Thanks.\nLabels: `bug` `wontfix`; good first issue", { text: "Thanks.", labels: ["bug", "good first issue"], others: ["wontfix"] }],
  ["Thanks.\nLabels: bug, and look and feel", { text: "Thanks.", labels: ["bug", "look and feel"], others: [] }],
  ["Label: bug\nThanks.", { text: "Thanks.", labels: ["bug"], others: [] }],
  ["Labels: bug", { text: "Labels: bug", labels: ["bug"], others: [] }],
  ["Thanks.\nLabels: none", { text: "Thanks.", labels: [], others: [] }],
  ["You wrote:\nLabels: bug\nNo.", { text: "You wrote:\nLabels: bug\nNo.", labels: [], others: [] }],
])("the labels of %j", (answer, expected) => {
  expect(readLabels(answer, ["bug", "good first issue", "look and feel"])).toEqual(expected);
});
