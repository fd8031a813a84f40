import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { SettingValues } from "#sdk";
import { SettingFields, settingsIn } from "../../composer/setting-fields.tsx";
import { FieldRow } from "../../ui/fields.tsx";

interface SettingsFieldProps {
  /** Empty while it is unknown. */
  readonly agentType: string;
  readonly value: SettingValues | null;
  readonly onChange: (value: SettingValues | null) => void;
}

/** The mode and the options of an agent. Asking for those on offer starts the agent, so it waits until somebody opens it. */
export function SettingsField({ agentType, value, onChange }: SettingsFieldProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const chosen = [value?.modeId ?? [], ...Object.values(value?.options ?? {})].flat().map(String);
  const read = (fields: HTMLElement) => Object.fromEntries([...fields.querySelectorAll("select")].map((each) => [each.name, each.value]));
  return (
    <details
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      onChange={({ currentTarget }) => onChange(settingsIn(read(currentTarget)))}
    >
      <summary>{chosen.length === 0 ? "Mode and model" : `Mode and model: ${chosen.join(", ")}`}</summary>
      {isOpen && agentType !== "" && (
        <FieldRow>
          <SettingFields key={agentType} agentType={agentType} values={value ?? undefined} />
        </FieldRow>
      )}
    </details>
  );
}
