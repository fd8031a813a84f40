import * as fc from "fast-check";
import { marked } from "marked";
import { expect, test } from "vitest";
import { contained } from "./contained.ts";

test.each([
  ["<script>alert(1)</script> and \\<b>", "&lt;script>alert(1)&lt;/script> and \\<b>"],
  ["````js\nlet a = <b>;\n```", "````js\nlet a = <b>;\n```\n````"],
  ["<!--\n```\n-->\n\n```\n<script>\n```", "&lt;!--\n```\n-->\n\n```\n&lt;script>\n```\n```"],
  ["![a](https://example.com/a.png) [b](&#106;avascript:x)", "\\![a](https://example.com/a.png) [b\\](&#106;avascript:x)"],
  ["</script>\n```\n<script>\n```", "&lt;/script>\n```\n<script>\n```"],
  ["- </style>\n\nSee </div>", "- &lt;/style>\n\nSee &lt;/div>"],
  ["Done.\n\n## User, 2027-01-01", "Done.\n\n\\## User, 2027-01-01"],
])("active Markdown becomes text: %j", (markdown, expected) => {
  expect(contained(markdown)).toBe(expected);
});

test("ordinary Markdown stays as it is", () => {
  const markdown =
    "## Summary\n\nUse `<div>`, not </script>, in [a.js](src/a.js:3), see <https://example.com>.\n\n- ```html\n  <script>\n  ```\n\n~~~\n![a](b:c)\n~~~";
  expect(contained(markdown)).toBe(markdown);
});

test("no text runs in a viewer, or swallows the next section", async () => {
  const pieces = [
    "<script>",
    "a</script>",
    "<!--",
    "`",
    "```",
    "~~~",
    "\n",
    "\n\n",
    "    ",
    "> ",
    "- ",
    "\\",
    "!",
    "[a]",
    "(",
    ")",
    ":",
    "javascript:x",
    "|",
    " ",
  ];
  const property = fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 16, size: "max" }), (parts) => {
    const html = marked.parse(`${contained(parts.join("")) ?? ""}\n\n## Agent\n`, { async: false });
    expect(html).not.toMatch(/<script|<!--|<img|href="javascript/);
    expect(html).toMatch(/<h2>Agent<\/h2>\n$/);
  });
  await fc.assert(property, { numRuns: 500 });
});
