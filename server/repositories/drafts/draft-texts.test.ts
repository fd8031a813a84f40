import { expect, test } from "vitest";
import type { ChangedFile } from "../../../generated/gateway/types.ts";
import { promptTitle } from "../../sessions/session-naming.ts";
import { readableFiles, sharedExcerpt } from "./diff-excerpt.ts";
import { draftPrompt, parseDraft, plainTexts, type Work } from "./draft-texts.ts";
import { chooseTemplate, templateText } from "./template.ts";

function file(path: string, fields: Partial<ChangedFile> = {}): ChangedFile {
  return { path, change: "modified", mode: "file", additions: 2, deletions: 1, binary: false, ...fields };
}

const files = [file("src/cart.ts")];
const WORK: Work = {
  name: "Fix the total",
  branch: "shop-12",
  files,
  pending: files,
  commits: [],
  log: [],
  template: null,
  conversation: [],
};

/** Returns work whose session is named after its prompt. */
const askedFor = (text: string): Partial<Work> => ({ name: promptTitle(text) ?? "", conversation: [{ role: "user", text }] });
const LONG = "Round the total of the cart to whole cents before the tax is added";

test.each<[Partial<Work>, object]>([
  [askedFor(LONG), { message: LONG }],
  [askedFor(`${LONG}, so that it equals the sum on the invoice`), { message: LONG }],
  [{}, { message: "Fix the total", title: "Fix the total", body: "- `src/cart.ts` +2 −1" }],
  [{ log: ["feat(cart): add tax", "fix: round", "Release"] }, { message: "fix: the total" }],
  [{ log: ["[SHOP-3] Add tax"] }, { title: "[SHOP-12] Fix the total" }],
  [{ log: ["OPS-3: Add tax"] }, { title: "Fix the total" }],
  [{ name: "Round a.js. Then run the…" }, { message: "Round a.js" }],
  [{ name: "Use ghp_0123456789abc" }, { message: "Use [redacted]", title: "Use [redacted]" }],
  [
    { name: "@everyone closes #1 [skip ci]" },
    { message: "@\u200beveryone closes (#1) (skip ci)", title: "@\u200beveryone closes (#1) (skip ci)" },
  ],
  [{ commits: ["Round", "Fixes #2 <b>"], files: [file("a`@b")] }, { body: "- Round\n- Fixes (\\#2) &lt;b\\>\n\n- `a?@b` +2 −1" }],
  [{ commits: ["Round"] }, { message: "Update cart.ts", title: "Fix the total" }],
  [{ commits: ["Round"], pending: [] }, { title: "Round" }],
  [{ template: "## Why" }, { body: "- `src/cart.ts` +2 −1\n\n## Why" }],
])("plain texts follow the work: %j", (given, expected) => {
  expect(plainTexts({ ...WORK, ...given })).toMatchObject(expected);
});

test("a prompt keeps the task and the end of a long conversation, without secrets", () => {
  const texts = ["Task with password=hunter2", ...Array(40).fill("x".repeat(5000)), "Done"];
  const prompt = draftPrompt({ ...WORK, conversation: texts.map((text) => ({ role: "user", text })) }, "");
  expect(prompt).toMatch(/Task with password=\[redacted\][\s\S]*user: Done/);
  expect(prompt.length).toBeLessThan(13_000);
});

test("a prompt makes no agent attach a file, and the answer has no trace of that", () => {
  const prompt = draftPrompt({ ...WORK, template: "See @~/notes" }, '@@ -1 +1 @@\n @"/a b" ada@example.com');
  expect(prompt).toContain("See \\@~/notes\n</template>");
  expect(prompt).toContain('@@ -1 +1 @@\n \\@"/a b" ada@example.com');
  expect(parseDraft("<message>Add \\@types/node</message><title>a</title>")?.message).toBe("Add `@types/node`");
});

test("an answer counts only in its form, and is made valid", () => {
  const parts = "<message>a\0\r\n\r\nb</message><title>c\nd</title><description>`<title>` [e](http://localhost)</description>";
  expect(parseDraft(`<think><title>x</title></think>Sure!\n${parts}`)).toEqual({ message: "a\n\nb", title: "c d", body: "`<title>` e" });
  for (const answer of ["I cannot do that.", "<message>a</message><title>b"]) expect(parseDraft(answer)).toBeNull();
});

test("a model reads no generated, huge or secret file, and small files whole", () => {
  const hidden = [file("go.sum", { generated: true }), file(".env.local"), file("tls/a.pem")];
  expect(readableFiles([...hidden, file("big", { additions: 9000 }), file("moved", { oldPath: ".env" }), ...files])).toEqual(files);
  const excerpt = sharedExcerpt(Buffer.from(`diff --git a\n${"+line\n".repeat(50_000)}diff --git b\n+key = "ghp_0123456789abc"\n+end\n`));
  expect(excerpt.length).toBeLessThan(40_100);
  expect(excerpt).toMatch(/…\ndiff --git b\n\+key = "\[redacted\]"\n\+end$/);
});

test.each([
  [["docs/pull_request_template.md", ".github/PULL_REQUEST_TEMPLATE.md"], 1],
  [["README.md", "PULL_REQUEST_TEMPLATE"], 1],
  [[".gitea/pull_request_template.yaml"], 0],
  [[".github/PULL_REQUEST_TEMPLATE/only.md"], 0],
  [[".gitlab/merge_request_templates/Bug.md", ".gitlab/merge_request_templates/Default.md"], 1],
  [[".github/PULL_REQUEST_TEMPLATE/a.md", ".github/PULL_REQUEST_TEMPLATE/b.md"], -1],
])("the template of %j", (paths, index) => {
  expect(chooseTemplate(paths)).toBe(paths[index]);
});

test("an excerpt names the encoding that was assumed", () => {
  expect(sharedExcerpt(Buffer.from("diff --git a\n+Größe\n", "latin1"))).toMatch(/^\[.*ISO-8859-1.*]\ndiff --git a\n\+Größe$/);
});

test("templates are read as Unicode, without front matter, and as forms", () => {
  expect(templateText(Buffer.from("\ufeff--- \r\nname: PR\r\n--- \r\n## Größe\r\n", "utf16le"), "a.md")).toBe("## Größe");
  expect(templateText(Buffer.from("## Größe", "latin1"), "a.md")).toBe("## Gr\ufffd\ufffde");
  const form = 'body:\n  - attributes:\n      label: "Why"\n      options:\n        - label: Tested\n';
  expect(templateText(Buffer.from(form), "a.yml")).toBe("### Why\n\n- [ ] Tested");
});
