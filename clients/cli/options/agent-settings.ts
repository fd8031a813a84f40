import type { RestClient, SettingValues } from "#sdk";
import { type AgentChoice, actsUnasked, lacksSandbox, SANDBOX_SWITCH, unsandboxedText } from "../../shared/sandbox-notes.ts";
import type { Options } from "../arguments.ts";
import { UsageError } from "../errors.ts";
import { printMessage } from "../output.ts";
import { harmless } from "../style.ts";

/** Options that choose the settings of an agent. */
export const SETTING_OPTIONS = {
  mode: { value: "MODE", about: "mode of the agent, as listed by diminuendo agents settings" },
  model: { value: "MODEL", about: "model of the agent; the same as --option model=MODEL" },
  option: { value: "ID=VALUE", about: "value of an option of the agent; repeat it for several", multiple: true },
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

/**
 * Writes a line to standard error, if that is a terminal and agents without a sandbox are about to act without asking. Never rejects.
 *
 * @param approves whether their requests get approved without a person
 */
export async function noteMissingSandbox(rest: RestClient, choices: readonly AgentChoice[], approves = false): Promise<void> {
  if (!process.stderr.isTTY) return;
  const agents = await Array.fromAsync(rest.agents.list()).catch(() => []);
  const unasked = agents.filter((agent) => lacksSandbox(agent) && actsUnasked(agent, choices, approves));
  const remedy = unasked.every(({ sandbox }) => sandbox?.cause === undefined) ? SANDBOX_SWITCH : "To get one, see: diminuendo agents";
  if (unasked.length > 0) printMessage(`${harmless(unsandboxedText(unasked, "unasked"))} ${remedy}`);
}

function readOption(written: string): readonly [string, string | boolean] {
  const [, id, value] = /^([^=]+)=(.*)$/s.exec(written) ?? [];
  if (id === undefined || value === undefined) throw new UsageError(`--option must have the form ID=VALUE, not ${written}.`);
  return [id, value === "true" || value === "false" ? value === "true" : value];
}
