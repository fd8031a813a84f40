import type { BillingOperations } from "../../billing/billing-operations.ts";
import type { BudgetStore } from "../../billing/budget-store.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { CredentialUsers } from "../credentials/credential-users.ts";
import type { Credentials } from "../credentials/credentials.ts";
import { AgentStore } from "./agent-store.ts";
import { TenantAgents } from "./tenant-agents.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly credentials: { readonly store: Credentials };
  readonly billing: { readonly operations: { readonly billing: BillingOperations }; readonly budgets: BudgetStore };
}

/** Stores the agents that tenants add to the catalogue. */
export function tenantAgentsModule({ storage, config, modules, now }: ModuleContext, { parts, credentials, billing }: Needs) {
  const { catalogues, sandboxPolicy, mcpStore, outdateAgents } = parts;
  const tenantAgents = new TenantAgents({
    store: new AgentStore(storage),
    catalogue: catalogues.operator,
    credentials: credentials.store,
    billing: billing.operations.billing,
    budgets: billing.budgets,
    credentialUsers: new CredentialUsers({ catalogues, mcpStore, outdateAgents }),
    limits: { networks: config.integrationNetworks, mountsPaths: config.devMode },
    config,
    modules,
    sandboxPolicy,
    outdateAgents,
    now,
  });
  return { tenantAgents } satisfies Module & { tenantAgents: TenantAgents };
}
