import type { ModelUsage } from "../../../../generated/gateway/types.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, fieldsAt, isRecord, objectsIn, textField } from "../../../core/util/objects.ts";
import {
  MAX_MODEL_LENGTH,
  MAX_MODELS,
  type ReportedUsage,
  sumTokens,
  type TokenCounts,
  validTokenCount,
} from "../../runtime/token-counts.ts";

/**
 * Reads the usage in the response to a prompt: its `usage`, and by model `_meta.quota`. Returns undefined if there is none.
 *
 * Agents count differently. Claude and Codex report cached tokens apart from the input. The Gemini CLI counts them as input, reports the
 * tokens of reasoning apart from the output, and in `_meta.quota` neither. The sum `totalTokens` distinguishes them.
 */
export function reportedUsage(response: Fields): ReportedUsage | undefined {
  const quota = fieldsAt(response, "_meta", "quota");
  const total = tokenCounts(response["usage"], isSnakeCase(quota["token_count"])) ?? tokenCounts(quota["token_count"]);
  if (total === undefined) return undefined;
  const models = usageByModel(quota["model_usage"], total);
  return { ...total, ...(models.length === 0 ? {} : { models }) };
}

/** @param isReasoningApart whether the agent is known to leave the tokens of reasoning out of `outputTokens` and `totalTokens` */
function tokenCounts(reported: unknown, isReasoningApart = false): TokenCounts | undefined {
  if (!isRecord(reported)) return undefined;
  const input = validTokenCount(reported["inputTokens"] ?? reported["input_tokens"]);
  const output = validTokenCount(reported["outputTokens"] ?? reported["output_tokens"]);
  if (input === undefined || output === undefined) return undefined;
  const read = validTokenCount(reported["cachedReadTokens"] ?? reported["cachedInputTokens"]);
  const written = validTokenCount(reported["cachedWriteTokens"] ?? reported["cacheWriteInputTokens"]) ?? 0;
  const reasoning = validTokenCount(reported["thoughtTokens"]) ?? 0;
  const total = validTokenCount(reported["totalTokens"]) ?? Number.MAX_SAFE_INTEGER;
  const cached = sumTokens(read ?? 0, written);
  const isCachedApart = total >= sumTokens(sumTokens(input, output), cached);
  const isCountedApart =
    total !== Number.MAX_SAFE_INTEGER && total === sumTokens(sumTokens(sumTokens(input, output), isCachedApart ? cached : 0), reasoning);
  const inputTokens = isCachedApart ? sumTokens(input, cached) : input;
  return {
    inputTokens,
    outputTokens: isReasoningApart || isCountedApart ? sumTokens(output, reasoning) : output,
    ...(read === undefined ? {} : { cachedInputTokens: Math.min(read, inputTokens) }),
    ...(written === 0 ? {} : { cacheWriteTokens: Math.min(written, inputTokens) }),
  };
}

/**
 * Reads the usage by model. Reports in the form of the Gemini CLI have neither cached tokens nor those of reasoning, so each model gets a
 * share of those in the total.
 */
function usageByModel(reported: unknown, total: TokenCounts): ModelUsage[] {
  const rows = objectsIn(reported).flatMap((row) => {
    const [model, counts] = [textField(row, "model"), tokenCounts(row["token_count"])];
    return model === undefined || counts === undefined
      ? []
      : [{ model: truncate(model, MAX_MODEL_LENGTH), isPartial: isSnakeCase(row["token_count"]), counts }];
  });
  const outputOfAll = rows.reduce((output, { counts }) => sumTokens(output, counts.outputTokens), 0);
  return rows.slice(0, MAX_MODELS).map(({ model, isPartial, counts }) => {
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
