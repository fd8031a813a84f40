import type { AgentAccount, SessionModes, SessionOption } from "../../../generated/gateway/types.ts";

/** ID of the mode in which an agent only plans. */
export const PLAN_MODE = "plan";

/** Available modes and options of an agent, with their current values. */
export interface AgentSettings {
  /** Null if the agent has no modes. */
  readonly modes: SessionModes | null;
  readonly options: readonly SessionOption[];
  /** Sign-in state. Absent if the agent reports none. */
  readonly account?: AgentAccount;
}

/** Returns the option that repeats an agent's modes or, if it has none, takes their place. */
export function modeOptionOf({ modes, options }: AgentSettings): SessionOption | undefined {
  const isMode = (value: string) => modes === null || modes.available.some(({ modeId }) => modeId === value);
  return options.find(({ category, choices }) => category === "mode" && choices?.every(({ value }) => isMode(value)));
}
