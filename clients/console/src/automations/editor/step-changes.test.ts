import { expect, test } from "vitest";
import { automationDraft, type StepDraft } from "./draft.ts";
import { moveStep, removeStep, renameStep } from "./step-changes.ts";

const STEPS = automationDraft({
  name: "x",
  steps: [
    { type: "agent", name: "plan", prompt: "Plan it." },
    { type: "agent", name: "check", after: [], prompt: "Check it." },
    { type: "agent", name: "work", after: ["plan"], prompt: "Follow {{steps.plan.result}}", continues: "plan" },
  ],
}).steps;

const shape = (steps: readonly StepDraft[]) => steps.map(({ name, start, continues, text }) => [name, start, continues, text]);

test("a renamed step keeps its references", () => {
  expect(shape(renameStep(STEPS, "plan", "idea"))[2]).toEqual(["work", ["idea"], "idea", "Follow {{steps.idea.result}}"]);
  // While the person has deleted the name, nothing refers to nothing.
  const nameless = renameStep(STEPS, "plan", "");
  expect(shape(renameStep(nameless, "plan", "idea"))[2]).toEqual(shape(STEPS)[2]);
});

test("nothing refers to a removed step", () => {
  expect(shape(removeStep(STEPS, "plan"))).toEqual([
    ["check", "with", "", "Check it."],
    ["work", [], "", "Follow {{steps.plan.result}}"],
  ]);
});

test("a step that moves above one that it refers to starts after the steps above", () => {
  const moved = moveStep(moveStep(STEPS, "work", -1), "work", -1);
  expect(shape(moved)[0]).toEqual(["work", "after", "", "Follow {{steps.plan.result}}"]);
  expect(moveStep(STEPS, "plan", -1)).toEqual(STEPS);
  expect(moveStep(STEPS, "work", 1)).toEqual(STEPS);
});
