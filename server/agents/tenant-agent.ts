import type { AcpAgent, AgentDefinition, EnsembleAgent } from "../../generated/gateway/types.ts";

/** The limits of an agent that a tenant has added. Nothing in its entry counts as a choice of the operator. */
export interface TenantLimits {
  /** Private addresses and ranges in which its model may be. */
  readonly networks: readonly string[];
  /** Whether its sandbox contains the files that its command and arguments name. */
  readonly mountsPaths: boolean;
}

/** An agent that a tenant has added. */
export interface TenantAgent {
  readonly definition: AgentDefinition;
  /** Changes with every write. */
  readonly revision: string;
  /** It has no `env`, which sandboxes would take for the operator's: the variables of the definition are launch settings. */
  readonly entry: AcpAgent | EnsembleAgent;
  readonly limits: TenantLimits;
  /** Reason why it must not start on this gateway; null if it may. */
  readonly problem: string | null;
}

/** An agent that is tested before it is stored. */
export interface AgentTrial {
  readonly agent: TenantAgent;
  /** Values that replace the tenant's credentials, by name. */
  readonly secrets: Readonly<Record<string, string>>;
}

/** Reads the agents of a tenant by type, the one that was written last first. */
export type TenantAgentSource = (tenantId: string) => Promise<ReadonlyMap<string, TenantAgent>>;
