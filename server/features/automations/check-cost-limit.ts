import { type Catalogues, missingPrice } from "../../agents/catalogue.ts";
import { costsCredits } from "../../billing/credits.ts";
import type { Definition } from "./automation.ts";
import { stepAgent } from "./automation.ts";

/** Knowledge of the gateway that the check of `maxCost` needs. */
export interface CostLimitChecks {
  readonly catalogues: Catalogues;
  /** Returns the agent of a project's new sessions; undefined if it has none. */
  readonly defaultAgent: (tenantId: string, projectId: string) => Promise<string | undefined>;
}

const COST_LIMITS = ["maxCost", "maxCostPerDay"] as const;

/**
 * Checks that `maxCost` and `maxCostPerDay` can hold. A stored limit that cannot may stay as long as its amount does, and no further agent escapes it.
 *
 * @param stored null for a new automation
 * @throws GatewayError INVALID_MESSAGE, CONFIG_UNAVAILABLE
 */
export async function checkCostLimit(
  definition: Definition,
  stored: Definition | null,
  tenantId: string,
  checks: CostLimitChecks,
): Promise<void> {
  const repairers = definition.policy?.land?.maxCost === undefined ? [] : await automationAgents(definition, tenantId, checks);
  for (const agent of repairers) (await checks.catalogues.of(tenantId)).checkPrice(agent, "/policy/land/maxCost");
  const unlimited = await unlimitedAgents(definition, tenantId, checks);
  if (unlimited.length === 0) return;
  const isNew = (name: (typeof COST_LIMITS)[number]) => definition[name] !== undefined && definition[name] !== stored?.[name];
  const changed = COST_LIMITS.find(isNew);
  const known = stored !== null && changed === undefined ? await unlimitedAgents(stored, tenantId, checks) : [];
  const agentType = unlimited.find((one) => !known.includes(one));
  if (agentType === undefined) return;
  throw missingPrice(agentType, `/${changed ?? COST_LIMITS.find((name) => name in definition)}`);
}

/**
 * Returns the agents whose work the cost limits of an automation do not limit; none without a limit. Agents with a price of 0 are free by
 * intent, and count only if all agents are.
 */
export async function unlimitedAgents(definition: Definition, tenantId: string, checks: CostLimitChecks): Promise<string[]> {
  if (COST_LIMITS.every((name) => definition[name] === undefined)) return [];
  const catalogue = await checks.catalogues.of(tenantId);
  const agents = await automationAgents(definition, tenantId, checks);
  const hasCost = agents.some((one) => costsCredits(catalogue.pricing(one)));
  return hasCost ? agents.filter((one) => catalogue.pricing(one) === undefined) : agents;
}

/** Returns the agents that work in the runs of an automation. The last one is the reviewer of its landings, if it names one. */
export async function automationAgents(
  definition: Definition,
  tenantId: string,
  { catalogues, defaultAgent }: CostLimitChecks,
): Promise<string[]> {
  const { steps, agentType, projectId, policy } = definition;
  const ofProject = async () => (projectId === undefined ? undefined : defaultAgent(tenantId, projectId));
  const fallback = agentType ?? (await ofProject()) ?? (await catalogues.of(tenantId)).defaultType();
  const authors = steps?.flatMap((step) => (step.type === "agent" ? [stepAgent(step, steps) ?? fallback] : [])) ?? [fallback];
  return [...authors, ...(policy?.land?.reviewer === undefined ? [] : [policy.land.reviewer])];
}
