import { isRecord } from "../../../core/util/objects.ts";
import { modelPage } from "./model-pages.ts";
import { MOCK_KEY, type MockApi, type MockRequest, rejection } from "./provider-mock.ts";

const LEVELS: ReadonlySet<string> = new Set(["low", "medium", "high"]);
/** Signature that Google documents for calls that the model did not write. */
const UNSIGNED = "skip_thought_signature_validator";
/** Keywords that `parameters`, a subset of OpenAPI's schemas, lacks. `parametersJsonSchema` accepts them. */
const UNSUPPORTED_KEYWORDS: ReadonlySet<string> = new Set([
  "$schema",
  "$ref",
  "$defs",
  "additionalProperties",
  "const",
  "exclusiveMinimum",
]);

interface Content {
  readonly role: string;
  readonly parts: readonly { functionCall?: object; functionResponse?: object; thoughtSignature?: string }[];
}

/** Gemini's `streamGenerateContent`, with the rules of Gemini 3. */
export const geminiApi: MockApi = {
  intercept({ path, headers, body }) {
    if (body === null && headers["x-goog-api-key"] === MOCK_KEY) return modelPage("gemini", path);
    if (body !== null && !/^\/v1beta\/models\/gemini-[\w.-]+:streamGenerateContent\?alt=sse$/.test(path))
      return rejection(404, "The model is not found.");
    if (headers["x-goog-api-key"] !== MOCK_KEY) return rejection(400, "API key not valid. Please pass a valid API key.");
    const contents: Content[] = body.contents;
    const problem = settingProblem(body) ?? contents.map((_, at) => contentProblem(contents, at)).find(Boolean);
    return problem === undefined ? undefined : rejection(400, problem);
  },
  write({ thought, text, calls = [] }, { body }, id) {
    const [first, ...others] = [...calls.map(({ name, input }) => ({ functionCall: { name, args: input } })), { text: "" }];
    const parts = [
      ...(body.generationConfig?.thinkingConfig?.includeThoughts ? [{ text: thought, thought: true }] : []),
      ...(text === undefined ? [] : [{ text }]),
      // The first call has the signature; without one, an empty last part.
      { ...first, thoughtSignature: `signed:${id}` },
      ...others,
    ];
    const usageMetadata = { promptTokenCount: 1000, cachedContentTokenCount: 600, candidatesTokenCount: 20, thoughtsTokenCount: 30 };
    return parts.map((part, at) => ({
      candidates: [{ content: { role: "model", parts: [part] }, ...(at === parts.length - 1 ? { finishReason: "STOP" } : {}) }],
      usageMetadata,
    }));
  },
};

function settingProblem({ tools = [], generationConfig }: MockRequest["body"]): string | undefined {
  const { thinkingLevel, thinkingBudget } = generationConfig?.thinkingConfig ?? {};
  if (thinkingLevel !== undefined && thinkingBudget !== undefined) return "You can only set one of thinking budget and thinking level.";
  if (thinkingLevel !== undefined && !LEVELS.has(thinkingLevel)) return `Thinking level ${thinkingLevel} is not supported for this model.`;
  for (const { name, parameters } of tools[0]?.functionDeclarations ?? []) {
    if (!/^[A-Za-z_][\w.:-]{0,63}$/.test(name)) return "Invalid function name. Must start with a letter or an underscore.";
    const keyword = keysIn(parameters).find((key) => UNSUPPORTED_KEYWORDS.has(key));
    if (keyword !== undefined) return `Invalid JSON payload received. Unknown name "${keyword}" at 'function_declarations.parameters'.`;
  }
  return undefined;
}

function keysIn(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(keysIn);
  return isRecord(value) ? [...Object.keys(value), ...Object.values(value).flatMap(keysIn)] : [];
}

function contentProblem(contents: readonly Content[], at: number): string | undefined {
  const partsOf = (index: number, kind: "functionCall" | "functionResponse") => contents[index]?.parts.filter((part) => kind in part) ?? [];
  const { parts = [] } = contents[at] ?? {};
  if (parts.length === 0) return `contents[${at}].parts must not be empty.`;
  if (parts.some(({ thoughtSignature = UNSIGNED }) => thoughtSignature !== UNSIGNED && !thoughtSignature.startsWith("signed:"))) {
    return "Corrupted thought signature.";
  }
  const [call, ...parallel] = partsOf(at, "functionCall");
  if (partsOf(at, "functionResponse").length > 0 && partsOf(at - 1, "functionCall").length === 0) {
    return "Please ensure that function response turn comes immediately after a function call turn.";
  }
  if (call === undefined) return undefined;
  if (contents[at - 1]?.role !== "user") return "Please ensure that function call turn comes immediately after a user turn.";
  if (partsOf(at + 1, "functionResponse").length !== parallel.length + 1) {
    return "Please ensure that the number of function response parts is equal to the number of function call parts.";
  }
  // Only the calls of the running turn need signatures.
  const prompt = contents.findLastIndex(({ role }, index) => role === "user" && partsOf(index, "functionResponse").length === 0);
  return at > prompt && call.thoughtSignature === undefined
    ? "Function call is missing a thought_signature in functionCall parts."
    : undefined;
}
