import type { ContextSize, Cost } from "../../../../generated/gateway/types.ts";
import { fromScaled, toScaled } from "../../../core/util/money.ts";
import { type Fields, isRecord } from "../../../core/util/objects.ts";
import type { KnownAgent } from "../../known-agents.ts";
import type { AgentEvent } from "../../runtime/agent-runtime.ts";
import { addReported, type ReportedUsage, sumTokens, validTokenCount } from "../../runtime/token-counts.ts";
import { COST_PLACES, CostCounter } from "./cost-counter.ts";
import { reportedUsage } from "./reported-usage.ts";
import { UsageTotals } from "./usage-totals.ts";

/** Larger amounts are considered errors, and would have no precise fraction. */
const MAX_AMOUNT = 1e12;
const CURRENCY_LENGTH = 16;

/** Kind of the update that stands for a request of a sub-agent to its model, with its `tokens` and `cachedTokens`. */
export const SUBAGENT_REQUEST = "_subagent_request";

type UsageEvent = Extract<AgentEvent, { type: "usage.updated" }>;

/**
 * Calculates the usage of each turn from the reports of an agent.
 *
 * `usage_update` reports the tokens in the context and the total cost of the session. Until the response to the prompt reports the
 * actual tokens, they are estimated: each request to the model reads the whole context, and all but what was added since the last request
 * comes from the cache. A request for which the agent reports no context counts with the next one that it reports.
 */
export class UsageMeter {
  readonly cost = new CostCounter();
  readonly totals: UsageTotals;
  /** Latest size of the context, also from an earlier turn. */
  #context: ContextSize | undefined;
  #contextTokens = 0;
  /** Sum of the contexts of the turn's earlier requests. */
  #earlierTokens = 0;
  /** Whether the next context is that of another request. */
  #isNextRequest = false;
  /** Whether the model's next output is that of another request. */
  #isNextStep = false;
  /** Number of the turn's requests that have shown output, minus those with a reported context. The first one counts for neither. */
  #unmeasured = 0;
  /** Tokens that the agent has reported for single requests; null if there are none. */
  #requests: ReportedUsage | null = null;
  /** Tokens reported in the responses to the turn's prompts; null if there are none. */
  #reported: ReportedUsage | null = null;
  /** Estimated tokens of sub-agents that the responses exclude; null if there are none. */
  #subagents: ReportedUsage | null = null;
  /** Tokens of work that the agent has resumed during a prompt, which wait for the response to it; null if there are none. */
  #resumed: ReportedUsage | null = null;
  #last = "";

  /** @param scope returns `KnownAgent.usageScope` */
  constructor(scope: () => KnownAgent["usageScope"] = () => undefined) {
    this.totals = new UsageTotals(scope);
  }

  beginTurn(): void {
    this.cost.beginTurn();
    this.#contextTokens = 0;
    this.#earlierTokens = 0;
    this.#isNextRequest = false;
    this.#isNextStep = false;
    this.#unmeasured = 0;
    this.#requests = null;
    this.#reported = null;
    this.#subagents = null;
    this.#resumed = null;
    this.#last = "";
  }

  /** Handles a replayed update, whose cost was already reported by the former process. */
  replay(update: unknown): void {
    const total = isRecord(update) && update["sessionUpdate"] === "usage_update" ? reportedCost(update["cost"]) : undefined;
    if (total !== undefined) this.cost.replay(total);
  }

  /** Handles the end of a tool call: the agent will send its result to the model in another request. */
  toolEnded(): void {
    this.#isNextRequest = true;
    this.#isNextStep = true;
  }

  /** Handles a text or a new tool call of the model. */
  modelAnswered(): void {
    if (this.#isNextStep) this.#unmeasured++;
    this.#isNextStep = false;
  }

  /** Handles the `_meta` of a message, in which Qwen Code reports the tokens of each request. Returns undefined if nothing has changed. */
  request(meta: Fields): UsageEvent | undefined {
    const usage = reportedUsage({ usage: meta["usage"] });
    if (usage === undefined) return undefined;
    this.#requests = addReported(this.#requests, usage);
    return this.#event();
  }

  /** Handles a `usage_update`. Returns undefined if nothing has changed. */
  context({ used, size, cost }: Fields): UsageEvent | undefined {
    const context = validTokenCount(used);
    const capacity = validTokenCount(size) ?? 0;
    if (context !== undefined && capacity > 0) this.#context = { used: context, size: capacity };
    if (context !== undefined && context !== this.#contextTokens) {
      if (this.#isNextRequest) this.#earlierTokens = sumTokens(this.#earlierTokens, this.#contextTokens);
      if (this.#isNextRequest && this.#contextTokens > 0) this.#unmeasured--;
      this.#isNextRequest = false;
      this.#contextTokens = context;
    }
    const total = reportedCost(cost);
    if (total !== undefined) this.cost.report(total);
    return this.#event();
  }

  /** Handles a `SUBAGENT_REQUEST`. Its output is not known apart, and counts as input. Returns undefined if nothing has changed. */
  subagentRequest({ tokens, cachedTokens }: Fields): UsageEvent | undefined {
    const inputTokens = validTokenCount(tokens) ?? 0;
    const cachedInputTokens = Math.min(validTokenCount(cachedTokens) ?? 0, inputTokens);
    this.#subagents = addReported(this.#subagents, { inputTokens, outputTokens: 0, cachedInputTokens });
    return this.#event();
  }

  /** Handles the tokens of work that the agent has resumed by itself. They replace its estimate. Returns undefined if nothing has changed. */
  resumed(usage: ReportedUsage, isPrompted: boolean): UsageEvent | undefined {
    if (isPrompted) this.#resumed = addReported(this.#resumed, usage);
    else this.#reported = addReported(this.#reported, usage);
    return this.#event();
  }

  /** Handles the response to a prompt. Returns undefined if nothing has changed. */
  prompt(response: Fields): UsageEvent | undefined {
    const report = reportedUsage(response);
    const usage = report && this.totals.ofPrompt(report, response["stopReason"] === "end_turn");
    if (usage !== undefined) this.#reported = addReported(this.#reported, usage);
    if (usage !== undefined && this.#resumed !== null) this.#reported = addReported(this.#reported, this.#resumed);
    this.#resumed = null;
    this.cost.answered(response["stopReason"] === "end_turn" && (this.#reported ?? this.#estimate()).inputTokens > 0);
    return usage === undefined && this.#last === "" ? undefined : this.#event();
  }

  #event(): UsageEvent | undefined {
    const cost = this.cost.turn;
    const event: UsageEvent = { type: "usage.updated", ...this.#tokens(), ...(cost === undefined ? {} : { cost }) };
    if (this.#context !== undefined) event.context = this.#context;
    const key = JSON.stringify(event);
    if (key === this.#last) return undefined;
    this.#last = key;
    return event;
  }

  /** Returns the tokens of the turn. Those of sub-agents count for the agent's model. */
  #tokens(): ReportedUsage {
    const own = this.#reported ?? this.#estimate();
    if (this.#subagents === null) return own;
    const model = own.models?.[0]?.model;
    return addReported(own, model === undefined ? this.#subagents : { ...this.#subagents, models: [{ ...this.#subagents, model }] });
  }

  #estimate(): ReportedUsage {
    if (this.#requests !== null) return this.#requests;
    const cachedInputTokens = sumTokens(this.#earlierTokens, Math.max(this.#unmeasured, 0) * this.#contextTokens);
    const inputTokens = sumTokens(cachedInputTokens, this.#contextTokens);
    return { inputTokens, outputTokens: 0, ...(cachedInputTokens === 0 ? {} : { cachedInputTokens }) };
  }
}

/** Converts a number to decimal text with up to 12 places. Returns undefined if it is not a valid amount. */
export function decimalAmount(amount: unknown): string | undefined {
  if (typeof amount !== "number" || !(amount >= 0) || amount >= MAX_AMOUNT) return undefined;
  // A double has 15 reliable digits. Further ones are artefacts of the binary representation.
  const digits = amount.toPrecision(15);
  return fromScaled(toScaled(digits.includes("e") ? amount.toFixed(18) : digits, COST_PLACES), COST_PLACES);
}

function reportedCost(cost: unknown): Cost | undefined {
  if (!isRecord(cost)) return undefined;
  const { currency } = cost;
  const amount = decimalAmount(cost["amount"]);
  if (amount === undefined || typeof currency !== "string" || currency === "" || currency.length > CURRENCY_LENGTH) return undefined;
  return { amount, currency };
}
