import type { Module, ModuleContext } from "../core/modules/module.ts";
import type { Membership } from "../core/request/membership.ts";
import { BillingOperations, type BillingOptions } from "./billing-operations.ts";
import { BudgetStore } from "./budget-store.ts";
import { CreditLedger } from "./credit-ledger.ts";

/** Calls to modules of higher layers. */
export interface BillingHooks extends Pick<BillingOptions, "outdateAgents" | "memberIds"> {
  readonly isOperator: (membership: Membership) => Promise<boolean>;
}

interface Needs extends Pick<BillingOptions, "catalogues"> {
  readonly hooks: BillingHooks;
}

/** Keeps the credits and budgets of tenants. */
export function billingModule({ storage, config, gateways, now }: ModuleContext, { catalogues, hooks }: Needs) {
  const budgets = new BudgetStore(storage);
  return {
    budgets,
    credits: new CreditLedger(storage, budgets, now),
    operations: {
      billing: new BillingOperations({
        storage,
        budgets,
        changes: gateways.queue("budgets"),
        mayGrant: async (membership) => config.creditGrants === "tenant" || hooks.isOperator(membership),
        catalogues,
        outdateAgents: hooks.outdateAgents,
        memberIds: hooks.memberIds,
        now,
      }),
    },
  } satisfies Module & { budgets: BudgetStore; credits: CreditLedger };
}
