import { expect, test } from "vitest";
import { emailOf } from "./email.ts";
import type { Message } from "./message.ts";

async function email(kind: string, text: string): Promise<{ html: string; text: string }> {
  const message = { entry: { itemId: "1", kind, title: "Nightly", text, subject: "automation-runs/1" }, answer: null } as Message;
  const sent = await emailOf("acme", "ada@example.com", message, "https://gateway.example");
  return { html: (sent.html ?? "").replace(/ style="[^"]*"/g, ""), text: sent.text };
}

test("a report is formatted, and is also there as text", async () => {
  const markdown = "## Findings\n\n- **Two** in `a<b>.ts`, see [this](https://example.com/?a=1&b=2)\n\n| a |\n| - |\n| 1 |";
  const { html, text } = await email("report", markdown);
  expect(html).toContain("<h2>Findings</h2>");
  expect(html).toContain(
    '<li><strong>Two</strong> in <code>a&lt;b&gt;.ts</code>, see <a href="https://example.com/?a=1&amp;b=2">this</a></li>',
  );
  expect(html).toContain("<td>1</td>");
  expect(text).toContain(markdown);
});

test.each([
  "<script>alert(1)</script>",
  '<div>\n<img src="https://evil.example/a">\n</div>',
  "a <code> <img/src=https://evil.example/a> <style>",
  "![a](https://evil.example/a) ![<img src=x>][b]\n\n[b]: https://evil.example/b",
  '![a](<https://evil.example/"><img src=x>) [a](https://example.com "\\"><img src=x>")',
  "[a](javascript:alert(1)) [b](&#106;avascript:a) <data:text/html,a> ![c](data:image/png,a) [d](//evil.example)",
  '```"><img/src=x>\na\n```\n- [x] done',
  `${">".repeat(9000)} <img src=x>`,
])("a report loads and runs nothing: %#", async (markdown) => {
  const { html } = await email("report", markdown);
  expect(html).not.toMatch(/<(script|img|style|input)|href="(?!https:\/\/)/);
});

test("the command that an agent asks for is shown as it is", async () => {
  expect((await email("request", "rm *a* # [b](c)")).html).toContain("rm *a* # [b](c)");
});
