import { expect, test } from "vitest";
import { hasNothingToReport, reportedPrompt } from "./answer.ts";

test.each([
  "NOTHING_TO_REPORT",
  "**NOTHING_TO_REPORT**\n",
  "I have looked at everything.\n\n`NOTHING_TO_REPORT`.",
  "_nothing_to_report_\nAll is well.",
  "I have read 3 commits.\n\n## Result\nNOTHING_TO_REPORT",
  "## api\nNOTHING_TO_REPORT\n\n## docs\nNOTHING_TO_REPORT",
])("%j says that there is nothing to report", (answer) => expect(hasNothingToReport(answer)).toBe(true));

test.each(["", "The disk is full.", "The disk is full. Otherwise I would say NOTHING_TO_REPORT", "A\nNOTHING_TO_REPORT\nB", "NOTHING"])(
  "%j is a report",
  (answer) => expect(hasNothingToReport(answer)).toBe(false),
);

test.each(["## %", "**%**", "%:"])("a last section %j without findings does not hide those of the others", (form) => {
  const heading = (name: string) => form.replace("%", name);
  expect(hasNothingToReport(`${heading("api")}\n- api.ts:3 leaks the key.\n\n${heading("docs")}\n\nNOTHING_TO_REPORT`)).toBe(false);
});

test("only agents whose findings are reported learn how to say that there are none", async () => {
  expect(await reportedPrompt("Look.", {}, "findings")).toMatch(/^Look\.\n\n.*NOTHING_TO_REPORT/);
  expect(await reportedPrompt("Look.", {}, "always")).toBe("Look.");
});

test("long data leaves room for the rule, and a prompt without any text gets none", async () => {
  const prompt = await reportedPrompt("{{body}}", { body: "a".repeat(200_000) }, "findings");
  expect(prompt.length).toBeLessThanOrEqual(100_000);
  expect(prompt).toMatch(/a\n\n.*NOTHING_TO_REPORT\.$/);
  expect(await reportedPrompt("{{body.missing}} ", { body: {} }, "findings")).toBe("");
});
