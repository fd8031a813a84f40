import { expect, test } from "vitest";
import type { Agent } from "#sdk";
import { isOffer, mainSettings, namedModels, nameOfValue, type Offer, settingsSummary, valueIn, withValue } from "./main-settings.ts";

const PROGRAM = { kind: "acp" } as Agent;
const select = (optionId: string, category: string, ...values: string[]) =>
  ({
    optionId,
    name: optionId,
    category,
    kind: "select",
    value: values[0] ?? "",
    choices: values.map((value) => ({ value, name: value.toUpperCase() })),
  }) as const;

test("the models of the catalogue are offered without asking the agent", () => {
  const [model, mode] = mainSettings({ ...PROGRAM, model: "s", models: [{ model: "s", title: "Small" }] }, undefined);
  expect([nameOfValue(model, model.usual ?? ""), mode.choices]).toEqual(["Small", null]);
});

test("options with other IDs serve as model and mode, and a choice changes no other value", () => {
  const offer: Offer = {
    modes: null,
    options: [select("llm", "model", "a", "b"), select("approval", "mode", "ask"), select("effort", "_", "low")],
  };
  const [model, mode] = mainSettings(PROGRAM, offer);
  const values = withValue(withValue({ options: { effort: "low", fast: true } }, model, "b"), mode, "ask");
  expect(values).toEqual({ options: { effort: "low", fast: true, llm: "b", approval: "ask" } });
  expect(valueIn(values, model)).toBe("b");
  expect(nameOfValue(model, "retired")).toBe("retired (not offered)");
  expect(settingsSummary(PROGRAM, offer, values)).toBe("B · ASK · LOW, fast: On");
  expect(withValue({ options: { llm: "b" } }, model, undefined)).toBeUndefined();
});

test("the summary has only names that the agent has reported", () => {
  const offer: Offer = { modes: null, options: [select("model", "model", "default"), select("mode", "mode", "ask")] };
  expect([undefined, offer].map((known) => settingsSummary(PROGRAM, known, undefined))).toEqual(["", "ASK"]);
});

test.each([null, 1, {}, { options: [] }, { options: [], modes: {} }])("%j is not taken for an offer", (stored) => {
  expect(isOffer(stored)).toBe(false);
});

test("each choice of a model names one", () => {
  const choices = [
    { value: "default", name: "Default (recommended)", description: "Opus" },
    { value: "default", name: "Default", description: "Use the default model (currently Sonnet 4.5) · $3/$15" },
    { value: "default", name: "Default" },
    { value: "gpt-5.5", name: "5.5" },
  ];
  expect(namedModels(choices).map(({ name }) => name)).toEqual(["Opus (default)", "Sonnet 4.5 (default)", "Default", "GPT-5.5"]);
});
