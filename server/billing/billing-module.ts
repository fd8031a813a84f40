import type { Module, ModuleContext } from "../core/modules/module.ts";
import { BillingOperations, type BillingOptions } from "./billing-operations.ts";
import { BudgetStore } from "./budget-store.ts";
import { CreditLedger } from "./credit-ledger.ts";

type Needs = Pick<BillingOptions, "catalogues" | "hooks">;

/** Keeps the credits and budgets of tenants. */
export function billingModule(context: ModuleContext, needs: Needs) {
  const { storage, gateways, now } = context;
  const budgets = new BudgetStore(storage);
  return {
    budgets,
    credits: new CreditLedger(storage, budgets, now),
    operations: { billing: new BillingOperations({ ...context, ...needs, budgets, changes: gateways.queue("budgets") }) },
  } satisfies Module & { budgets: BudgetStore; credits: CreditLedger };
}
