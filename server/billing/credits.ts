import type { AgentPricing, ModelUsage, TokenPricing, TurnUsage } from "../../generated/gateway/types.ts";
import { fromScaled, modelPricing, toScaled } from "../core/util/money.ts";

/** Decimal places of a credit in the ledger. */
const CREDIT_PLACES = 6;
/** Largest cost of a turn in millionths: a billion credits. An agent that reports nonsense must not exceed what the ledger can store. */
const LARGEST_COST = 10n ** 15n;

/** Converts credits to the whole millionths that the ledger uses. */
export function toMicros(credits: string): number {
  return Number(toScaled(credits, CREDIT_PLACES));
}

/** Converts the millionths of the ledger to credits. */
export function fromMicros(micros: number): string {
  return fromScaled(BigInt(micros), CREDIT_PLACES);
}

/** Cost of a turn in millionths of a credit, rounded up. */
export interface TurnCost {
  readonly total: number;
  /** Cost of the tokens of each model in the usage. Absent if they were not charged by model. */
  readonly models?: readonly number[];
}

/**
 * Returns the cost of a turn. Pure.
 *
 * @param usage null if the agent reported nothing
 */
export function turnCost(pricing: AgentPricing, usage: TurnUsage | null): TurnCost {
  if (usage === null) return { total: limited(toScaled(pricing.unreported ?? pricing.reserve, CREDIT_PLACES)) };
  const turn = toScaled(pricing.turn ?? "0", CREDIT_PLACES);
  const { cost, models = [] } = usage;
  const ofCurrency = new Map(Object.entries(pricing.cost ?? {})).get(cost?.currency ?? "");
  // The agent's cost omits the requests of its commands, so it counts only if the counted tokens have no price.
  const isByTokens = usage.meteredByProxy !== undefined && tokenPrices(pricing).some(isPositive);
  if (cost !== undefined && ofCurrency !== undefined && !isByTokens) return { total: limited(turn + product(ofCurrency, cost.amount)) };
  if (models.length === 0) return { total: limited(turn + tokenCost(pricing, usage)) };
  const costs = models.map((model) => tokenCost(modelPricing(pricing, model.model), model));
  return { total: limited(costs.reduce((sum, one) => sum + one, turn)), models: costs.map(limited) };
}

/** Returns whether an agent has reported any tokens or a cost. Pure. */
export function isUsed({ inputTokens, outputTokens, cost }: TurnUsage): boolean {
  return inputTokens > 0 || outputTokens > 0 || cost !== undefined;
}

/** Returns whether any turn of an agent can cost more than nothing. Pure. */
export function costsCredits(pricing: AgentPricing | undefined): boolean {
  if (pricing === undefined) return false;
  const { reserve, unreported = reserve, turn, cost = {} } = pricing;
  return [unreported, turn, ...Object.values(cost), ...tokenPrices(pricing)].some(isPositive);
}

/** Returns the most that a request to a model adds to the cost of a turn. Pure. */
export function requestCost(costOf: (usage: TurnUsage) => TurnCost, { model, inputTokens, outputTokens }: ModelUsage): number {
  const costWith = (cacheWriteTokens: number) => {
    const tokens = { inputTokens, cacheWriteTokens, outputTokens };
    return costOf({ ...tokens, models: [{ model, ...tokens }] }).total;
  };
  // The provider may write all input to its cache, which can cost more than reading it.
  return Math.max(costWith(0), costWith(inputTokens)) - costOf({ inputTokens: 0, outputTokens: 0 }).total;
}

function tokenPrices(pricing: AgentPricing): (string | undefined)[] {
  const all = [pricing, ...Object.values(pricing.models ?? {})];
  return all.flatMap((one) => [one.inputTokens, one.cachedInputTokens, one.cacheWriteTokens, one.outputTokens]);
}

function isPositive(price: string | undefined): boolean {
  return price !== undefined && toMicros(price) > 0;
}

function limited(cost: bigint): number {
  return Number(cost < LARGEST_COST ? cost : LARGEST_COST);
}

function tokenCost(
  pricing: TokenPricing,
  usage: Pick<ModelUsage, "inputTokens" | "outputTokens" | "cachedInputTokens" | "cacheWriteTokens">,
): bigint {
  const { inputTokens = "0", outputTokens = "0", cachedInputTokens = inputTokens, cacheWriteTokens = inputTokens } = pricing;
  const cached = Math.min(usage.cachedInputTokens ?? 0, usage.inputTokens);
  const written = Math.min(usage.cacheWriteTokens ?? 0, usage.inputTokens - cached);
  return (
    perThousand(inputTokens, usage.inputTokens - cached - written) +
    perThousand(cacheWriteTokens, written) +
    perThousand(cachedInputTokens, cached) +
    perThousand(outputTokens, usage.outputTokens)
  );
}

/** Multiplies tokens by a price per thousand. Uses big integers, as the product can exceed the range of exact doubles. */
function perThousand(price: string, tokens: number): bigint {
  return (toScaled(price, CREDIT_PLACES) * BigInt(tokens) + 999n) / 1000n;
}

/** Multiplies a price by an amount of money, which has up to 18 decimal places. */
function product(price: string, amount: string): bigint {
  const places = 18;
  const unit = 10n ** BigInt(places);
  return (toScaled(price, CREDIT_PLACES) * toScaled(amount, places) + unit - 1n) / unit;
}
