import type { ComponentChildren, JSX } from "preact";
import { Icon } from "./icon.tsx";

interface ChipSelectProps {
  readonly label: string;
  readonly title?: string | undefined;
  readonly value: string;
  readonly choices: readonly (readonly [value: string, name: string])[];
  readonly onChange: (value: string) => void;
  /** Shown in place of the chosen value. */
  readonly children: ComponentChildren;
}

/** A choice as wide as what is chosen. The browser's own list lies over it unseen, and takes keys and clicks. */
export function ChipSelect({ label, title, value, choices, onChange, children }: ChipSelectProps): JSX.Element {
  return (
    <span class="choice-chip">
      <span aria-hidden="true">{children}</span>
      <Icon name="open" size={14} />
      <select aria-label={label} title={title} value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
        {choices.map(([choice, name]) => (
          <option key={choice} value={choice}>
            {name}
          </option>
        ))}
      </select>
    </span>
  );
}
