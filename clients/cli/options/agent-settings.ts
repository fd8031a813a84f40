import type { SettingValues } from "#sdk";
import type { Options } from "../arguments.ts";
import { UsageError } from "../errors.ts";

/** Options that choose the settings of an agent. */
export const SETTING_OPTIONS = {
  mode: { type: "string", value: "MODE", about: "mode of the agent, as listed by diminuendo agents settings" },
  model: { type: "string", value: "MODEL", about: "model of the agent; the same as --option model=MODEL" },
  option: { type: "string", value: "ID=VALUE", about: "value of an option of the agent; repeat it for several", multiple: true },
} as const satisfies Options;

interface SettingArguments {
  readonly mode?: string | undefined;
  readonly model?: string | undefined;
  readonly option?: readonly string[] | undefined;
}

/** Reads the values of `SETTING_OPTIONS` as the field `settings`, which is absent if there are none. Pure. @throws UsageError */
export function readSettings({ mode, model, option = [] }: SettingArguments): { settings?: SettingValues } {
  const options = [...option.map(readOption), ...(model === undefined ? [] : [["model", model] as const])];
  if (mode === undefined && options.length === 0) return {};
  return {
    settings: {
      ...(mode === undefined ? {} : { modeId: mode }),
      ...(options.length === 0 ? {} : { options: Object.fromEntries(options) }),
    },
  };
}

function readOption(written: string): readonly [string, string | boolean] {
  const [, id, value] = /^([^=]+)=(.*)$/s.exec(written) ?? [];
  if (id === undefined || value === undefined) throw new UsageError(`--option must have the form ID=VALUE, not ${written}.`);
  return [id, value === "true" || value === "false" ? value === "true" : value];
}
