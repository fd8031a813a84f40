import type { AgentPricing } from "../../generated/gateway/types.ts";
import type { Module, ModuleContext } from "../core/modules/module.ts";
import type { OperatorAuthority } from "../core/platform/operator-authority.ts";
import { BillingOperations } from "./billing-operations.ts";
import type { BudgetStore } from "./budget-store.ts";
import { costsCredits } from "./credits.ts";

export function billingModule(
  { storage, config, gateways, now }: ModuleContext,
  budgets: BudgetStore,
  catalogue: { prices(): readonly (AgentPricing | undefined)[] },
  { operators, members }: { operators: OperatorAuthority; members: { list(tenantId: string): Promise<readonly { user_id: string }[]> } },
) {
  return {
    operations: {
      billing: new BillingOperations({
        storage,
        budgets,
        changes: gateways.queue("budgets"),
        mayGrant: async (membership) => config.creditGrants === "tenant" || operators.includes(membership),
        hasPrices: () => catalogue.prices().some(costsCredits),
        memberIds: async (tenantId) => (await members.list(tenantId)).map(({ user_id }) => user_id),
        now,
      }),
    },
  } satisfies Module;
}
