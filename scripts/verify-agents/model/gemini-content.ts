import { z } from "zod";
import { type ModelApi, requireResults, SIGNATURE, type Usage } from "./model-api.ts";

const PATH = /^\/v1beta\/models\/([^:]+):(streamGenerateContent|generateContent)$/;

const Named = z.object({ name: z.string() });
const Part = z.object({ text: z.string().optional(), functionCall: Named.optional(), functionResponse: Named.optional() });

const Request = z.object({
  contents: z.array(z.object({ role: z.enum(["user", "model"]).default("user"), parts: z.array(Part).min(1) })).min(1),
  tools: z.array(z.object({ functionDeclarations: z.array(Named).default([]) })).default([]),
  generationConfig: z.object({ responseMimeType: z.string().optional() }).optional(),
});

/** The `generateContent` methods of the Gemini API, which Gemini CLI uses. */
export const geminiContent: ModelApi = {
  path: PATH,
  keyOf: (headers) => headers["x-goog-api-key"],

  read(body, path) {
    const { contents, tools, generationConfig } = Request.parse(body);
    const [, model = "", method] = PATH.exec(path) ?? [];
    const allParts = contents.flatMap(({ parts }) => parts);
    requireResults(
      allParts.flatMap(({ functionCall }) => functionCall?.name ?? []),
      allParts.flatMap(({ functionResponse }) => functionResponse?.name ?? []),
    );
    return {
      model,
      tools: tools.flatMap(({ functionDeclarations }) => functionDeclarations),
      userTexts: contents.flatMap(({ role, parts }) => (role === "user" ? parts.flatMap(({ text }) => text ?? []) : [])),
      isStream: method === "streamGenerateContent",
      wantsJson: generationConfig?.responseMimeType === "application/json",
    };
  },

  write({ model, thought, text, call, usage }) {
    const counts = encodeUsage(usage);
    const parts: object[] = [];
    if (thought !== undefined) parts.push({ text: `**Thinking** ${thought}`, thought: true });
    if (text !== undefined) parts.push({ text });
    if (call !== undefined) parts.push({ functionCall: { name: call.name, args: call.input }, thoughtSignature: SIGNATURE });
    const chunk = (chunkParts: object[], isLast: boolean) => ({
      candidates: [{ index: 0, content: { role: "model", parts: chunkParts }, finishReason: isLast ? "STOP" : undefined }],
      modelVersion: model,
      usageMetadata: isLast ? counts : undefined,
    });
    return { events: parts.map((part, index) => ({ data: chunk([part], index === parts.length - 1) })), whole: chunk(parts, true) };
  },
};

function encodeUsage(usage: Usage): object {
  return {
    promptTokenCount: usage.input,
    cachedContentTokenCount: usage.cached,
    candidatesTokenCount: usage.output,
    totalTokenCount: usage.input + usage.output,
  };
}
