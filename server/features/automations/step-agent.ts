import type { AgentStep, AutomationStep } from "../../../generated/gateway/types.ts";

/** Returns the agent that a step names itself, or through the step whose session it continues. Pure. */
export function stepAgent(step: AgentStep, steps: readonly AutomationStep[]): string | undefined {
  const continued = steps.find(({ name }) => name === step.continues);
  return continued?.type === "agent" ? stepAgent(continued, steps) : step.agentType;
}
