import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { AutomationStep } from "#sdk";
import { automationDraft, freeName, newAutomation } from "./draft.ts";

const agent = (name: string, after: string[]): AutomationStep => ({ type: "agent", name, after, prompt: name });

test("steps start after those above, together with the one above, or after those that are named", () => {
  const steps = [agent("a", []), agent("b", []), agent("c", ["a", "b"]), agent("d", ["c"]), agent("e", ["a"])];
  const draft = automationDraft({ name: "x", steps });
  expect(draft.steps.map(({ start }) => start)).toEqual(["after", "with", "after", "after", ["a"]]);
});

test("steps that name nothing start after the one before", () => {
  const steps: AutomationStep[] = [
    { type: "agent", name: "a", prompt: "1" },
    { type: "approval", name: "b", question: "2" },
  ];
  expect(newAutomation(automationDraft({ name: "x", steps })).steps).toEqual([
    { type: "agent", name: "a", after: [], prompt: "1" },
    { type: "approval", name: "b", after: ["a"], question: "2", withinHours: 168 },
  ]);
});

test("a workflow is the same after it was opened and saved", async () => {
  const workflow = fc.array(fc.nat({ max: 255 }), { minLength: 1, maxLength: 8 }).map((all) =>
    all.map((earlier, index) =>
      agent(
        `s${index}`,
        all.flatMap((_, other) => (other < index && (earlier >> other) & 1 ? [`s${other}`] : [])),
      ),
    ),
  );
  await fc.assert(
    fc.property(workflow, (steps) => {
      const saved = newAutomation(automationDraft({ name: "x", steps })).steps ?? [];
      const sorted = (all: readonly AutomationStep[]) => all.map((step) => ({ ...step, after: step.after?.toSorted() }));
      expect(sorted(saved)).toEqual(sorted(steps));
    }),
  );
});

test("an automation without extras has no empty fields", () => {
  expect(newAutomation(automationDraft({ name: " Review ", prompt: "Review." }))).toEqual({
    ...{ name: "Review", prompt: "Review.", session: "new", triggers: [], report: "always", catchUp: "one" },
    timeoutMinutes: 60,
    policy: {},
  });
});

test("a new step has a name that no other one has", () => {
  const { steps } = automationDraft({ name: "x", steps: [agent("work", []), agent("work_2", ["work"])] });
  expect([freeName(steps, "work"), freeName(steps, "check")]).toEqual(["work_3", "check"]);
});

test("policy and settings are the same after an automation was opened and saved, and no hosts stay none", () => {
  const steps = [{ ...agent("a", []), settings: { modeId: "plan" } }];
  const terms = { steps, settings: { options: { model: "large" } }, policy: { git: "write" as const, hosts: ["a.example", "b.example"] } };
  expect(newAutomation(automationDraft({ name: "x", ...terms }))).toMatchObject(terms);
  expect(newAutomation(automationDraft({ name: "x", policy: { hosts: [] } })).policy).toEqual({ hosts: ["none"] });
});
