import type { AgentSettings, SettingValues } from "#sdk";
import { distinctOptions } from "#sdk/view";
import { columns } from "../../../packages/strings/columns.ts";
import { harmless } from "../style.ts";

/** Formats the mode and the options of an agent with the values on offer, which are never shortened. Pure. */
export function settingsTable(settings: AgentSettings): string {
  const { modes } = settings;
  const mode = modes === null ? [] : [["mode", modes.currentModeId, modes.available.map(({ modeId }) => modeId).join(", ")]];
  const options = distinctOptions(settings).map(({ optionId, value, choices }) => [
    optionId,
    String(value),
    choices?.map((choice) => choice.value).join(", ") ?? "true, false",
  ]);
  const rows = [...mode, ...options].map((row) => row.map((cell) => harmless(cell)));
  return rows.length === 0 ? "The agent has reported no modes or options." : columns([["SETTING", "VALUE", "CHOICES"], ...rows]);
}

/** Formats chosen values, one in a line. Pure. */
export function valuesTable({ modeId, options = {} }: SettingValues): string {
  const values = [...(modeId === undefined ? [] : [["mode", modeId] as const]), ...Object.entries(options)];
  return columns([["SETTING", "VALUE"], ...values.map(([id, value]) => [harmless(id), harmless(String(value))])]);
}
