import type { JSX, SelectHTMLAttributes } from "preact";

interface SelectProps extends Pick<SelectHTMLAttributes, "id" | "class" | "name" | "value" | "required" | "aria-label" | "children"> {
  readonly choices: readonly (readonly [value: string, name: string])[];
  readonly onChange: (value: string) => void;
}

/** A drop-down list that reports each change. Its children are options that come before the choices. */
export function Select({ choices, onChange, children, ...attributes }: SelectProps): JSX.Element {
  return (
    <select class="input" {...attributes} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
      {children}
      {choices.map(([value, name]) => (
        <option key={value} value={value}>
          {name}
        </option>
      ))}
    </select>
  );
}
