import type { NewAttempt } from "../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { uncoveredAgents } from "../../billing/budget.ts";
import { fromMicros, toMicros } from "../../billing/credits.ts";
import type { Person } from "../../core/request/membership.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";

/** @throws GatewayError BUDGET_EXCEEDED, INSUFFICIENT_CREDITS unless a turn of each attempt can start */
export async function checkCredits(
  { catalogues, credits }: Pick<SessionParts, "catalogues" | "credits">,
  { tenantId, userId }: Person,
  sessionId: string,
  attempts: readonly NewAttempt[],
): Promise<void> {
  const agents = await catalogues.of(tenantId);
  const uncovered = uncoveredAgents(agents.entries).find((one) => attempts.some(({ agentType }) => agentType === one));
  if (uncovered !== undefined) await credits.checkUncovered({ tenantId, userId, sessionId }, uncovered);
  const amount = reservedBy(attempts, agents);
  const purpose = attempts.length === 1 ? "the turn" : `the ${fromMicros(amount)} credits that ${attempts.length} attempts reserve`;
  if (amount > 0) await credits.checkCover({ tenantId, userId, sessionId }, amount, purpose);
}

/** Returns what a turn of each attempt reserves, in millionths of a credit. */
export function reservedBy(attempts: readonly NewAttempt[], agents: AgentCatalogue): number {
  return attempts.reduce((sum, { agentType }) => sum + toMicros(agents.pricing(agentType)?.reserve ?? "0"), 0);
}
