import { expect, test } from "vitest";
import { feedbackPrompt } from "./feedback-prompt.ts";

test("output cannot end its code block", () => {
  expect(feedbackPrompt("npm test", [{ author: null, output: "```\n\u001b[31mStop.", files: [] }])).toContain("````\n```\nStop.\n````");
});

test("a large failure keeps its end and the file that it names, and states what is omitted", () => {
  const files = Array.from({ length: 50 }, (_, index) => ({ path: `test/t${index}.js`, text: "x".repeat(20_000) }));
  const prompt = feedbackPrompt("npm test", [{ author: "A", output: `${"ok\n".repeat(9000)}FAIL t49.js`, files }]);
  expect(prompt).toMatch(/characters omitted.*FAIL t49.js.*File "test\/t49.js".*not shown: 44/s);
  expect(prompt.length).toBeLessThan(20_000);
});
