import { z } from "zod";
import { bearerToken, type ModelApi, OpenAiTexts, requireResults, type Usage } from "./model-api.ts";

const Message = z.object({
  role: z.enum(["system", "developer", "user", "assistant", "tool"]),
  content: OpenAiTexts,
  tool_calls: z
    .array(z.object({ id: z.string() }))
    .min(1)
    .optional(),
  tool_call_id: z.string().optional(),
});

const Request = z.object({
  model: z.string(),
  stream: z.boolean().default(false),
  tools: z.array(z.object({ function: z.object({ name: z.string() }) })).default([]),
  messages: z.array(Message).min(1),
});

/** OpenAI's chat completions, which OpenCode uses. */
export const openAiChat: ModelApi = {
  path: /^\/v1\/chat\/completions$/,
  keyOf: bearerToken,

  read(body) {
    const { model, stream, tools, messages } = Request.parse(body);
    requireResults(
      messages.flatMap(({ tool_calls = [] }) => tool_calls.map(({ id }) => id)),
      messages.filter(({ role }) => role === "tool").map(({ tool_call_id }) => tool_call_id),
    );
    const userTexts = messages.flatMap(({ role, content }) => (role === "user" ? content : []));
    return { model, tools: tools.map((tool) => tool.function), userTexts, isStream: stream, wantsJson: false };
  },

  write({ id, model, thought, text, call, usage }, split) {
    const counts = encodeUsage(usage);
    const head = { id: `chatcmpl-${id}`, created: 1, model };
    const input = call === undefined ? "" : JSON.stringify(call.input);
    const callsWith = (json: string) =>
      call && [{ index: 0, id: `call_${id}`, type: "function", function: { name: call.name, arguments: json } }];
    const content = text ?? (call === undefined ? "" : null);
    const finish_reason = call === undefined ? "stop" : "tool_calls";
    const deltas = [
      { role: "assistant", content: content === null ? null : "" },
      ...split(thought ?? "").map((reasoning_content) => ({ reasoning_content })),
      ...split(text ?? "").map((content) => ({ content })),
      call && { tool_calls: callsWith("") },
      ...split(input).map((piece) => ({ tool_calls: [{ index: 0, function: { arguments: piece } }] })),
    ];
    const chunks = [
      ...deltas.filter(Boolean).map((delta) => ({ choices: [{ index: 0, delta, finish_reason: null }] })),
      { choices: [{ index: 0, delta: {}, finish_reason }] },
      { choices: [], usage: counts },
    ];
    const message = { role: "assistant", content, reasoning_content: thought, tool_calls: callsWith(input) };
    return {
      events: [...chunks.map((chunk) => ({ data: { ...head, object: "chat.completion.chunk", ...chunk } })), { data: "[DONE]" }],
      whole: { ...head, object: "chat.completion", choices: [{ index: 0, message, finish_reason }], usage: counts },
    };
  },
};

function encodeUsage(usage: Usage): object {
  return {
    prompt_tokens: usage.input,
    prompt_tokens_details: { cached_tokens: usage.cached },
    completion_tokens: usage.output,
    total_tokens: usage.input + usage.output,
  };
}
