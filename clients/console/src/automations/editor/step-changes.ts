import type { Draft, StepDraft } from "./draft.ts";

function referenceTo({ alias, name }: StepDraft): string {
  return alias ?? name;
}

/** Renames a step, and everything that refers to it. Pure. */
export function renameStep(steps: readonly StepDraft[], key: string, name: string): StepDraft[] {
  const before = steps.filter((step) => step.key === key).map(referenceTo)[0] ?? "";
  const isTaken = name === "" || steps.some((step) => step.key !== key && referenceTo(step) === name);
  if (isTaken) return steps.map((step) => (step.key === key ? { ...step, name, alias: before } : step));
  const renamed = (other: string) => (other === before ? name : other);
  return steps.map((step) => ({
    ...step,
    ...(step.key === key && { name, alias: undefined }),
    start: typeof step.start === "string" ? step.start : step.start.map(renamed),
    continues: renamed(step.continues),
    text: step.text.replaceAll(`{{steps.${before}.`, `{{steps.${name}.`),
  }));
}

/** Removes a step, and the references to it. Its placeholders stay, so that the person sees what is missing. Pure. */
export function removeStep(steps: readonly StepDraft[], key: string): StepDraft[] {
  const removed = steps.filter((step) => step.key === key).map(referenceTo)[0];
  return steps
    .filter((step) => step.key !== key)
    .map((step) => ({
      ...step,
      start: typeof step.start === "string" ? step.start : step.start.filter((name) => name !== removed),
      continues: step.continues === removed ? "" : step.continues,
    }));
}

/** Moves a step up or down. Steps that would refer to later ones start after those above instead. Pure. */
export function moveStep(steps: readonly StepDraft[], key: string, by: -1 | 1): StepDraft[] {
  const moved = [...steps];
  const from = moved.findIndex((step) => step.key === key);
  const [step] = moved.splice(from, 1);
  if (step === undefined || from + by < 0 || from + by > moved.length) return [...steps];
  moved.splice(from + by, 0, step);
  return moved.map((each, index) => {
    const above = new Set(moved.slice(0, index).map(referenceTo));
    return {
      ...each,
      start: typeof each.start === "string" || each.start.every((name) => above.has(name)) ? each.start : "after",
      continues: above.has(each.continues) ? each.continues : "",
    };
  });
}

/** Returns the agent that a step names itself, or through the step whose session it continues; empty if there is none. */
export function stepAgentType(step: StepDraft, earlier: readonly StepDraft[]): string {
  const index = earlier.findIndex((other) => referenceTo(other) === step.continues);
  const continued = earlier[index];
  return continued === undefined ? step.agentType : stepAgentType(continued, earlier.slice(0, index));
}

/**
 * Returns changes that also drop the mode and the options wherever the agent changes, because they fit no other agent. Pure.
 *
 * @param usualAgent returns the agent of a draft's task, and of its steps without their own
 */
export function withFittingSettings(before: Draft, changes: Partial<Draft>, usualAgent: (draft: Draft) => string): Partial<Draft> {
  const after = { ...before, ...changes };
  const agentOf = (draft: Draft, key: string) => {
    const index = draft.steps.findIndex((step) => step.key === key);
    const step = draft.steps[index];
    return (step && stepAgentType(step, draft.steps.slice(0, index))) || usualAgent(draft);
  };
  const steps = after.steps.map((step) => (agentOf(before, step.key) === agentOf(after, step.key) ? step : { ...step, settings: null }));
  return { ...changes, steps, ...(usualAgent(before) !== usualAgent(after) && { settings: null }) };
}
