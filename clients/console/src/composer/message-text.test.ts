import { expect, test } from "vitest";
import { meantBy, overflowPrompt, trimDraft } from "./message-text.ts";

const image = { name: "image.png", type: "image/png" };
const report = { name: "Q1 report.pdf", type: "application/pdf" };

test.each([
  ["cells", "Tea\t3.50", "<table><tr><td>Tea<td>3.50</table>", [image], true, []],
  ["a cell with a URL", "https://example.com/a.png", "<table><tr><td>https://example.com/a.png</table>", [image], true, []],
  ["a screenshot", "", "", [image], false, [image]],
  ["an image of a page", "https://example.com/a.png", '<meta charset="utf-8"><img src="a.png">', [image], false, [image]],
  ["files of the Finder", "image.png\rQ1 report.pdf", "", [image, report], false, [image, report]],
  ["a file on Linux", "file:///home/ada/Q1%20report.pdf\n", "", [report], false, [report]],
  ["an email with a file", "Here it is.", "", [report], true, [report]],
])("pasting %s", (_, plain, html, files, hasText, attached) => {
  expect(meantBy({ plain, html, files })).toEqual({ plain: hasText ? plain : "", files: attached });
});

test("trimming keeps indentation and an empty first cell", () => {
  expect([" /plan \n", "\n\n  if a:\n    b\n", "\tQ1\nTea\t3", " \n\t"].map(trimDraft)).toEqual([
    "/plan",
    "  if a:\n    b",
    "\tQ1\nTea\t3",
    "",
  ]);
});

test("the excerpt of a long message has both ends and the name of its file, and splits no character", () => {
  const excerpt = overflowPrompt(`Start${"😀".repeat(60_000)}End`, "message.txt");
  expect(excerpt).toMatch(/^Start😀+\n\n.*message\.txt.*\n\n😀+End$/u);
});
