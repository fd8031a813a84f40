import type { AgentAccount, SessionModes, SessionOption } from "../../../generated/gateway/types.ts";

/** Available modes and options of an agent, with their current values. */
export interface AgentSettings {
  /** Null if the agent has no modes. */
  readonly modes: SessionModes | null;
  readonly options: readonly SessionOption[];
  /** Sign-in state. Absent if the agent reports none. */
  readonly account?: AgentAccount;
}
