import type { JSX } from "preact";

interface ToggleProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly isDisabled?: boolean;
  readonly onChange: (isOn: boolean) => void;
}

/** A switch that is on or off. */
export function Toggle({ label, isOn, isDisabled = false, onChange }: ToggleProps): JSX.Element {
  return (
    <input
      type="checkbox"
      role="switch"
      class="toggle"
      aria-label={label}
      aria-checked={isOn}
      checked={isOn}
      disabled={isDisabled}
      onChange={({ currentTarget }) => onChange(currentTarget.checked)}
    />
  );
}
