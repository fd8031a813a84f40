import { z } from "zod";
import { bearerToken, type ModelApi, requireResults, SIGNATURE, type StreamEvent, type Usage } from "./model-api.ts";

const Block = z
  .object({
    type: z.string(),
    text: z.string().min(1).optional(),
    id: z.string().optional(),
    tool_use_id: z.string().optional(),
    signature: z.string().optional(),
  })
  .refine(({ type, signature }) => type !== "thinking" || signature === SIGNATURE, "Invalid signature in thinking block");
type Block = z.infer<typeof Block>;

const Request = z.object({
  model: z.string(),
  max_tokens: z.int().positive(),
  stream: z.boolean().default(false),
  tools: z.array(z.object({ name: z.string() })).default([]),
  messages: z
    .array(
      z.object({
        role: z.string(),
        content: z.preprocess((content) => (typeof content === "string" ? [{ type: "text", text: content }] : content), z.array(Block)),
      }),
    )
    .min(1),
});

/** Anthropic's Messages API, which Claude Code uses. */
export const anthropicMessages: ModelApi = {
  path: /^\/v1\/messages$/,
  // A subscription has a token in place of a key.
  keyOf: (headers) => headers["x-api-key"] ?? bearerToken(headers),

  read(body) {
    const { model, tools, messages, stream } = Request.parse(body);
    const blocks: Block[] = messages.flatMap(({ content }) => content);
    requireResults(
      blocks.filter(({ type }) => type === "tool_use").map(({ id }) => id),
      blocks.filter(({ type }) => type === "tool_result").map(({ tool_use_id }) => tool_use_id),
    );
    const userTexts = messages.flatMap(({ role, content }) => (role === "user" ? content.flatMap(({ text }) => text ?? []) : []));
    return { model, tools, userTexts, isStream: stream, wantsJson: false };
  },

  write({ id, model, thought, text, call, usage }, split) {
    const counts = encodeUsage(usage);
    const events: StreamEvent[] = [];
    const content: object[] = [];
    const emit = (type: string, data: object = {}) => events.push({ name: type, data: { type, ...data } });
    const addBlock = (block: object, empty: object, ...deltas: object[]) => {
      const index = content.push(block) - 1;
      emit("content_block_start", { index, content_block: { ...block, ...empty } });
      for (const delta of deltas) emit("content_block_delta", { index, delta });
      emit("content_block_stop", { index });
    };
    const message = { id: `msg_${id}`, type: "message", role: "assistant", model };
    const end = { stop_reason: call === undefined ? "end_turn" : "tool_use", stop_sequence: null };

    emit("message_start", { message: { ...message, content: [], stop_reason: null, usage: { ...counts, output_tokens: 1 } } });
    if (thought !== undefined) {
      addBlock(
        { type: "thinking", thinking: thought, signature: SIGNATURE },
        { thinking: "", signature: "" },
        ...split(thought).map((thinking) => ({ type: "thinking_delta", thinking })),
        { type: "signature_delta", signature: SIGNATURE },
      );
    }
    if (text !== undefined) addBlock({ type: "text", text }, { text: "" }, ...split(text).map((text) => ({ type: "text_delta", text })));
    if (call !== undefined) {
      const block = { type: "tool_use", id: `toolu_${id}`, name: call.name, input: call.input };
      addBlock(
        block,
        { input: {} },
        ...split(JSON.stringify(call.input)).map((partial_json) => ({ type: "input_json_delta", partial_json })),
      );
    }
    emit("message_delta", { delta: end, usage: counts });
    emit("message_stop");
    return { events, whole: { ...message, ...end, content, usage: counts } };
  },
};

function encodeUsage(usage: Usage): object {
  return {
    input_tokens: usage.input - usage.cached - usage.written,
    cache_read_input_tokens: usage.cached,
    cache_creation_input_tokens: usage.written,
    output_tokens: usage.output,
  };
}
