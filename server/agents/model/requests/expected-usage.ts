import type { ModelUsage } from "../../../../generated/gateway/types.ts";
import { ANSWER_TOKENS, BYTES_PER_TOKEN, IMAGE_TOKENS } from "../../runtime/token-counts.ts";
import { pdfContent } from "../model-messages.ts";
import type { ModelRequest } from "../model-request.ts";

/** Estimates the tokens of a request before it is sent. Pure. */
export function expectedUsage({ endpoint, instructions, messages, tools, outputTokens }: ModelRequest): ModelUsage {
  let images = 0;
  const text = JSON.stringify([instructions, messages, tools], (_key, value: unknown) => {
    if (typeof value !== "object" || value === null || !("type" in value) || value.type !== "file" || !("data" in value)) return value;
    const pdf = pdfContent(value);
    images += pdf?.pages ?? 1;
    return pdf?.text ?? null;
  });
  const inputTokens = Math.ceil(Buffer.byteLength(text) / BYTES_PER_TOKEN) + images * IMAGE_TOKENS;
  return { model: endpoint.model, inputTokens, outputTokens: outputTokens ?? ANSWER_TOKENS };
}
