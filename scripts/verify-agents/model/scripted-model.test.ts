import { expect, onTestFinished, test } from "vitest";
import { API_KEY } from "./model-api.ts";
import { ScriptedModel } from "./scripted-model.ts";

const TEXT = "[script-0]";
const USER = { role: "user", content: TEXT };

/** For each API: a request with further messages, a tool call, and its result. */
const APIS = [
  {
    path: "/v1/messages",
    request: (...more: object[]) => ({ model: "m", max_tokens: 1, tools: [{ name: "Bash" }], messages: [USER, ...more] }),
    call: { role: "assistant", content: [{ type: "tool_use", id: "1" }] },
    result: { role: "user", content: [{ type: "tool_result", tool_use_id: "1" }] },
  },
  {
    path: "/v1/responses",
    request: (...more: object[]) => ({ model: "m", tools: [{ type: "function", name: "exec_command" }], input: [USER, ...more] }),
    call: { type: "function_call", call_id: "1" },
    result: { type: "function_call_output", call_id: "1" },
  },
  {
    path: "/v1/chat/completions",
    request: (...more: object[]) => ({ model: "m", tools: [{ function: { name: "bash" } }], messages: [USER, ...more] }),
    call: { role: "assistant", tool_calls: [{ id: "1" }] },
    result: { role: "tool", tool_call_id: "1", content: "" },
  },
  {
    path: "/v1beta/models/m:generateContent",
    request: (...more: object[]) => ({
      tools: [{ functionDeclarations: [{ name: "run_shell_command" }] }],
      contents: [{ role: "user", parts: [{ text: TEXT }] }, ...more],
    }),
    call: { role: "model", parts: [{ functionCall: { name: "run_shell_command" } }] },
    result: { role: "user", parts: [{ functionResponse: { name: "run_shell_command" } }] },
  },
];

async function startModel(): Promise<ScriptedModel> {
  const model = await ScriptedModel.start();
  onTestFinished(() => model.close());
  model.script([{ run: "make all" }, { say: "Built." }]);
  return model;
}

async function post({ url }: ScriptedModel, path: string, body: object, key = API_KEY): Promise<[status: number, text: string]> {
  const headers = { "x-api-key": key, "x-goog-api-key": key, authorization: `Bearer ${key}` };
  const response = await fetch(url + path, { method: "POST", headers, body: JSON.stringify(body) });
  return [response.status, await response.text()];
}

test.each(APIS)("$path follows the script", async ({ path, request, call, result }) => {
  const model = await startModel();
  expect(await post(model, path, request())).toEqual([200, expect.stringContaining("make all")]);
  expect(await post(model, path, request(call, result))).toEqual([200, expect.stringContaining("Built.")]);
  expect(await post(model, path, request(call, result))).toEqual([200, expect.stringContaining("Done.")]);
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
