import type { JSX } from "preact";

interface SelectFieldProps {
  readonly label: string;
  readonly name: string;
  /** Value that is chosen at first. It stays a choice if it is none of the others, so that saving a form does not change it. */
  readonly value: string;
  readonly choices: readonly (readonly [value: string, name: string])[];
  readonly onChange?: (value: string) => void;
}

/** A labelled list of choices in a form. */
export function SelectField({ label, name, value: chosen, choices, onChange }: SelectFieldProps): JSX.Element {
  const isOther = chosen !== "" && !choices.some(([value]) => value === chosen);
  return (
    <label class="field">
      {label}
      <select class="input" name={name} onChange={({ currentTarget }) => onChange?.(currentTarget.value)}>
        {[...(isOther ? [[chosen, chosen] as const] : []), ...choices].map(([value, title]) => (
          <option key={value} value={value} selected={value === chosen}>
            {title}
          </option>
        ))}
      </select>
    </label>
  );
}
