import type { Module, ModuleContext } from "../core/modules/module.ts";
import type { OperatorAuthority } from "../core/platform/operator-authority.ts";
import { BillingOperations, type BillingOptions } from "./billing-operations.ts";

export function billingModule(
  { storage, config, gateways, now }: ModuleContext,
  { budgets, catalogue, outdateAgents }: Pick<BillingOptions, "budgets" | "catalogue" | "outdateAgents">,
  { operators, members }: { operators: OperatorAuthority; members: { list(tenantId: string): Promise<readonly { user_id: string }[]> } },
) {
  return {
    operations: {
      billing: new BillingOperations({
        storage,
        budgets,
        changes: gateways.queue("budgets"),
        mayGrant: async (membership) => config.creditGrants === "tenant" || operators.includes(membership),
        catalogue,
        outdateAgents,
        memberIds: async (tenantId) => (await members.list(tenantId)).map(({ user_id }) => user_id),
        now,
      }),
    },
  } satisfies Module;
}
