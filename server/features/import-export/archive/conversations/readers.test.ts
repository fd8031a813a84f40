import { beforeEach, expect, test } from "vitest";
import { chatGptOf } from "../../testing/conversations.ts";
import { chatGptConversation } from "./chatgpt-export.ts";
import { resolveMarks } from "./chatgpt-marks.ts";
import { claudeConversation } from "./claude-export.ts";
import { type Message, OMITTED } from "./conversation.ts";
import { PythonPatterns } from "./python-patterns.ts";

let omitted: string[];
beforeEach(() => {
  omitted = [];
});
const omit = (reason: string, count = 1) => void omitted.push(...Array(count).fill(reason));
const page = { title: "Mill", url: "https://mill.example/a" };
const link = "([Mill](https://mill.example/a))";
const cite = "\ue200cite\ue202turn0search1\ue201";
const use = (name: string, input: object, id?: string) => ({ type: "tool_use", name, input, id });
const lastTexts = (messages: readonly Message[]) => Object.fromEntries(messages.flatMap(({ documents = [] }) => documents));
const answerOfClaude = (...content: object[]) => claudeConversation({ chat_messages: [{ sender: "assistant", content }] }, omit);

test.each([
  [`\ue203Rye.\ue204 ${cite}`, { content_references: [{ matched_text: cite, alt: link }] }, `Rye. ${link}`],
  [`Rye.${cite}`, { content_references: [{ matched_text: cite, alt: "", items: [page] }] }, `Rye. ${link}`],
  ["🍞 Rye【8†source】.", { citations: [{ start_ix: 5, metadata: page }] }, `🍞 Rye ${link}.`],
  ["Rye【4:0†a.pdf】", { citations: [{ start_ix: 3, metadata: { name: "a.pdf" } }] }, "Rye (a.pdf)"],
  ["A b", { content_references: [{ matched_text: " ", type: "sources_footnote", sources: [page] }] }, `A b\n\n${link}`],
  ['In \ue200entity\ue202["city","Graz"]\ue201【注】\ue200cite\ue202tu', {}, "In Graz【注】"],
  [':::writing{id="1" subject="Order"}\nTwo loaves\n:::', {}, "**Order**\n\nTwo loaves\n"],
])("marks of ChatGPT become readable: %#", (text, metadata, expected) => {
  expect([resolveMarks(text, metadata, omit), omitted]).toEqual([expected, []]);
});

test("thoughts of ChatGPT become reasoning, each below its summary", () => {
  const thoughts = [
    { summary: "Comparing", content: "Rye is dense.", chunks: ["Rye is dense."] },
    { summary: "Searching", content: "" },
    { content: "Spelt?" },
  ];
  const json = chatGptOf(["assistant", "", { content: { content_type: "thoughts", thoughts } }], ["assistant", "Rye."]);
  expect(chatGptConversation(json, omit).messages.flatMap(({ parts }) => parts)).toEqual([
    { type: "reasoning", text: "**Comparing**\n\nRye is dense.\n\n**Searching**\n\nSpelt?" },
    { type: "text", text: "Rye." },
  ]);
  expect(omitted).toEqual([]);
});

test("canvas updates reach the document that the reply names, unless they failed or do not fit", () => {
  const call = (tool: string, input: object, canvas: object): Parameters<typeof chatGptOf> => [
    ["assistant", JSON.stringify(input), { recipient: `canmore.${tool}_textdoc` }],
    ["tool", "Done", { author: { role: "tool", name: `canmore.${tool}_textdoc` }, metadata: { canvas } }],
  ];
  const update = (pattern: string, replacement: string, canvas: object) =>
    call("update", { updates: [{ pattern, replacement, multiple: true }] }, canvas);
  const temporary = { user_created_temp_textdoc_id: "t" };
  const pasted = { ...temporary, title: "oven", type: "code/python", content: "a=1\nb=2" };
  const json = chatGptOf(
    ["user", "Fix", { metadata: { canvas: { user_created_textdocs: [pasted] } } }],
    ["system", "", { metadata: { canvas: { ...temporary, textdoc_id: "1" } } }],
    ...call("create", { name: "Oven", type: "code/python", content: "x" }, { textdoc_id: "2" }),
    ...update(".*", 'print("\\n")', { textdoc_id: "2" }),
    ...update("(?P<name>\\w)=(\\d)", "\\g<name> = $\\2", { textdoc_id: "1" }),
    ...update(".*", "lost", { textdoc_id: "1", is_failure: true }),
    ...update("absent", "", { textdoc_id: "1" }),
  );
  expect(lastTexts(chatGptConversation(json, omit).messages)).toEqual({
    "oven.py": "a = $1\nb = $2",
    "Oven (2).py": 'print("\\n")',
  });
  expect(omitted).toEqual([OMITTED.hidden, OMITTED.edits]);
});

test("a pattern that is invalid, endless or inflating changes nothing", () => {
  const replace = (pattern: string, ms: number) =>
    new PythonPatterns(ms).replace("a".repeat(5000), { pattern, replacement: "b".repeat(5000), multiple: true });
  expect([replace("(", 1000), replace("(a+)+b", 10), replace("a", 1000)]).toEqual([null, null, null]);
});

test("artifacts and files of Claude have their last text, at safe paths", () => {
  const { messages } = answerOfClaude(
    {
      type: "text",
      text: '<antThinking>Hm</antThinking>See <antArtifact identifier="p" type="text/markdown" title="Poem">\nred</antArtifact>',
    },
    use("artifacts", { command: "update", id: "p", old_str: "red", new_str: "$& blue" }),
    use("create_file", { path: "/home/claude/src/a.py", file_text: "1 1" }),
    use("str_replace", { path: "/home/claude/src/a.py", old_str: "1", new_str: "3" }, "bad"),
    { type: "tool_result", tool_use_id: "bad", is_error: true, content: [{ type: "text", text: "Not unique" }] },
    use("Edit", { file_path: "/mnt/user-data/outputs/src/a.py", old_string: "1", new_string: "2", replace_all: true }),
    use("Write", { file_path: "../.git/config", content: "x" }),
  );
  expect(lastTexts(messages)).toEqual({ "Poem.md": "$& blue", "src/a.py": "2 2", "file/git/config": "x" });
  expect(messages[0]?.parts).toContainEqual({ type: "reasoning", text: "Hm" });
  expect(omitted).toEqual([]);
});

test("Claude's results without IDs follow their calls, citations become links, and pasted text an attachment", () => {
  const { messages } = answerOfClaude(
    use("web_search", { query: "rye" }),
    { type: "tool_result", name: "web_search", content: [{ type: "knowledge", ...page }] },
    { type: "text", text: "🍞 Rye. Good.", citations: [{ end_index: 6, details: { url: page.url } }] },
  );
  expect(messages[0]?.parts).toMatchObject([
    { result: { text: `Mill\n${page.url}` } },
    { text: `🍞 Rye. ([mill.example](${page.url})) Good.` },
  ]);
  const prompt = { sender: "human", text: "<antThinking>", attachments: [{ file_name: "", extracted_content: "log" }] };
  expect(claudeConversation({ chat_messages: [prompt] }, omit).messages[0]?.parts).toMatchObject([
    { text: "<antThinking>" },
    { name: "Pasted text.txt", bytes: Buffer.from("log") },
  ]);
});
