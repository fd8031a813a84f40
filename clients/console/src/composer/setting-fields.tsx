import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { AgentSettings, SettingValues } from "#sdk";
import { distinctOptions } from "#sdk/view";
import { rest } from "../gateway/rest.ts";
import { Problem } from "../ui/form.tsx";
import { SelectField } from "../ui/select-field.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { defaultLabel } from "./main-settings.ts";
import { SandboxNote } from "./sandbox-note.tsx";

const MODE_FIELD = "modeId";
/** Prefixes of the names of fields, before the ID of an option. */
const SELECT_PREFIX = "select:";
const BOOLEAN_PREFIX = "boolean:";
const MODE_FIELDS = [MODE_FIELD, `${SELECT_PREFIX}mode`];
const BOOLEAN_CHOICES = [
  ["true", "On"],
  ["false", "Off"],
] as const;

interface SettingField {
  readonly name: string;
  readonly label: string;
  /** The value of the agent if none is chosen; undefined if it is unknown. */
  readonly usual?: string | undefined;
  readonly choices: readonly (readonly [value: string, name: string])[];
}

interface SettingFieldsProps {
  readonly agentType: string;
  /** Values that are chosen at first. Each has a field, also if the agent does not offer it, so that saving does not lose it. */
  readonly values: SettingValues | undefined;
  /** Values that replace the agent's defaults, for example those of a project. */
  readonly defaults?: SettingValues | undefined;
  /** Whether the fields have their own `SandboxNote`, because the form does not follow their values. */
  readonly hasNote?: boolean;
  /** Called with the modes and options that the agent offers. */
  readonly onLoad?: (offered: AgentSettings) => void;
}

/** Fields of a form for the mode and the options that an agent offers. `settingsIn` reads them. */
export function SettingFields({ agentType, values, defaults, hasNote = false, onLoad }: SettingFieldsProps): JSX.Element {
  const { value: offered, problem } = useLoaded(async () => {
    const { body } = await rest.agents.settings({ agentType });
    onLoad?.(body);
    return body;
  }, [agentType]);
  const [chosen, usuals] = [byFieldName(values), byFieldName(defaults)];
  const [changedMode, setChangedMode] = useState<string>();
  const modeField = MODE_FIELDS.find((name) => chosen.has(name) || usuals.has(name)) ?? MODE_FIELD;
  const modeId = (changedMode ?? chosen.get(modeField)) || usuals.get(modeField) || offered?.modes?.currentModeId;
  const known = offered === null ? [] : settingFields(offered);
  const others = [...chosen.keys()].filter((name) => !known.some((field) => field.name === name));
  const fields = [...known, ...others.map((name): SettingField => ({ name, label: optionIdOf(name) ?? "Mode", choices: [] }))];
  return (
    <>
      {offered === null && problem === null && (
        <p class="soft" role="status">
          Asking the agent for its modes and options…
        </p>
      )}
      {offered !== null && fields.length === 0 && <p class="soft">This agent has no modes or options.</p>}
      <Problem message={problem} />
      {fields.map(({ name, label, usual, choices }) => {
        const usualName = choices.find(([value]) => value === (usuals.get(name) ?? usual))?.[1];
        return (
          <SelectField
            key={name}
            label={label}
            name={name}
            value={chosen.get(name) ?? ""}
            choices={[["", defaultLabel(usualName)], ...choices]}
            onChange={(value) => MODE_FIELDS.includes(name) && setChangedMode(value)}
          />
        );
      })}
      {hasNote && <SandboxNote choices={[{ agentType, settings: modeId === undefined ? null : { modeId } }]} />}
    </>
  );
}

/** Returns the values that are chosen in the fields of a form; null if there are none. */
export function settingsIn(form: Readonly<Record<string, string>>): SettingValues | null {
  const options = Object.entries(form).flatMap(([name, value]) => {
    const optionId = optionIdOf(name);
    return optionId === null || value === "" ? [] : [[optionId, name.startsWith(BOOLEAN_PREFIX) ? value === "true" : value] as const];
  });
  const modeId = form[MODE_FIELD];
  if (!modeId && options.length === 0) return null;
  return { ...(modeId ? { modeId } : {}), ...(options.length === 0 ? {} : { options: Object.fromEntries(options) }) };
}

function settingFields(settings: AgentSettings): SettingField[] {
  const { modes } = settings;
  const options = distinctOptions(settings).map(({ optionId, name, value, choices }) => ({
    name: fieldNameOf(optionId, value),
    label: name,
    usual: String(value),
    choices: choices?.map((choice) => [choice.value, choice.name] as const) ?? BOOLEAN_CHOICES,
  }));
  if (modes === null) return options;
  const choices = modes.available.map(({ modeId, name }) => [modeId, name] as const);
  return [{ name: MODE_FIELD, label: "Mode", usual: modes.currentModeId, choices }, ...options];
}

function byFieldName({ modeId, options = {} }: SettingValues = {}): Map<string, string> {
  const values = Object.entries(options).map(([optionId, value]) => [fieldNameOf(optionId, value), String(value)] as const);
  return new Map(modeId === undefined ? values : [[MODE_FIELD, modeId], ...values]);
}

function fieldNameOf(optionId: string, value: string | boolean): string {
  return (typeof value === "boolean" ? BOOLEAN_PREFIX : SELECT_PREFIX) + optionId;
}

/** Returns null for the name of another field. */
function optionIdOf(fieldName: string): string | null {
  const prefix = [SELECT_PREFIX, BOOLEAN_PREFIX].find((candidate) => fieldName.startsWith(candidate));
  return prefix === undefined ? null : fieldName.slice(prefix.length);
}
