import { expect, test } from "vitest";
import type { SessionOption, SettingValues } from "../../../../generated/gateway/types.ts";
import type { AgentInstance } from "../../../agents/runtime/agent-runtime.ts";
import type { AgentSettings } from "../../../agents/runtime/agent-settings.ts";
import { addChoiceEvent, currentSettings, NO_CHOICES, wantedSettings } from "./chosen-settings.ts";
import { SettingsRestorer } from "./settings-restorer.ts";

function select(optionId: string, value: string, values: string[]): SessionOption {
  return { optionId, name: optionId, category: optionId, kind: "select", value, choices: values.map((one) => ({ value: one, name: one })) };
}

/** Returns the values of an agent that offers its mode as an option, and `effort` and `plan` with the large model; or why it is blocked. */
async function restored(hasModes: boolean, defaults: SettingValues, chosen: SettingValues): Promise<unknown> {
  const values: Record<string, string> = { mode: "auto", model: "large", effort: "low" };
  const current = (): AgentSettings => {
    const { mode = "", model = "", effort = "" } = values;
    const options = [select("mode", mode, ["auto", "ask", "plan"]), select("model", model, ["large", "small"])];
    return {
      modes: hasModes ? { currentModeId: mode, available: ["auto", "ask", "plan"].map((modeId) => ({ modeId, name: modeId })) } : null,
      options: model === "large" ? [...options, select("effort", effort, ["low", "high"])] : options,
    };
  };
  const choices = addChoiceEvent(NO_CHOICES, { type: "settings.updated", seq: 1, modes: null, options: [], chosen });
  const restorer = new SettingsRestorer(wantedSettings(choices, defaults), () => undefined);
  const setOption = async (optionId: string, value: string) => {
    values[optionId] = value;
    if (value === "plan") values["model"] = "large";
    restorer.settingsChanged(current());
  };
  const instance = { exited: new Promise(() => undefined), setOption, setMode: (modeId: string) => setOption("mode", modeId) };
  restorer.settingsChanged(current());
  await restorer.start(
    async () => instance as unknown as AgentInstance,
    new AbortController().signal,
    () => expect.fail(),
  );
  return restorer.failure?.message ?? [...currentSettings({ ...current(), modes: null }).values()].map(({ value }) => value).join(" ");
}

test.each<[string, boolean, SettingValues, SettingValues, unknown]>([
  ["a mode applies to the option in its place", false, {}, { modeId: "plan" }, "plan large low"],
  ["the option for the mode replaces a default mode", true, { modeId: "plan" }, { options: { mode: "ask" } }, "ask large low"],
  ["a mode replaces the default of its option", true, { options: { mode: "plan" } }, { modeId: "ask" }, "ask large low"],
  [
    "a default that the chosen model lacks is skipped",
    true,
    { options: { effort: "high" } },
    { options: { model: "small" } },
    "auto small",
  ],
  [
    "a choice that the model lacks blocks",
    true,
    {},
    { options: { effort: "high", model: "small" } },
    expect.stringContaining("mode, model."),
  ],
  ["the agent may change the model for a mode", true, {}, { modeId: "plan", options: { model: "small" } }, "plan large low"],
  ["an unknown default blocks", true, { options: { efort: "high" } }, {}, expect.stringContaining("agent catalogue")],
])("%s", async (_name, hasModes, defaults, chosen, expected) => {
  expect(await restored(hasModes, defaults, chosen)).toEqual(expected);
});
