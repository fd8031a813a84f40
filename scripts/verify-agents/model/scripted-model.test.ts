import { expect, onTestFinished, test } from "vitest";
import { API_KEY } from "./model-api.ts";
import { ScriptedModel, type Step } from "./scripted-model.ts";

const TEXT = "[script-0]";
const USER = { role: "user", content: TEXT };

/** For each API: a request with further messages, a tool call, its result, and a part of its empty answer. */
const APIS = [
  {
    path: "/v1/messages",
    request: (...more: object[]) => ({ model: "m", max_tokens: 1, tools: [{ name: "Bash" }], messages: [USER, ...more] }),
    call: { role: "assistant", content: [{ type: "tool_use", id: "1" }] },
    result: { role: "user", content: [{ type: "tool_result", tool_use_id: "1" }] },
    empty: /"message_start".*\n\nevent: message_delta\n.*"end_turn"/,
  },
  {
    path: "/v1/responses",
    request: (...more: object[]) => ({ model: "m", tools: [{ type: "function", name: "exec_command" }], input: [USER, ...more] }),
    call: { type: "function_call", call_id: "1" },
    result: { type: "function_call_output", call_id: "1" },
    empty: /"response.completed".*"output_text","text":""/,
  },
  {
    path: "/v1/chat/completions",
    request: (...more: object[]) => ({ model: "m", tools: [{ function: { name: "bash" } }], messages: [USER, ...more] }),
    call: { role: "assistant", tool_calls: [{ id: "1" }] },
    result: { role: "tool", tool_call_id: "1", content: "" },
    empty: /"content":"".*\n\n.*"finish_reason":"stop"/,
  },
  {
    path: "/v1beta/models/m:generateContent",
    request: (...more: object[]) => ({
      tools: [{ functionDeclarations: [{ name: "run_shell_command" }] }],
      contents: [{ role: "user", parts: [{ text: TEXT }] }, ...more],
    }),
    call: { role: "model", parts: [{ functionCall: { name: "run_shell_command" } }] },
    result: { role: "user", parts: [{ functionResponse: { name: "run_shell_command" } }] },
    empty: /"content":\{"role":"model"\},"finishReason":"STOP"/,
  },
];

async function startModel(steps: readonly Step[] = [{ run: "make all" }, { say: "Built." }]): Promise<ScriptedModel> {
  const model = await ScriptedModel.start();
  onTestFinished(() => model.close());
  model.script(steps);
  return model;
}

async function post({ url }: ScriptedModel, path: string, body: object, key = API_KEY): Promise<[status: number, text: string]> {
  const headers = { "x-api-key": key, "x-goog-api-key": key, authorization: `Bearer ${key}` };
  const response = await fetch(url + path, { method: "POST", headers, body: JSON.stringify(body) });
  return [response.status, await response.text()];
}

async function stream(model: ScriptedModel, path: string, body: object): Promise<string> {
  const [, text] = await post(model, path.replace("generateContent", "streamGenerateContent"), { ...body, stream: true });
  return text;
}

test.each(APIS)("$path follows the script", async ({ path, request, call, result }) => {
  const model = await startModel();
  expect(await post(model, path, request())).toEqual([200, expect.stringContaining("make all")]);
  expect(await post(model, path, request(call, result))).toEqual([200, expect.stringContaining("Built.")]);
  expect(await post(model, path, request(call, result))).toEqual([200, expect.stringContaining("Done.")]);
});

test.each(APIS)("$path streams a text in pieces, with pauses", async ({ path, request }) => {
  const model = await startModel([{ say: "🥭1🍈2🍒3" }]);
  model.pace = { stepMs: 30, sideMs: 0, eventMs: 20 };
  const began = performance.now();
  const pieces = (await stream(model, path, request())).match(/"\p{Extended_Pictographic}\d"/gu);
  expect(pieces).toEqual(['"🥭1"', '"🍈2"', '"🍒3"']);
  expect(performance.now() - began).toBeGreaterThan(60);
});

test.each(APIS)("$path ends an empty answer as its provider does", async ({ path, request, empty }) => {
  expect(await stream(await startModel([{ say: "" }]), path, request())).toMatch(empty);
});

test("a later step overtakes the request for a title", async () => {
  const model = await startModel();
  model.pace = { stepMs: 0, sideMs: 600_000 };
  const request = { model: "m", max_tokens: 1, messages: [USER] };
  const title = post(model, "/v1/messages", request).catch(() => null);
  const step = post(model, "/v1/messages", { ...request, tools: [{ name: "Bash" }] });
  expect(await Promise.race([title, step])).toEqual([200, expect.stringContaining("make all")]);
});

test.each(APIS)("$path rejects what its provider rejects, and uses no step for it", async ({ path, request, call, result }) => {
  const model = await startModel();
  expect(await post(model, path, request(), "another key")).toEqual([401, expect.stringContaining("Invalid API key")]);
  expect(await post(model, path, {})).toEqual([400, expect.stringContaining("Invalid input")]);
  expect(await post(model, path, request(call))).toEqual([400, expect.stringContaining("needs one result")]);
  expect(await post(model, path, request(result))).toEqual([400, expect.stringContaining("needs one result")]);
  expect(await post(model, path, request())).toEqual([200, expect.stringContaining("make all")]);
});

test.each([
  ["empty text", { type: "text", text: "" }],
  ["a thought with another signature", { type: "thinking", thinking: "Hm", signature: "b3RoZXI=" }],
])("Anthropic's API rejects %s", async (_, block) => {
  const request = { model: "m", max_tokens: 1, messages: [USER, { role: "assistant", content: [block] }] };
  const [status] = await post(await startModel(), "/v1/messages", request);
  expect(status).toBe(400);
});
