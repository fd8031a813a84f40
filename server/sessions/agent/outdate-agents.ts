import type { Logger } from "../../core/observability/logger.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import { onAllGateways } from "../../core/util/on-all-gateways.ts";
import type { SessionDirectory } from "../session-directory.ts";

/** Agents whose provisions have changed. */
export interface OutdatedAgents {
  /** All tenants by default. */
  readonly tenantId?: string;
  readonly agentTypes: readonly string[];
  /** Only the sessions that this user has created. All by default. */
  readonly createdBy?: string;
}

/** Shuts down running agents on all gateways once their turns have ended, so that the next turn uses current keys. Never rejects. */
export type OutdateAgents = (agents: OutdatedAgents) => Promise<void>;

export function agentOutdater(directory: Pick<SessionDirectory, "all" | "ofTenant">, gateways: Gateways, log: Logger): OutdateAgents {
  const outdate = onAllGateways<OutdatedAgents>(gateways, "agents.outdate", async ({ tenantId, agentTypes, createdBy }) => {
    for (const { record, agent } of await (tenantId === undefined ? directory.all() : directory.ofTenant(tenantId))) {
      if (agentTypes.includes(record.agentType) && (createdBy === undefined || record.createdBy === createdBy)) agent.outdate();
    }
  });
  return async (agents) => {
    if (agents.agentTypes.length === 0) return;
    await outdate(agents).catch((error: unknown) => log.warn({ tenantId: agents.tenantId, error }, "restarting agents failed"));
  };
}
