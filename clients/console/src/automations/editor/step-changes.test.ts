import { expect, test } from "vitest";
import { automationDraft, type Draft, type StepDraft } from "./draft.ts";
import { moveStep, removeStep, renameStep, withFittingSettings } from "./step-changes.ts";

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
});

test.each([[["chec", "check", "check_2"]], [["", "check_2"]]])("a name that passes through %j changes only its own references", (names) => {
  const quoting = STEPS.map((step) => ({ ...step, text: "{{steps.plan.result}} {{steps.check.result}}" }));
  const renamed = names.reduce((steps, name) => renameStep(steps, "plan", name), quoting);
  expect(shape(renamed)[2]).toEqual(["work", ["check_2"], "check_2", "{{steps.check_2.result}} {{steps.check.result}}"]);
});

test("a mode is dropped wherever the agent changes", () => {
  const settings = { modeId: "plan" };
  const steps = STEPS.map((step) => ({ ...step, settings, agentType: step.name === "check" ? "own" : "" }));
  const before = { ...automationDraft({ name: "x", agentType: "coding", settings }), steps };
  const modes = (changes: Partial<Draft>) => {
    const after = { ...before, ...withFittingSettings(before, changes, ({ agentType }) => agentType) };
    return [after, ...after.steps].map((each) => each.settings !== null);
  };
  expect(modes({ prompt: "More." })).toEqual([true, true, true, true]);
  expect(modes({ agentType: "echo" })).toEqual([false, false, true, false]);
  expect(modes({ steps: steps.map((step) => (step.name === "plan" ? { ...step, agentType: "echo" } : step)) })).toEqual([
    true,
    false,
    true,
    false,
  ]);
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
