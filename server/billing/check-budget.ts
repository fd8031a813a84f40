import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../generated/gateway/limits.ts";
import type { AgentPricing, Budget, SpendingLimit, SpendingLimits, TokenPricing } from "../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../core/request/gateway-error.ts";
import { escapePointer } from "../core/util/escaping.ts";
import { isRecord } from "../core/util/objects.ts";
import { ownLimits, PERIODS } from "./budget.ts";
import { costsCredits, toMicros } from "./credits.ts";

const KINDS = ["soft", "hard"] as const;
const TOKEN_AMOUNTS: readonly (keyof TokenPricing)[] = ["inputTokens", "cachedInputTokens", "cacheWriteTokens", "outputTokens"];
const AGENT_AMOUNTS: readonly (keyof AgentPricing)[] = ["reserve", "turn", "unreported", ...TOKEN_AMOUNTS];
/** An amount that the ledger stores exactly. A negative one would add credits. */
const AMOUNT = /^\d{1,9}(?:\.\d{1,6})?$/;
/** Maximum length of a price as JSON. Budgets are kept in memory. */
const MAX_PRICE_LENGTH = 20_000;

/** Facts of the gateway and the tenant that decide whether a limit can hold. */
export interface BudgetFacts {
  /** All agent types of the tenant, each with the operator's price if it has one. */
  readonly agents: ReadonlyMap<string, AgentPricing | undefined>;
  readonly isMember: (userId: string) => boolean;
}

/**
 * Checks that the new and changed limits and prices of a budget can hold. Stored ones may stay, so that they do not block other changes. Pure.
 *
 * @throws GatewayError INVALID_MESSAGE, MEMBER_NOT_FOUND
 */
export function checkBudget(budget: Budget, stored: Budget, { agents, isMember }: BudgetFacts): void {
  const prices = new Map(Object.entries(budget.prices ?? {}));
  for (const [agentType, price] of prices) {
    if (isDeepStrictEqual(price, stored.prices?.[agentType])) continue;
    const path = `/prices/${escapePointer(agentType)}`;
    if (!agents.has(agentType)) {
      const summary = `There is no agent "${agentType}". Use a name from the list of agents: diminuendo agents`;
      throw invalidField(path, "must name an agent of the catalogue", summary);
    }
    if (agents.get(agentType) !== undefined) {
      throw invalidField(path, "must be omitted", `The operator sets the price of "${agentType}". Ask them to change it.`);
    }
    checkPrice(path, price);
  }
  const members = Object.entries(budget.members ?? {});
  if (members.length > LIMITS.memberLimits) throw invalidField("/members", `must have at most ${LIMITS.memberLimits} members`);
  const added = [
    ...checkLimits("/tenant", budget.tenant, stored.tenant),
    ...checkLimits("/eachMember", budget.eachMember, stored.eachMember),
  ];
  for (const [userId, limits] of members) {
    const path = `/members/${escapePointer(userId)}`;
    const before = ownLimits(stored, userId);
    const own = checkLimits(path, limits, before);
    if ((before === undefined || own.length > 0) && !isMember(userId)) {
      const message = "The budget names a user who is not a member. Use an email address or user ID from the list of members.";
      throw new GatewayError("MEMBER_NOT_FOUND", message, { details: [{ path, message: "names no member" }] });
    }
    added.push(...own);
  }
  const hasPrices = [...agents].some(([agentType, ofOperator]) => costsCredits(ofOperator ?? prices.get(agentType)));
  if (added[0] !== undefined && !hasPrices) {
    const summary = "The limit cannot hold, because no agent has a price in credits. Set the price of an agent first.";
    throw invalidField(added[0], "requires an agent with a price", summary);
  }
}

/** Checks a price that a tenant sets. @throws GatewayError INVALID_MESSAGE */
export function checkPrice(path: string, price: AgentPricing): void {
  const problem = priceProblem(price);
  if (problem !== null) throw invalidField(path, problem);
  // The agent would count as covered, although its usage is free.
  if (costsCredits(price) && !costsCredits({ ...price, reserve: "0" })) {
    const summary = "A reserve is not a charge. Add a price for tokens or turns, or set the reserve to 0 for a free agent.";
    throw invalidField(path, "must have an amount besides the reserve", summary);
  }
}

/** Returns the rule that a tenant's price breaks; null if it is valid. Pure. */
export function priceProblem(price: unknown): string | null {
  if (!isRecord(price) || price["reserve"] === undefined) return "must have a reserve";
  if (JSON.stringify(price).length > MAX_PRICE_LENGTH) return `must have at most ${MAX_PRICE_LENGTH} characters as JSON`;
  const { models = {}, cost = {}, ...own } = price;
  if (!isRecord(models) || !isRecord(cost)) return "must have objects as models and cost";
  const ofModels = Object.values(models).map((one) => amountsProblem(one, TOKEN_AMOUNTS));
  return amountsProblem(own, AGENT_AMOUNTS) ?? amountsProblem(cost, Object.keys(cost)) ?? ofModels.find(Boolean) ?? null;
}

/** A misspelt name is a problem, because its tokens would be free. */
function amountsProblem(amounts: unknown, names: readonly string[]): string | null {
  if (!isRecord(amounts) || !Object.keys(amounts).every((name) => names.includes(name))) {
    return `must have no other amounts than ${names.join(", ")}`;
  }
  const isValid = Object.values(amounts).every((amount) => typeof amount === "string" && AMOUNT.test(amount));
  return isValid ? null : "must have amounts from 0 to 999999999, with at most 6 decimal places";
}

/** Checks the limits of the tenant or of a member. Returns the paths of the amounts that are new or changed. */
function checkLimits(path: string, limits: SpendingLimits = {}, stored: SpendingLimits = {}): string[] {
  return PERIODS.flatMap((period) => {
    const limit: SpendingLimit = limits[period] ?? {};
    const before: SpendingLimit = stored[period] ?? {};
    if (limit.soft !== undefined && limit.hard !== undefined && toMicros(limit.soft) > toMicros(limit.hard)) {
      throw invalidField(`${path}/${period}/soft`, "must not be greater than the hard limit");
    }
    return KINDS.filter((kind) => limit[kind] !== undefined && limit[kind] !== before[kind]).map((kind) => `${path}/${period}/${kind}`);
  });
}
