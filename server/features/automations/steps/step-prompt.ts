import type { StoredRun } from "../automation.ts";
import type { TemplateData } from "../template.ts";
import type { StoredStep } from "./stored-step.ts";

/** Returns the data for the prompts and questions of a run. Pure. */
export function templateData(
  { plannedAt, input }: Pick<StoredRun, "plannedAt" | "input">,
  steps: readonly StoredStep[] = [],
): TemplateData {
  const results = steps.map(({ name, answer, comment }) => [name, { result: answer ?? comment ?? "" }]);
  return { time: new Date(plannedAt).toISOString(), ...input, ...(steps.length === 0 ? {} : { steps: Object.fromEntries(results) }) };
}
