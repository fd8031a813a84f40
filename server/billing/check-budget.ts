import { LIMITS } from "../../generated/gateway/limits.ts";
import type { Budget, SpendingLimit, SpendingLimits } from "../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../core/request/gateway-error.ts";
import { ownLimits, PERIODS } from "./budget.ts";
import { toMicros } from "./credits.ts";

const KINDS = ["soft", "hard"] as const;

/** Facts of the gateway and the tenant that decide whether a limit can hold. */
export interface BudgetFacts {
  /** Whether the turns of any agent cost credits. */
  readonly hasPrices: boolean;
  readonly isMember: (userId: string) => boolean;
}

/**
 * Checks that the new and changed limits of a budget can hold. Stored ones may stay, so that they do not block other changes. Pure.
 *
 * @throws GatewayError INVALID_MESSAGE, MEMBER_NOT_FOUND
 */
export function checkBudget(budget: Budget, stored: Budget, { hasPrices, isMember }: BudgetFacts): void {
  const members = Object.entries(budget.members ?? {});
  if (members.length > LIMITS.memberLimits) throw invalidField("/members", `must have at most ${LIMITS.memberLimits} members`);
  const added = [
    ...checkLimits("/tenant", budget.tenant, stored.tenant),
    ...checkLimits("/eachMember", budget.eachMember, stored.eachMember),
  ];
  for (const [userId, limits] of members) {
    const path = `/members/${userId.replaceAll("~", "~0").replaceAll("/", "~1")}`;
    const before = ownLimits(stored, userId);
    const own = checkLimits(path, limits, before);
    if ((before === undefined || own.length > 0) && !isMember(userId)) {
      const message = "The budget names a user who is not a member. Use an email address or user ID from the list of members.";
      throw new GatewayError("MEMBER_NOT_FOUND", message, { details: [{ path, message: "names no member" }] });
    }
    added.push(...own);
  }
  if (added[0] !== undefined && !hasPrices) {
    const summary = "The limit cannot hold, because no agent has a price in credits. Set `pricing` in the agent catalogue first.";
    throw invalidField(added[0], "requires an agent with a price", summary);
  }
}

/** Checks the limits of the tenant or of a member. Returns the paths of the amounts that are new or changed. */
function checkLimits(path: string, limits: SpendingLimits = {}, stored: SpendingLimits = {}): string[] {
  checkNames(path, limits, stored, PERIODS);
  return PERIODS.flatMap((period) => {
    const limit: SpendingLimit = limits[period] ?? {};
    const before: SpendingLimit = stored[period] ?? {};
    checkNames(`${path}/${period}`, limit, before, KINDS);
    if (limit.soft !== undefined && limit.hard !== undefined && toMicros(limit.soft) > toMicros(limit.hard)) {
      throw invalidField(`${path}/${period}/soft`, "must not be greater than the hard limit");
    }
    return KINDS.filter((kind) => limit[kind] !== undefined && limit[kind] !== before[kind]).map((kind) => `${path}/${period}/${kind}`);
  });
}

/** Rejects a new limit under an unknown name, such as `week`, which would be ignored. */
function checkNames(path: string, given: object, stored: object, names: readonly string[]): void {
  if (Object.keys(given).every((name) => names.includes(name) || Object.hasOwn(stored, name))) return;
  throw invalidField(path, `must have no other fields than ${names.join(" and ")}`);
}
