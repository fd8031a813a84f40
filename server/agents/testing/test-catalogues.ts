import type { AgentCatalogue, TenantPrices } from "../catalogue.ts";
import { Catalogues } from "../catalogue.ts";

/** Returns the catalogues of tenants that have added no agents. */
export function testCatalogues(operator: AgentCatalogue, prices: TenantPrices = {}): Catalogues {
  return new Catalogues(operator, { agentsOf: async () => new Map(), pricesOf: async () => prices });
}
