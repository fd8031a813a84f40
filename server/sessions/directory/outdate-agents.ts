import type { Logger } from "../../core/observability/logger.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import { onAllGateways } from "../../core/util/gateways.ts";
import { SHARED, type UsageLimits } from "../agent/usage-limits.ts";
import type { SessionDirectory } from "./session-directory.ts";

/** Agents whose launch settings have changed. */
export interface OutdatedAgents {
  /** All tenants by default. */
  readonly tenantId?: string;
  readonly agentTypes: readonly string[];
  /** With `tenantId`: also the sessions that have chosen one of these MCP servers of the tenant. */
  readonly mcpServers?: readonly string[];
  /** Also the sessions on this registered repository. */
  readonly repositoryId?: string;
  /** Only the sessions that this user has created. All by default. */
  readonly createdBy?: string;
}

/** Shuts down running agents on all gateways once their turns have ended, so that the next turn uses current keys. Never rejects. */
export type OutdateAgents = (agents: OutdatedAgents) => Promise<void>;

export function agentOutdater(
  directory: Pick<SessionDirectory, "all" | "ofTenant">,
  mcpStore: { chosenBy(tenantId: string, sessionId: string): Promise<string[]> },
  usageLimits: Pick<UsageLimits, "forget">,
  gateways: Gateways,
  logger: Logger,
): OutdateAgents {
  const isAffected = async ({ tenantId, agentTypes, mcpServers = [] }: OutdatedAgents, sessionId: string, agentType: string) => {
    if (agentTypes.includes(agentType)) return true;
    if (tenantId === undefined || mcpServers.length === 0) return false;
    return (await mcpStore.chosenBy(tenantId, sessionId)).some((name) => mcpServers.includes(name));
  };
  const outdate = onAllGateways<OutdatedAgents>(gateways, "agents.outdate", async (agents) => {
    const { tenantId, createdBy, repositoryId } = agents;
    usageLimits.forget(
      (signIn) =>
        (tenantId ?? signIn.tenantId) === signIn.tenantId &&
        (createdBy ?? SHARED) === signIn.userId &&
        agents.agentTypes.includes(signIn.agentType),
    );
    for (const { record, agent } of await (tenantId === undefined ? directory.all() : directory.ofTenant(tenantId))) {
      if (createdBy !== undefined && record.createdBy !== createdBy) continue;
      const isOnRepository = repositoryId !== undefined && record.source?.repositoryId === repositoryId;
      if (isOnRepository || (await isAffected(agents, record.id, record.agentType))) agent.outdate();
    }
  });
  return async (agents) => {
    if (agents.agentTypes.length === 0 && !agents.mcpServers?.length && agents.repositoryId === undefined) return;
    await outdate(agents).catch((error: unknown) => logger.warn({ tenantId: agents.tenantId, error }, "restarting agents failed"));
  };
}
