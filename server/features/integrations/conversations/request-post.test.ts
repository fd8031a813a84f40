import { expect, test } from "vitest";
import { requestPost, typedAnswer } from "./request-post.ts";

const OPTIONS = [{ optionId: "a", name: "Allow", kind: "allow_once" as const }];
const permission = (fields: object) =>
  requestPost({ type: "permission_requested", requestId: "r", title: "Run", options: OPTIONS, ...fields });

test.each([
  [{ input: { command: "npm test && rm x" } }, "npm test && rm x"],
  [{ input: { command: "ls", cwd: "/tmp", env: { A: "1" } } }, 'command: ls\ncwd: /tmp\nenv: {\n  "A": "1"\n}'],
  [{ input: "ls" }, "ls"],
  [{ content: [{ type: "text", text: "ls" }] }, "ls"],
  [
    { kind: "edit", input: { old: "a" }, content: [{ type: "diff", path: "a.txt", oldText: "a\nb", newText: "c" }] },
    "a.txt\n- a\n- b\n+ c",
  ],
  [{ input: { command: "ls" }, content: [{ type: "diff", path: "a", oldText: null, newText: "x" }] }, "ls\n\na\n+ x"],
  [{ title: "ls", input: { command: "ls" } }, ""],
  [{}, ""],
])("a permission shows everything that it allows: %j", (fields, details) => {
  expect(permission(fields).details).toBe(details);
});

test("the change at the end of a long file comes first", () => {
  const same = "same\n".repeat(10_000);
  const { details } = permission({ content: [{ type: "diff", path: "a", oldText: `${same}old`, newText: `${same}new` }] });
  expect(details).toBe("a\n[… 49985 unchanged characters …]\n- same\n- same\n- same\n- old\n+ same\n+ same\n+ same\n+ new");
});

test("characters that hide or reorder a command are marked", () => {
  expect(permission({ input: { command: "ls \u202e# safe\u0007" } }).details).toBe("ls [U+202E]# safe[U+0007]");
});

test("a permission can always be rejected", () => {
  expect(permission({}).choices).toEqual([
    { label: "Allow", effect: "allow", answer: { optionId: "a", dismissed: false } },
    { label: "Reject", effect: "reject", answer: { dismissed: true } },
  ]);
});

const question = (fields: object) => ({ type: "question_requested" as const, requestId: "q", question: "Which?", ...fields });
const field = (schema: object) => question({ fields: { type: "object", properties: { x: schema } } });

test.each([
  [question({}), "blue", { answer: "blue" }],
  [field({ type: "string" }), "blue", { x: "blue" }],
  [field({ type: "number" }), " 1,5 ", { x: 1.5 }],
  [field({ type: "integer" }), "many", null],
  [field({ type: "boolean" }), "yes", { x: true }],
  [field({ enum: ["red", "blue"] }), "Blue", { x: "blue" }],
  [field({ enum: ["red", "blue"] }), "green", null],
  [field({ oneOf: [{ const: 1, title: "One" }] }), "one", { x: 1 }],
  [question({ fields: { properties: { x: {}, y: {} } } }), "blue", null],
])("a message answers a question if it can: %j %s", (request, text, answers) => {
  expect(typedAnswer(request, text)?.answers ?? null).toEqual(answers);
});

test("a message answers a question with options by the name of one, and never a permission", () => {
  const options = [{ optionId: "a", name: "Allow" }];
  expect(typedAnswer(question({ options }), "allow")).toEqual({ optionId: "a", dismissed: false });
  expect(typedAnswer(question({ options }), "something else")).toBeNull();
  expect(typedAnswer({ type: "permission_requested", requestId: "r", title: "Run", options: OPTIONS }, "allow")).toBeNull();
});

const explained = { type: "string", title: "Field", oneOf: [{ const: "Rename", description: "Breaks carts." }, { const: "Alias" }] };

test("explained options are listed, and are numbered buttons", () => {
  const request = question({ fields: { properties: { q: explained, q_custom: { type: "string" } } } });
  expect(requestPost(request)).toMatchObject({
    lists: [["Field", "1. Rename — Breaks carts.", "2. Alias"]],
    hint: "Write a number, or your own words.",
    choices: [{ label: "1. Rename", answer: { answers: { q: "Rename" } } }, { label: "2. Alias" }, { label: "Dismiss" }],
  });
  expect(["2", "Drop it"].map((text) => typedAnswer(request, text)?.answers)).toEqual([{ q: "Alias" }, { q_custom: "Drop it" }]);
});

test("a message answers several questions with a line for each", () => {
  const request = question({ fields: { properties: { a: explained, b: { type: "array", items: { anyOf: explained.oneOf } } } } });
  expect(requestPost(request).choices).toMatchObject([{ label: "Dismiss" }]);
  expect(typedAnswer(request, "2\n\n1, 2")?.answers).toEqual({ a: "Alias", b: ["Rename", "Alias"] });
  expect(["2", "1\n1\n1"].map((text) => typedAnswer(request, text))).toEqual([null, null]);
});
