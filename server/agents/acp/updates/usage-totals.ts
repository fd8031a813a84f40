import { fieldsOf, omitUndefined } from "../../../core/util/objects.ts";
import type { KnownAgent } from "../../known-agents.ts";
import { type ReportedUsage, type TokenCounts, validTokenCount } from "../../runtime/token-counts.ts";

/**
 * Calculates the tokens of each prompt from the `usage` of its response.
 *
 * The protocol describes that as the totals of the session, but many agents report one prompt. Without a `usageScope`, a report counts as
 * totals unless its input or its output does not grow. After a count of a process has decreased, all its reports count as one prompt.
 */
export class UsageTotals {
  readonly #scope: () => KnownAgent["usageScope"];
  #last: TokenCounts | undefined;
  /** Whether `#last` is from a former process. This one may count from zero. */
  #isFormer = false;
  #hasDecreased = false;

  constructor(scope: () => KnownAgent["usageScope"]) {
    this.#scope = scope;
  }

  /** The last report, from which the next process may continue. Undefined if the agent's scope is known. */
  get state(): TokenCounts | undefined {
    return this.#scope() === undefined ? this.#last : undefined;
  }

  /** Continues a session of a former process. */
  continueFrom(former: TokenCounts): void {
    if (this.#scope() !== undefined) return;
    this.#last = former;
    this.#isFormer = true;
  }

  /** Returns the tokens of a prompt. @param isComplete false if the prompt may have ended before a request to the model */
  ofPrompt(report: ReportedUsage, isComplete: boolean): ReportedUsage {
    const [scope, last, isFormer] = [this.#scope(), this.#last, this.#isFormer];
    // The extension with the usage by model describes one prompt.
    if (scope === "prompt" || report.models !== undefined) return report;
    // An agent may report zeros for a prompt without a request, such as a slash command.
    if (report.inputTokens === 0) return report;
    this.#last = report;
    this.#isFormer = false;
    if (last === undefined || this.#hasDecreased) return report;
    const [input, output] = [report.inputTokens - last.inputTokens, report.outputTokens - last.outputTokens];
    if (input < 0 || output < 0) {
      this.#hasDecreased = scope === undefined && !isFormer;
      return report;
    }
    if (scope === undefined && isComplete && (input === 0 || output === 0)) return report;
    const added = (name: "cachedInputTokens" | "cacheWriteTokens") =>
      report[name] === undefined ? undefined : Math.min(Math.max(report[name] - (last[name] ?? 0), 0), input);
    const cached = { cachedInputTokens: added("cachedInputTokens"), cacheWriteTokens: added("cacheWriteTokens") || undefined };
    return { inputTokens: input, outputTokens: output, ...omitUndefined(cached) };
  }
}

/** Reads a stored `UsageTotals.state`; undefined if it is not valid. Pure. */
export function storedTokensOf(stored: unknown): TokenCounts | undefined {
  const count = (name: keyof TokenCounts) => validTokenCount(fieldsOf(stored)[name]);
  const [inputTokens, outputTokens] = [count("inputTokens"), count("outputTokens")];
  if (inputTokens === undefined || outputTokens === undefined) return undefined;
  const cached = { cachedInputTokens: count("cachedInputTokens"), cacheWriteTokens: count("cacheWriteTokens") };
  return { inputTokens, outputTokens, ...omitUndefined(cached) };
}
