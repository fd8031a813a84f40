import type { AgentProvisions } from "./agent-runtime.ts";

/** Provisions with the address rules for the connections that the gateway opens for an agent. */
export interface NetworkProvisions extends AgentProvisions {
  /** Private addresses and ranges in which the session's MCP servers may be. None by default. */
  readonly networks?: readonly string[] | undefined;
}
