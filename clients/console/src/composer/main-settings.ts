import type { Agent, AgentSettings, SessionOptionChoice, SettingValues } from "#sdk";

/** ID of the option whose values `Agent.models` lists. */
const MODEL_OPTION = "model";

export interface Offer extends Pick<AgentSettings, "modes" | "options">, Partial<Pick<AgentSettings, "commands">> {
  /** Time at which the browser has received it, in ms since the epoch. */
  readonly receivedAt?: number;
}

/** The model or the mode of an agent. */
export interface MainSetting {
  readonly label: string;
  /** Null for the mode. */
  readonly optionId: string | null;
  /** Null until the agent is asked. */
  readonly choices: readonly SessionOptionChoice[] | null;
  /** Value of the agent if none is chosen; undefined if it is unknown. */
  readonly usual: string | undefined;
}

export function isOffer(value: unknown): value is Offer {
  const { modes, options } = Object(value) as Partial<Offer>;
  return Array.isArray(options) && (modes === null || Array.isArray(modes?.available));
}

/** Returns the model and the mode of an agent, as far as they are known. Pure. @param offer undefined if the agent was never asked */
export function mainSettings(agent: Agent, offer: Offer | undefined): [model: MainSetting, mode: MainSetting] {
  const unknown = offer === undefined ? null : [];
  const optionOf = (purpose: string) =>
    offer?.options.find(({ kind, category, optionId }) => kind === "select" && (category === purpose || optionId === purpose));
  const [model, mode] = [optionOf("model"), offer?.modes ? undefined : optionOf("mode")];
  const listed = agent.models?.map(({ model, title }) => ({ value: model, name: title }));
  const modes = offer?.modes?.available.map(({ modeId, ...rest }) => ({ value: modeId, ...rest }));
  return [
    {
      label: "Model",
      optionId: model?.optionId ?? MODEL_OPTION,
      choices: listed ?? (model?.choices && namedModels(model.choices)) ?? (agent.kind === "demo" ? [] : unknown),
      usual: model === undefined ? agent.model : String(model.value),
    },
    {
      label: "Mode",
      optionId: mode?.optionId ?? null,
      choices: modes ?? mode?.choices ?? unknown,
      usual: mode === undefined ? (offer?.modes?.currentModeId ?? agent.modeId) : String(mode.value),
    },
  ];
}

/** Names the model behind each choice: Claude Code calls one only "Default", and Codex names only versions. Pure. */
export function namedModels(choices: readonly SessionOptionChoice[]): SessionOptionChoice[] {
  return choices.map((choice) => {
    const { value, name, description = "" } = choice;
    const [, actual] = /currently ([^)]+)\)/.exec(description) ?? /^([^·]{1,30}?)(?: ·| with |$)/.exec(description) ?? [];
    if (/^default\b/i.test(name) && actual !== undefined) return { ...choice, name: `${actual} (default)` };
    return /^\d/.test(name) && value.startsWith("gpt-") ? { ...choice, name: `GPT-${name}` } : choice;
  });
}

/** Returns the value of a setting; undefined if none is chosen. Pure. */
export function valueIn(values: SettingValues | undefined, { optionId }: MainSetting): string | undefined {
  const value = optionId === null ? values?.modeId : values?.options?.[optionId];
  return value === undefined ? undefined : String(value);
}

/** Returns the values with another one for a setting, or without one; undefined if none is left. Pure. */
export function withValue(
  values: SettingValues | undefined,
  { optionId }: MainSetting,
  value: string | undefined,
): SettingValues | undefined {
  const modeId = optionId === null ? value : values?.modeId;
  const options = Object.entries(values?.options ?? {}).filter(([id]) => id !== optionId);
  if (optionId !== null && value !== undefined) options.push([optionId, value]);
  if (modeId === undefined && options.length === 0) return undefined;
  return { ...(modeId === undefined ? {} : { modeId }), ...(options.length === 0 ? {} : { options: Object.fromEntries(options) }) };
}

/** Returns the name of a value, and says so if the agent no longer offers it. Pure. */
export function nameOfValue({ choices }: MainSetting, value: string): string {
  return choices === null ? value : (choices.find((choice) => choice.value === value)?.name ?? `${value} (not offered)`);
}

/** Names the model and the mode of a task, as far as they are known, and the chosen values of other options. Pure. */
export function settingsSummary(agent: Agent, offer: Offer | undefined, values: SettingValues | undefined): string {
  const shown = mainSettings(agent, offer);
  const main = shown.map((setting) => {
    const value = valueIn(values, setting) ?? setting.usual;
    const name = value === undefined ? "" : nameOfValue(setting, value).replace(/ \(default\)$/, "");
    return /^default\b/i.test(name) ? "" : name;
  });
  return [...main, summaryOfOthers(values, offer, shown)].filter(Boolean).join(" · ");
}

/** Lists the chosen values of the options besides model and mode. Pure. */
export function summaryOfOthers(values: SettingValues | undefined, offer: Offer | undefined, shown: readonly MainSetting[]): string {
  const others = Object.entries(values?.options ?? {}).filter(([id]) => !shown.some(({ optionId }) => optionId === id));
  const names = others.map(([id, value]) => {
    const option = offer?.options.find(({ optionId }) => optionId === id);
    if (typeof value === "boolean") return `${option?.name ?? id}: ${value ? "On" : "Off"}`;
    return option?.choices?.find((choice) => choice.value === value)?.name ?? value;
  });
  return names.join(", ");
}

/** Returns the label of the choice that leaves a setting to the agent. */
export function defaultLabel(name: string | undefined): string {
  return name === undefined ? "Default" : /\bdefault\b/i.test(name) ? "Not set" : `Default (${name})`;
}
