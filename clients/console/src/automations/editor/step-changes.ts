import type { StepDraft } from "./draft.ts";

/** Renames a step, and everything that refers to it. Pure. */
export function renameStep(steps: readonly StepDraft[], key: string, name: string): StepDraft[] {
  const before = steps.find((step) => step.key === key)?.name ?? "";
  if (before === "" || name === "") return steps.map((step) => (step.key === key ? { ...step, name } : step));
  const renamed = (other: string) => (other === before ? name : other);
  return steps.map((step) => ({
    ...step,
    name: step.key === key ? name : step.name,
    start: typeof step.start === "string" ? step.start : step.start.map(renamed),
    continues: renamed(step.continues),
    text: step.text.replaceAll(`{{steps.${before}.`, `{{steps.${name}.`),
  }));
}

/** Removes a step, and the references to it. Its placeholders stay, so that the person sees what is missing. Pure. */
export function removeStep(steps: readonly StepDraft[], key: string): StepDraft[] {
  const removed = steps.find((step) => step.key === key)?.name;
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
    const above = new Set(moved.slice(0, index).map(({ name }) => name));
    return {
      ...each,
      start: typeof each.start === "string" || each.start.every((name) => above.has(name)) ? each.start : "after",
      continues: above.has(each.continues) ? each.continues : "",
    };
  });
}
