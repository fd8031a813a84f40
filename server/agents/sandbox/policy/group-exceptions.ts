import type { Explanation } from "./failure-causes.ts";
import type { SandboxPolicy } from "./sandbox-policy.ts";

/** An exemption or exception, with the agents that have it. */
export interface SharedException extends Explanation {
  readonly agentTypes: readonly string[];
  /** Whether the agents have no sandbox at all. */
  readonly isExempt: boolean;
}

/** Returns each exemption and exception once. Pure. */
export function groupExceptions(policy: SandboxPolicy): SharedException[] {
  const all = policy.states().flatMap(([agentType, { state, cause = "", remedy = "", exceptions }]) => {
    const isExempt = state === "exempt";
    return (isExempt ? [{ cause, remedy }] : exceptions).map(({ cause, remedy }) => ({ agentType, isExempt, cause, remedy }));
  });
  const groups = new Map<string, SharedException>();
  for (const { agentType, ...exception } of all) {
    groups.set(exception.cause, { ...exception, agentTypes: [...(groups.get(exception.cause)?.agentTypes ?? []), agentType] });
  }
  return [...groups.values()];
}
