import type { AutomationStep } from "../../../../generated/gateway/types.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";

const STEP_REFERENCE = /\{\{\s*steps\.([\w-]+)/g;

/** Checks what the schema of steps cannot express. @throws GatewayError INVALID_MESSAGE */
export function checkSteps(steps: readonly AutomationStep[]): void {
  const earlier = new Map<string, AutomationStep["type"]>();
  for (const [index, step] of steps.entries()) {
    const field = `/steps/${index}`;
    const checkEarlier = (name: string, path: string) => {
      if (!earlier.has(name)) throw invalidField(`${field}/${path}`, `must name an earlier step, and "${name}" is none`);
    };
    if (earlier.has(step.name)) throw invalidField(`${field}/name`, "must be different from the names of the other steps");
    for (const [position, name] of (step.after ?? []).entries()) checkEarlier(name, `after/${position}`);
    const [template, path] = step.type === "agent" ? [step.prompt, "prompt"] : [step.question, "question"];
    for (const [, name = ""] of template.matchAll(STEP_REFERENCE)) checkEarlier(name, path);
    if (step.type === "agent" && step.continues !== undefined) {
      checkEarlier(step.continues, "continues");
      if (earlier.get(step.continues) !== "agent") throw invalidField(`${field}/continues`, "must name a step of an agent");
      if (step.agentType !== undefined) throw invalidField(`${field}/agentType`, "must be omitted if the step continues another one");
    }
    earlier.set(step.name, step.type);
  }
}
