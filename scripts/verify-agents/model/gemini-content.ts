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

  write({ model, thought, text, call, usage }, split) {
    const counts = encodeUsage(usage);
    // Thoughts and calls arrive whole.
    const thoughts = thought === undefined ? [] : [{ text: `**Thinking** ${thought}`, thought: true }];
    const calls = call === undefined ? [] : [{ functionCall: { name: call.name, args: call.input }, thoughtSignature: SIGNATURE }];
    const partsWith = (texts: string[]): object[] => [...thoughts, ...texts.map((text) => ({ text })), ...calls];
    const parts = partsWith(split(text ?? ""));
    const chunk = (chunkParts: object[], isLast: boolean) => ({
      candidates: [
        {
          index: 0,
          content: { role: "model", parts: chunkParts.length > 0 ? chunkParts : undefined },
          finishReason: isLast ? "STOP" : undefined,
        },
      ],
      modelVersion: model,
      usageMetadata: isLast ? counts : undefined,
    });
    const chunks = [...parts.slice(0, -1).map((part) => chunk([part], false)), chunk(parts.slice(-1), true)];
    return { events: chunks.map((data) => ({ data })), whole: chunk(partsWith(text === undefined ? [] : [text]), true) };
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
