import { expect, test } from "vitest";
import { choiceQuestions, readChoiceAnswer } from "./schema-choices.ts";

const oneOf = [{ const: "Rename", description: "Breaks carts." }, { const: "Alias" }];
const text = { type: "string" };
const CLAUDE = { q: { type: "string", oneOf }, q_custom: text };
const SEVERAL = { q: { type: "array", items: { anyOf: oneOf } }, q_custom: text };
const CODEX = { q: { oneOf: [...oneOf, { const: "None of the above" }] }, q_note: { ...text, _meta: { codex: { questionId: "q" } } } };

test.each([
  ["2", CLAUDE, { q: "Alias" }],
  ["2.", CLAUDE, { q: "Alias" }],
  ["1. Alias", CLAUDE, { q_custom: "1. Alias" }],
  [" rename", CLAUDE, { q: "Rename" }],
  ["2: until May", CLAUDE, { q: "Alias", q_custom: "until May" }],
  ["Both: in turn", CLAUDE, { q_custom: "Both: in turn" }],
  ["30", CLAUDE, { q_custom: "30" }],
  ["3", CLAUDE, null],
  ["0", CLAUDE, null],
  ["1, 2", CLAUDE, null],
  [" ", CLAUDE, null],
  ["2, rename, 2", SEVERAL, { q: ["Alias", "Rename"] }],
  ["Drop it", CODEX, { q: "None of the above", q_note: "Drop it" }],
  ["Drop it", { q: { oneOf } }, null],
])("the line %j answers a question", (line, properties, answers) => {
  expect(choiceQuestions({ properties }).map((question) => readChoiceAnswer(question, line))).toEqual([answers]);
});

test.each([{}, { a: text }, { ...CLAUDE, age: { type: "integer" } }])("%j is no form of choices", (properties) => {
  expect(choiceQuestions({ properties })).toEqual([]);
});
