import type { ModelUsage } from "../../../../generated/gateway/types.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, fieldsAt, fieldsOf, textField } from "../../../core/util/objects.ts";
import {
  MAX_MODEL_LENGTH,
  MAX_MODELS,
  type ReportedUsage,
  sumTokens,
  type TokenCounts,
  validTokenCount,
} from "../../runtime/token-counts.ts";

/** Names of the tokens of input, output, cache reads and cache writes: in the usage of a result, and in its totals by model. */
const OF_RESULT = ["input_tokens", "output_tokens", "cache_read_input_tokens", "cache_creation_input_tokens"];
const OF_MODEL = ["inputTokens", "outputTokens", "cacheReadInputTokens", "cacheCreationInputTokens"];

/** Reads the tokens of work that Claude Code has resumed by itself. Its adapter leaves them out of every response to a prompt. */
export class ResumedUsage {
  /** Totals by model in the last result; null before the first one, whose totals may include former processes. */
  #totals: Fields | null = null;

  /** Handles a message of Claude Code. Returns undefined unless it is the result of such work. */
  read(message: Fields): ReportedUsage | undefined {
    if (message["type"] !== "result") return undefined;
    const [before, totals] = [this.#totals, fieldsAt(message, "modelUsage")];
    this.#totals = totals;
    const origin = textField(fieldsAt(message, "origin"), "kind") ?? "human";
    // Work that has taken in a prompt is part of the response to it.
    if (origin === "human" || message["user_message_uuid"] !== undefined) return undefined;
    const models = Object.entries(before === null ? {} : totals).flatMap(([model, total]): ModelUsage[] => {
      const counts = increase(OF_MODEL, fieldsOf(total), fieldsOf(before?.[model]));
      return counts.inputTokens === 0 ? [] : [{ model: truncate(model, MAX_MODEL_LENGTH), ...counts }];
    });
    return { ...increase(OF_RESULT, fieldsAt(message, "usage"), {}), ...(models.length > 0 && { models: models.slice(0, MAX_MODELS) }) };
  }
}

function increase(names: readonly string[], now: Fields, before: Fields): TokenCounts {
  const [input = 0, outputTokens = 0, cachedInputTokens = 0, cacheWriteTokens = 0] = names.map((name) =>
    Math.max(0, (validTokenCount(now[name]) ?? 0) - (validTokenCount(before[name]) ?? 0)),
  );
  const inputTokens = sumTokens(input, sumTokens(cachedInputTokens, cacheWriteTokens));
  return { inputTokens, outputTokens, cachedInputTokens, ...(cacheWriteTokens > 0 && { cacheWriteTokens }) };
}
