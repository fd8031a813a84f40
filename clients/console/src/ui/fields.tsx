import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { Field } from "./form.tsx";
import { Select } from "./select.tsx";

interface ChoiceProps<Value extends string> {
  readonly label: string;
  readonly value: Value;
  readonly choices: readonly (readonly [value: Value, name: string])[];
  /** Name of a value that is none of the choices; by default the value. */
  readonly unknownName?: string;
  /** Whether its form rejects the empty first choice. */
  readonly required?: boolean;
  readonly onChange: (value: Value) => void;
}

/** A labelled list of choices that reports each change. A value that is none of the choices stays one. */
export function Choice<Value extends string>({ label, value, choices, unknownName, required, onChange }: ChoiceProps<Value>): JSX.Element {
  const all = choices.some(([known]) => known === value) ? choices : [[value, unknownName ?? value] as const, ...choices];
  return (
    <label class="field">
      {label}
      <Select required={required} value={value} choices={all} onChange={(chosen) => onChange(chosen as Value)} />
    </label>
  );
}

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly hint?: string;
  readonly onChange: (value: string) => void;
  /** Attributes of the field, for example its type. */
  readonly input?: JSX.IntrinsicElements["input"];
}

/** A labelled text field that reports each change. */
export function TextField({ label, value, hint, onChange, input }: TextFieldProps): JSX.Element {
  // The owner may correct a number. Doing that between two keys would change what the person types.
  const [typed, setTyped] = useState<string | null>(null);
  const change = (text: string) => {
    if (input?.type === "number") setTyped(text);
    onChange(text);
  };
  return (
    <Field
      label={label}
      hint={hint}
      value={typed ?? value}
      onInput={({ currentTarget }) => change(currentTarget.value)}
      onBlur={() => setTyped(null)}
      {...input}
    />
  );
}

/** Fields beside each other where there is room. */
export function FieldRow({ children }: { children: ComponentChildren }): JSX.Element {
  return <div class="field-row">{children}</div>;
}

/** Returns the names of choices with their values. */
export function entriesOf<Value extends string>(names: Readonly<Record<Value, string>>): [Value, string][] {
  return Object.entries(names) as [Value, string][];
}
