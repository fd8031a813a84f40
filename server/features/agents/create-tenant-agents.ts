import type { SetPrice } from "../../billing/billing-operations.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { CredentialUsers } from "../credentials/credential-users.ts";
import type { Credentials } from "../credentials/credentials.ts";
import { AgentStore } from "./agent-store.ts";
import { TenantAgents } from "./tenant-agents.ts";

/** Creates the agents of tenants, and adds them to the catalogue. */
export function createTenantAgents(
  { storage, config, now }: ModuleContext,
  { catalogue, sandboxPolicy, mcpStore, outdateAgents }: SessionParts,
  credentials: Credentials,
  setPrice: SetPrice,
): TenantAgents {
  const agents = new TenantAgents({
    store: new AgentStore(storage),
    catalogue,
    credentials,
    setPrice,
    credentialUsers: new CredentialUsers({ catalogue, mcpStore, outdateAgents }),
    limits: { networks: config.integrationNetworks, mountsPaths: config.devMode },
    mayRun: (agentType) => config.devMode || sandboxPolicy.isolationOf(agentType) !== undefined,
    outdateAgents,
    now,
  });
  catalogue.readTenantAgents(agents.read);
  return agents;
}
