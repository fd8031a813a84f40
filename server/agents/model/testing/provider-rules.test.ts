import { expect, test } from "vitest";
import { geminiApi } from "./gemini-api.ts";
import { MOCK_KEY } from "./provider-mock.ts";
import { openaiApi } from "./responses-api.ts";

const headers = { authorization: `Bearer ${MOCK_KEY}`, "x-goog-api-key": MOCK_KEY };

test.each([
  ["required following item", { input: [{ type: "reasoning", id: "rs", encrypted_content: "encrypted:rs" }, { role: "user" }] }],
  ["not persisted", { input: [{ type: "item_reference", id: "rs" }] }],
  ["No tool output", { input: [{ type: "function_call", call_id: "c" }] }],
  ["Unsupported parameter", { temperature: 0 }],
  ["Unsupported value", { reasoning: { effort: "none" } }],
])("OpenAI's mock answers: %s", (reason, fields) => {
  const body = { model: "gpt-6-astra", store: false, input: [], ...fields };
  expect(JSON.stringify(openaiApi.intercept({ path: "/v1/responses", headers, body }))).toContain(reason);
});

const prompt = { role: "user", parts: [{ text: "Hello" }] };
const call = { role: "model", parts: [{ functionCall: {} }] };

test.each([
  ["missing a thought_signature", { contents: [prompt, call, { role: "user", parts: [{ functionResponse: {} }] }] }],
  ["number of function response parts", { contents: [prompt, call, prompt] }],
  ["Unknown name", { tools: [{ functionDeclarations: [{ name: "f", parameters: { additionalProperties: false } }] }] }],
])("Gemini's mock answers: %s", (reason, fields) => {
  const path = "/v1beta/models/gemini-3.8-flash:streamGenerateContent?alt=sse";
  expect(JSON.stringify(geminiApi.intercept({ path, headers, body: { contents: [prompt], ...fields } }))).toContain(reason);
});
