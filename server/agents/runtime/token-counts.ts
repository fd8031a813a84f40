import type { ModelUsage, TurnUsage } from "../../../generated/gateway/types.ts";

/** Maximum number of models in the usage of a turn, and length of their names. */
export const MAX_MODELS = 50;
export const MAX_MODEL_LENGTH = 200;

/** Average for estimates. */
export const BYTES_PER_TOKEN = 4;
/** Tokens of an image. */
export const IMAGE_TOKENS = 1_500;
/** Length of an answer, in tokens, if nothing limits it. Few answers are longer. */
export const ANSWER_TOKENS = 4_000;

/** Tokens in the gateway's count: cached ones are part of the input, and those of reasoning part of the output. */
export interface TokenCounts {
  readonly inputTokens: number;
  readonly outputTokens: number;
  readonly cachedInputTokens?: number;
  readonly cacheWriteTokens?: number;
}

/** Tokens of one prompt or request. */
export type ReportedUsage = Omit<TurnUsage, "cost">;

/** Adds the usage of two prompts or requests of the same turn. */
export function addReported(left: ReportedUsage | null, right: ReportedUsage): ReportedUsage {
  if (left === null) return right;
  const models = new Map<string, ModelUsage>();
  for (const usage of [...(left.models ?? []), ...(right.models ?? [])]) {
    const known = models.get(usage.model);
    models.set(usage.model, known === undefined ? usage : { model: usage.model, ...addCounts(known, usage) });
  }
  return { ...addCounts(left, right), ...(models.size === 0 ? {} : { models: [...models.values()].slice(0, MAX_MODELS) }) };
}

function addCounts(left: TokenCounts, right: TokenCounts): TokenCounts {
  const isCachedKnown = left.cachedInputTokens !== undefined || right.cachedInputTokens !== undefined;
  const cacheWriteTokens = sumTokens(left.cacheWriteTokens ?? 0, right.cacheWriteTokens ?? 0);
  return {
    inputTokens: sumTokens(left.inputTokens, right.inputTokens),
    outputTokens: sumTokens(left.outputTokens, right.outputTokens),
    ...(isCachedKnown ? { cachedInputTokens: sumTokens(left.cachedInputTokens ?? 0, right.cachedInputTokens ?? 0) } : {}),
    ...(cacheWriteTokens === 0 ? {} : { cacheWriteTokens }),
  };
}

/** Returns a value if it is a valid number of tokens. */
export function validTokenCount(value: unknown): number | undefined {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0 ? value : undefined;
}

/** Adds numbers of tokens, up to the largest exact number. */
export function sumTokens(left: number, right: number): number {
  return Math.min(left + right, Number.MAX_SAFE_INTEGER);
}
