import type { AgentCatalogue, TenantPrices } from "./catalogue.ts";
import type { TenantAgent, TenantAgentSource } from "./tenant-agent.ts";

/** Calls to the modules that store the agents and prices of tenants. */
export interface CatalogueHooks {
  readonly agentsOf: TenantAgentSource;
  readonly pricesOf: (tenantId: string) => Promise<TenantPrices>;
}

/** The agent catalogues of a gateway: that of the operator, and for each tenant the same with its own agents and prices. */
export class Catalogues {
  readonly operator: AgentCatalogue;
  readonly #hooks: CatalogueHooks;

  constructor(operator: AgentCatalogue, hooks: CatalogueHooks) {
    this.operator = operator;
    this.#hooks = hooks;
  }

  /**
   * Returns the catalogue with the agents and prices that a tenant has at present.
   *
   * @param agentType the only type that the caller needs. No agents are read if it is one of the operator
   */
  async of(tenantId: string, agentType?: string): Promise<AgentCatalogue> {
    const isOfOperator = agentType !== undefined && this.operator.entries.has(agentType);
    const agents = isOfOperator ? new Map<string, TenantAgent>() : this.#hooks.agentsOf(tenantId);
    return this.operator.with(...(await Promise.all([agents, this.#hooks.pricesOf(tenantId)])));
  }
}
