import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgentCheck, AgentDefinition, NewAgent } from "../../../generated/gateway/types.ts";
import type { AgentWriter } from "../../agents/agents-operations.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import type { SandboxPolicy } from "../../agents/sandbox/policy/sandbox-policy.ts";
import type { AgentTrial, TenantAgent, TenantAgentSource, TenantLimits } from "../../agents/tenant-agent.ts";
import type { BillingOperations } from "../../billing/billing-operations.ts";
import { escapesLimits } from "../../billing/budget.ts";
import type { BudgetStore } from "../../billing/budget-store.ts";
import { checkUnused } from "../../core/modules/dependents.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { checkPreconditions, type Preconditions, retryOnConflict } from "../../core/request/resource.ts";
import { permittedHost } from "../../core/security/restricted-fetch.ts";
import type { OutdateAgents } from "../../sessions/directory/outdate-agents.ts";
import type { CredentialUsers } from "../credentials/credential-users.ts";
import type { Credentials } from "../credentials/credentials.ts";
import { storeActor } from "../settings/config-caller.ts";
import { checkAgent, configOfProgram, NEEDS_SANDBOX, resolveAgent } from "./agent-definition.ts";
import type { AgentStore, StoredAgent } from "./agent-store.ts";

export interface TenantAgentsOptions extends Pick<ModuleContext, "config" | "modules" | "now"> {
  readonly store: AgentStore;
  readonly catalogue: Pick<AgentCatalogue, "entries">;
  readonly credentials: Pick<Credentials, "write">;
  readonly credentialUsers: Pick<CredentialUsers, "changed">;
  readonly billing: Pick<BillingOperations, "setPrice">;
  readonly budgets: Pick<BudgetStore, "read">;
  readonly limits: TenantLimits;
  readonly sandboxPolicy: Pick<SandboxPolicy, "support">;
  readonly outdateAgents: OutdateAgents;
}

type Caller = Pick<Call, "membership" | "actor">;

/** Reads, adds, replaces and deletes the agents of tenants. It keeps none in memory, so all gateways of a cluster agree. */
export class TenantAgents implements AgentWriter {
  readonly #options: TenantAgentsOptions;

  constructor(options: TenantAgentsOptions) {
    this.#options = options;
  }

  readonly read: TenantAgentSource = async (tenantId) => {
    const { store, limits } = this.#options;
    const agents = new Map<string, TenantAgent>();
    for (const { agentType, definition, revision } of await store.list(tenantId)) {
      agents.set(agentType, { definition, revision, limits, ...(await resolveAgent(definition, this.#mayRun())) });
    }
    return agents;
  };

  async write(
    { membership, actor }: Caller,
    agentType: string,
    body: NewAgent,
    preconditions: Preconditions,
    test?: (trial: AgentTrial) => Promise<AgentCheck>,
  ) {
    const { store, credentials, credentialUsers, billing, limits, outdateAgents, now } = this.#options;
    const { tenantId, userId } = membership;
    if (body.pricing !== undefined && !membership.may("billing:write")) {
      throw new GatewayError("FORBIDDEN", "Setting a price requires the permission billing:write. Omit `pricing`.");
    }
    if (test !== undefined && !membership.may("session:create")) {
      throw new GatewayError("FORBIDDEN", "Testing an agent requires the permission session:create. Omit `test`.");
    }
    this.#checkEditable(agentType);
    const { definition, secrets } = checkAgent(agentType, body, permittedHost(limits.networks));
    await this.#checkPrograms(definition);
    const unstored = new Map(secrets);
    const revision = randomUUID();
    const agent = { definition, revision, limits, ...(await resolveAgent(definition, this.#mayRun())) };
    const result = await test?.({ agent, secrets: Object.fromEntries(secrets) });
    if (result?.ready === false) throw new GatewayError("CONFLICT", `The test failed, so nothing was changed. ${result.message}`);
    const isNew = await retryOnConflict(async () => {
      const all = await store.list(tenantId);
      const before = find(all, agentType);
      checkPreconditions(preconditions, before?.revision ?? null, "agent");
      if (before === null && all.length >= LIMITS.tenantAgents) {
        throw new GatewayError("CONFLICT", `The maximum of ${LIMITS.tenantAgents} agents is reached. Delete one first.`);
      }
      if (before === null && !membership.may("billing:write")) await this.#checkCovered(tenantId, agentType);
      // The keys and the price come first, so that a failure leaves no agent without them.
      for (const [name, value] of unstored) {
        await credentials.write(tenantId, name, value, { userId, actor: storeActor(membership), check: () => undefined });
        unstored.delete(name);
      }
      if (body.pricing !== undefined) await billing.setPrice({ membership, actor }, agentType, body.pricing);
      const updatedAt = Math.max(now(), (all[0]?.updatedAt ?? 0) + 1);
      await store.put(tenantId, actor, before, { agentType, definition, revision, updatedAt });
      return before === null;
    });
    await outdateAgents({ tenantId, agentTypes: [agentType] });
    await credentialUsers.changed(tenantId, [...secrets.keys()]);
    return { agent, isNew };
  }

  async delete({ membership, actor }: Caller, agentType: string, preconditions: Preconditions): Promise<void> {
    const { store, billing, outdateAgents } = this.#options;
    const { tenantId } = membership;
    this.#checkEditable(agentType);
    await retryOnConflict(async () => {
      const before = find(await store.list(tenantId), agentType);
      if (before === null) throw new GatewayError("AGENT_NOT_FOUND", "The agent catalogue has no such agent type.");
      checkPreconditions(preconditions, before.revision, "agent");
      await checkUnused(this.#options.modules, membership, "agent", agentType);
      await store.delete(tenantId, actor, before);
    });
    // Otherwise the caller could remove a price by adding the agent again.
    if (membership.may("billing:write")) await billing.setPrice({ membership, actor }, agentType, undefined);
    await outdateAgents({ tenantId, agentTypes: [agentType] });
  }

  #checkEditable(agentType: string): void {
    if (!this.#options.catalogue.entries.has(agentType)) return;
    throw new GatewayError("CONFLICT", `The agent ${agentType} is built in or set by the operator, and is read-only. Use another name.`);
  }

  async #checkCovered(tenantId: string, agentType: string): Promise<void> {
    if (!escapesLimits((await this.#options.budgets.read(tenantId)).budget, agentType)) return;
    const remedy = "Ask an owner to add it with a price, or to reject the turns of agents without one: diminuendo billing uncovered reject";
    throw new GatewayError("FORBIDDEN", `A new agent would pass the limits of the budget, and so requires billing:write. ${remedy}`);
  }

  async #checkPrograms({ programId, model, tools = [] }: AgentDefinition): Promise<void> {
    if (programId !== undefined && (await configOfProgram(programId)) === null)
      throw invalidField("/programId", "must be a listed program");
    const runsPrograms = model === undefined || tools.some((tool) => tool !== "files");
    if (runsPrograms && !this.#mayRun()) throw new GatewayError("FORBIDDEN", NEEDS_SANDBOX);
  }

  /** Whether the agents of tenants may run programs. */
  #mayRun(): boolean {
    const { config, sandboxPolicy } = this.#options;
    return config.devMode || sandboxPolicy.support.launcher !== null;
  }
}

function find(agents: readonly StoredAgent[], agentType: string): StoredAgent | null {
  return agents.find((agent) => agent.agentType === agentType) ?? null;
}
