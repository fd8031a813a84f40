import { expect, test } from "vitest";
import { readSkillFile } from "./skill-file.ts";

const read = (text: string) => readSkillFile(Buffer.from(text));
const withHeader = (...lines: string[]) => `---\n${lines.join("\n")}\n---\nDo it.\n`;

test.each([
  ["a plain text", "description: Reads PDF files.", "Reads PDF files."],
  ["a colon in a text without quotes", "description: Use when: a PDF is given", "Use when: a PDF is given"],
  ["a colon in the second line", "description: Reads files.\n  Use when: asked", "Reads files. Use when: asked"],
  ["a text that looks like a map", "description:\n  Use when: asked", "Use when: asked"],
  ["quotes at the beginning only", 'description: "PDF" means a file', '"PDF" means a file'],
  ["a word that begins with #", "description: Posts to #general", "Posts to #general"],
  ["characters that YAML reserves", "description: @ada wrote `this`", "@ada wrote `this`"],
  ["a comment behind quotes", "description: 'Reads files' # all", "Reads files"],
  ["spaces of a web page", "description:\u00a0Reads\u00a0files", "Reads files"],
  ["several lines", "description: |\n  Reads: files\n\n  Writes", "Reads: files\n\nWrites"],
  ["a number", "description: 42", "42"],
])("a description with %s is understood, and agents get valid YAML", (_, line, description) => {
  const { header, text } = read(withHeader("name: pdf", line, "allowed-tools: Bash(git: *) Read", "metadata:\n  version: 1.0"));
  expect(header).toEqual({ name: "pdf", description, compatibility: "" });
  expect(read(text)).toEqual({ header, text });
  expect(text).toContain("metadata:\n  version: 1.0\n---\nDo it.\n");
});

const SAVED = withHeader("name: cafe", "description: Café – 日本 👍");

test.each([
  ["UTF-8 with a mark", Buffer.from(`\uFEFF${SAVED}`)],
  ["UTF-16", Buffer.from(`\uFEFF${SAVED}`, "utf16le")],
  ["lines of Windows", Buffer.from(SAVED.replaceAll("\n", "\r\n"))],
  ["empty lines at the top", Buffer.from(`\n \n${SAVED}`)],
])("a file saved as %s becomes the same text", (_, bytes) => {
  expect(readSkillFile(bytes)).toEqual({ header: { name: "cafe", description: "Café – 日本 👍", compatibility: "" }, text: SAVED });
});

test.each([
  ["", 'SKILL.md does not begin with a header. Begin it with the lines "---"'],
  ["# PDF\n", "SKILL.md does not begin with a header."],
  ["---\nname: pdf\n", "The header of SKILL.md has no end."],
  [withHeader("description: a"), "SKILL.md has no name."],
  [withHeader("name: pdf"), "SKILL.md has no description."],
  [withHeader("name: pdf", "description: ''"), "SKILL.md has no description."],
  [withHeader("name: PDF_Töols!", "description: a"), 'The name "PDF_Töols!" in SKILL.md may only have .* Write for example "pdf-tools".'],
  [withHeader("name: a--b", "description: a"), 'Write for example "a-b".'],
  [withHeader("name: -a", "description: a"), 'Write for example "a".'],
  [withHeader("name: 写真", "description: a"), "single hyphens between them.$"],
  [withHeader(`name: ${"a".repeat(65)}`, "description: a"), "has 65 characters. Shorten it to 64."],
  [withHeader("name: pdf", "description: a", "name: b"), "SKILL.md, line 4 is not valid YAML: Map keys must be unique."],
  ["---\nname: pdf\ndescription: Caf\xe9\n---\n", "SKILL.md, line 3 is not UTF-8."],
])("%j is rejected with the remedy", (text, message) => {
  expect(() => readSkillFile(Buffer.from(text, message.includes("UTF-8") ? "latin1" : "utf8"))).toThrow(new RegExp(message));
});

test("names and texts of the maximum length are accepted", () => {
  const text = withHeader(`name: ${"a".repeat(64)}`, `description: ${"👍".repeat(1024)}`, `compatibility: ${"é".repeat(500)}`);
  expect(read(text).header.name).toHaveLength(64);
  expect([read(text).text, read(text).header.warnings]).toEqual([text, undefined]);
});

const LONG = "é".repeat(1025);

test.each([
  ["plain", LONG],
  ["in quotes", `"${LONG}" # all`],
  ["folded", `>-\n  ${LONG}`],
  ["in a block", `|\n  ${LONG}\n`],
  ["not valid YAML", `a: ${LONG.slice(3)}`],
])("a long description that is %s is shortened for agents, with a warning, and nothing is lost", (_, written) => {
  const { header, text } = read(withHeader("name: pdf", `description: ${written}`, "metadata:\n  version: 1.0"));
  const { warnings, ...fields } = header;
  expect(warnings).toEqual([expect.stringContaining("The description in SKILL.md has 1025 characters. It is shortened to 1024")]);
  expect(fields.description).toMatch(/^.{1023}…$/);
  expect(text).toMatch(/\nmetadata:\n {2}version: 1\.0\n---\nComplete description: .{1025}\n\nDo it\.\n$/);
  expect(read(text)).toEqual({ header: fields, text });
});

test("a title counts as a name in a folder, and all corrections hold together", () => {
  const bytes = Buffer.from(withHeader("name: PDF Tools", `compatibility: ${"a".repeat(501)}`, `description: >\n  ${"👍".repeat(1025)}`));
  const { header, text } = readSkillFile(bytes, "pdf_tools");
  const { warnings, ...fields } = header;
  expect([fields.name, fields.compatibility.length, warnings?.length]).toEqual(["pdf-tools", 500, 3]);
  expect(read(text)).toEqual({ header: fields, text });
});

test.each([
  ["name: acme:notes", "acme-notes"],
  ["name: Other Title", "other-title"],
  ["name: 写真", "my-notes"],
  ["name:", "my-notes"],
  ["license: MIT", "my-notes"],
])("a skill with %j in the folder “My Notes” is named %s, with a warning", (line, name) => {
  const { header, text } = readSkillFile(Buffer.from(withHeader("description: a", line)), "My Notes");
  expect(header).toMatchObject({ name, warnings: [expect.stringContaining(`"${name}"`)] });
  expect(read(text).header).toEqual({ name, description: "a", compatibility: "" });
});

test("further fields get the quotes that they lack, and lists and maps stay", () => {
  const kept = ["tags: [a, b]", "metadata:\n  a: b"];
  const { text } = read(withHeader("name: pdf", "description: a", "argument-hint: [file] [format]", "when_to_use: On: PDF", ...kept));
  expect(text).toBe(withHeader("name: pdf", "description: a", 'argument-hint: "[file] [format]"', 'when_to_use: "On: PDF"', ...kept));
  expect(() => read(withHeader("name: pdf", "description: a", "metadata: {a: b"))).toThrow("is not valid YAML");
});
