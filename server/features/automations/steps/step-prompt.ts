import type { AgentStep, AutomationStep } from "../../../../generated/gateway/types.ts";
import type { StoredRun } from "../automation.ts";
import type { TemplateData } from "../template.ts";
import type { StoredStep } from "./stored-step.ts";

/** Returns the data for the prompts and questions of a run. Pure. */
export function dataOf({ plannedAt, input }: Pick<StoredRun, "plannedAt" | "input">, steps: readonly StoredStep[] = []): TemplateData {
  const results = steps.map(({ name, answer, comment }) => [name, { result: answer ?? comment ?? "" }]);
  return { time: new Date(plannedAt).toISOString(), ...input, ...(steps.length === 0 ? {} : { steps: Object.fromEntries(results) }) };
}

/** Returns the agent that a step names itself, or through the step whose session it continues. Pure. */
export function agentOf(step: AgentStep, steps: readonly AutomationStep[]): string | undefined {
  const continued = steps.find(({ name }) => name === step.continues);
  return continued?.type === "agent" ? agentOf(continued, steps) : step.agentType;
}
