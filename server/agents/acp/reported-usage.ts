import type { ModelUsage, TurnUsage } from "../../../generated/gateway/types.ts";
import { truncate } from "../../core/security/error-message.ts";
import { isRecord } from "../../core/util/is-record.ts";
import { type Fields, objectsOf, textField } from "./json-fields.ts";

/** Maximum number of models in a report, and length of their names. */
const MODELS = 50;
const NAME_LENGTH = 200;

/** Tokens in the gateway's count: cached ones are part of the input, and those of reasoning part of the output. */
export interface TokenCounts {
  readonly inputTokens: number;
  readonly outputTokens: number;
  readonly cachedInputTokens?: number;
  readonly cacheWriteTokens?: number;
}

/** Tokens of one prompt. */
export type ReportedUsage = Omit<TurnUsage, "cost">;

/**
 * Reads the usage in the response to a prompt: its `usage`, and by model `_meta.quota`. Returns undefined if there is none.
 *
 * Agents count differently. Claude and Codex report cached tokens apart from the input. The Gemini CLI counts them as input, reports the
 * tokens of reasoning apart from the output, and in `_meta.quota` neither. The sum `totalTokens` distinguishes them.
 */
export function reportedUsage(response: Fields): ReportedUsage | undefined {
  const meta = isRecord(response["_meta"]) ? response["_meta"] : {};
  const quota = isRecord(meta["quota"]) ? meta["quota"] : {};
  const total = countsOf(response["usage"], isSnakeCase(quota["token_count"])) ?? countsOf(quota["token_count"]);
  if (total === undefined) return undefined;
  const models = modelsOf(quota["model_usage"], total);
  return { ...total, ...(models.length === 0 ? {} : { models }) };
}

/** Adds the usage of two prompts of the same turn. */
export function addReported(left: ReportedUsage | null, right: ReportedUsage): ReportedUsage {
  if (left === null) return right;
  const models = new Map<string, ModelUsage>();
  for (const usage of [...(left.models ?? []), ...(right.models ?? [])]) {
    const known = models.get(usage.model);
    models.set(usage.model, known === undefined ? usage : { model: usage.model, ...addCounts(known, usage) });
  }
  return { ...addCounts(left, right), ...(models.size === 0 ? {} : { models: [...models.values()].slice(0, MODELS) }) };
}

function addCounts(left: TokenCounts, right: TokenCounts): TokenCounts {
  const isCachedKnown = left.cachedInputTokens !== undefined || right.cachedInputTokens !== undefined;
  const cacheWriteTokens = sum(left.cacheWriteTokens ?? 0, right.cacheWriteTokens ?? 0);
  return {
    inputTokens: sum(left.inputTokens, right.inputTokens),
    outputTokens: sum(left.outputTokens, right.outputTokens),
    ...(isCachedKnown ? { cachedInputTokens: sum(left.cachedInputTokens ?? 0, right.cachedInputTokens ?? 0) } : {}),
    ...(cacheWriteTokens === 0 ? {} : { cacheWriteTokens }),
  };
}

/** @param isReasoningApart whether the agent is known to leave the tokens of reasoning out of `outputTokens` and `totalTokens` */
function countsOf(reported: unknown, isReasoningApart = false): TokenCounts | undefined {
  if (!isRecord(reported)) return undefined;
  const input = count(reported["inputTokens"] ?? reported["input_tokens"]);
  const output = count(reported["outputTokens"] ?? reported["output_tokens"]);
  if (input === undefined || output === undefined) return undefined;
  const read = count(reported["cachedReadTokens"] ?? reported["cachedInputTokens"]);
  const written = count(reported["cachedWriteTokens"] ?? reported["cacheWriteInputTokens"]) ?? 0;
  const reasoning = count(reported["thoughtTokens"]) ?? 0;
  const total = count(reported["totalTokens"]) ?? Number.MAX_SAFE_INTEGER;
  const cached = sum(read ?? 0, written);
  const isCachedApart = total >= sum(sum(input, output), cached);
  const isCountedApart = total !== Number.MAX_SAFE_INTEGER && total === sum(sum(sum(input, output), isCachedApart ? cached : 0), reasoning);
  const inputTokens = isCachedApart ? sum(input, cached) : input;
  return {
    inputTokens,
    outputTokens: isReasoningApart || isCountedApart ? sum(output, reasoning) : output,
    ...(read === undefined ? {} : { cachedInputTokens: Math.min(read, inputTokens) }),
    ...(written === 0 ? {} : { cacheWriteTokens: Math.min(written, inputTokens) }),
  };
}

/**
 * Reads the usage by model. Reports in the form of the Gemini CLI have neither cached tokens nor those of reasoning, so each model gets a
 * share of those in the total.
 */
function modelsOf(reported: unknown, total: TokenCounts): ModelUsage[] {
  const rows = objectsOf(reported).flatMap((row) => {
    const [model, counts] = [textField(row, "model"), countsOf(row["token_count"])];
    return model === undefined || counts === undefined
      ? []
      : [{ model: truncate(model, NAME_LENGTH), isPartial: isSnakeCase(row["token_count"]), counts }];
  });
  const outputOfAll = rows.reduce((output, { counts }) => sum(output, counts.outputTokens), 0);
  return rows.slice(0, MODELS).map(({ model, isPartial, counts }) => {
    if (!isPartial) return { model, ...counts };
    const cached =
      total.cachedInputTokens === undefined ? undefined : share(total.cachedInputTokens, counts.inputTokens, total.inputTokens);
    return {
      model,
      inputTokens: counts.inputTokens,
      outputTokens: Math.max(counts.outputTokens, share(total.outputTokens, counts.outputTokens, outputOfAll)),
      ...(cached === undefined ? {} : { cachedInputTokens: cached }),
    };
  });
}

/** Whether counts have the form in which only the Gemini CLI reports them. */
function isSnakeCase(counts: unknown): boolean {
  return isRecord(counts) && "input_tokens" in counts;
}

/** Returns the part of an amount that belongs to `part` of `whole`, rounded down. */
function share(amount: number, part: number, whole: number): number {
  return whole === 0 ? 0 : Number((BigInt(amount) * BigInt(Math.min(part, whole))) / BigInt(whole));
}

/** Returns a value if it is a valid number of tokens. */
export function count(value: unknown): number | undefined {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0 ? value : undefined;
}

/** Adds numbers of tokens, up to the largest exact number. */
export function sum(left: number, right: number): number {
  return Math.min(left + right, Number.MAX_SAFE_INTEGER);
}
