import { z } from "zod";
import {
  bearerToken,
  type ModelApi,
  OpenAiTexts,
  requireResults,
  SIGNATURE,
  type StreamEvent,
  type Tool,
  type Usage,
} from "./model-api.ts";

const SingleTool = z.object({ type: z.string(), name: z.string().optional() });
const Tools = z.array(SingleTool.extend({ tools: z.array(SingleTool).optional() })).default([]);

const Item = z
  .object({
    type: z.string().default("message"),
    role: z.string().optional(),
    content: OpenAiTexts,
    call_id: z.string().optional(),
    encrypted_content: z.string().nullish(),
    tools: Tools,
  })
  .refine((item) => item.type !== "reasoning" || (item.encrypted_content ?? SIGNATURE) === SIGNATURE, "Invalid encrypted content");

const Request = z.object({
  model: z.string(),
  stream: z.boolean().default(false),
  tools: Tools,
  text: z.object({ format: z.object({ type: z.string() }).nullish() }).nullish(),
  input: z.preprocess((input) => (typeof input === "string" ? [{ role: "user", content: input }] : input), z.array(Item).min(1)),
});

/** OpenAI's Responses API, which Codex uses. */
export const openAiResponses: ModelApi = {
  path: /^\/v1\/responses$/,
  keyOf: bearerToken,

  read(body) {
    const { model, stream, tools, text, input } = Request.parse(body);
    const idsOf = (...types: string[]) => input.filter(({ type }) => types.includes(type)).map(({ call_id }) => call_id);
    requireResults(idsOf("function_call", "custom_tool_call"), idsOf("function_call_output", "custom_tool_call_output"));
    return {
      model,
      tools: flatten([...tools, ...input.flatMap((item) => item.tools)]),
      userTexts: input.flatMap(({ type, role, content }) => (role === "user" || type === "agent_message" ? content : [])),
      isStream: stream,
      wantsJson: text?.format?.type === "json_schema",
    };
  },

  write({ id, model, thought, text, call, usage }, split) {
    const counts = encodeUsage(usage);
    const events: StreamEvent[] = [];
    const output: object[] = [];
    const emit = (type: string, data: object) => events.push({ name: `response.${type}`, data: { type: `response.${type}`, ...data } });
    const addItem = (item: { id: string; [field: string]: unknown }, empty: object, deltas: Record<string, object[]>) => {
      const output_index = output.push(item) - 1;
      emit("output_item.added", { output_index, item: { ...item, ...empty } });
      for (const [type, pieces] of Object.entries(deltas))
        for (const data of pieces) emit(type, { output_index, item_id: item.id, ...data });
      emit("output_item.done", { output_index, item });
    };
    const deltasOf = (whole: string, place: object = {}) => split(whole).map((delta) => ({ ...place, delta }));
    const response = { id: `resp_${id}`, object: "response", created_at: 1, model };

    emit("created", { response: { ...response, status: "in_progress", output: [] } });
    if (thought !== undefined) {
      addItem(
        { type: "reasoning", id: `rs_${id}`, summary: [{ type: "summary_text", text: thought }], encrypted_content: SIGNATURE },
        { summary: [] },
        {
          "reasoning_summary_part.added": [{ summary_index: 0, part: { type: "summary_text", text: "" } }],
          "reasoning_summary_text.delta": deltasOf(thought, { summary_index: 0 }),
        },
      );
    }
    if (text !== undefined || call === undefined) {
      const part = { type: "output_text", text: text ?? "", annotations: [] };
      const message = { type: "message", id: `msg_${id}`, role: "assistant", content: [part] };
      addItem(message, { content: [] }, { "output_text.delta": deltasOf(part.text, { content_index: 0 }) });
    }
    if (call !== undefined) {
      const item = { id: `fc_${id}`, call_id: `call_${id}`, name: call.name, namespace: call.namespace, status: "completed" };
      const { input } = call;
      if (typeof input === "string") {
        addItem({ ...item, type: "custom_tool_call", input }, { input: "" }, { "custom_tool_call_input.delta": deltasOf(input) });
      } else {
        const json = JSON.stringify(input);
        addItem(
          { ...item, type: "function_call", arguments: json },
          { arguments: "" },
          { "function_call_arguments.delta": deltasOf(json) },
        );
      }
    }
    const whole = { ...response, status: "completed", output, usage: counts };
    emit("completed", { response: whole });
    return { events, whole };
  },
};

/** Replaces each namespace by its tools. Built-in tools have a type instead of a name. */
function flatten(tools: z.infer<typeof Tools>): Tool[] {
  return tools.flatMap<Tool>(
    (tool) => tool.tools?.map(({ name, type }) => ({ name: name ?? type, namespace: tool.name })) ?? { name: tool.name ?? tool.type },
  );
}

function encodeUsage(usage: Usage): object {
  return {
    input_tokens: usage.input,
    input_tokens_details: { cached_tokens: usage.cached },
    output_tokens: usage.output,
    output_tokens_details: { reasoning_tokens: 0 },
    total_tokens: usage.input + usage.output,
  };
}
