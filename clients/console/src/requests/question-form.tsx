import type { JSX } from "preact";
import { useId, useMemo, useState } from "preact/hooks";
import type { QuestionRequested } from "#sdk";
import { Button } from "../ui/button.tsx";
import { Checkbox } from "../ui/form.tsx";
import type { Answering } from "./answering.ts";
import { type FormField, formFields, readForm } from "./form-fields.ts";

/** Field of a question that describes no form. */
const FREE_TEXT: FormField = {
  name: "answer",
  label: "Answer",
  description: null,
  isRequired: true,
  control: { kind: "text", input: "text" },
  initial: "",
};

/** The fields of a question, with its buttons. */
export function QuestionForm({ request, answering }: { request: QuestionRequested; answering: Answering }): JSX.Element {
  const fields = useMemo(() => {
    const found = formFields(request.fields);
    return found.length > 0 ? found : [FREE_TEXT];
  }, [request]);
  const [values, setValues] = useState<Readonly<Record<string, string>>>(() =>
    Object.fromEntries(fields.map(({ name, initial }) => [name, initial])),
  );
  const [problem, setProblem] = useState<string | null>(null);
  const submit = (event: Event) => {
    event.preventDefault();
    try {
      answering.answer({ answers: readForm(fields, values) });
      setProblem(null);
    } catch {
      setProblem("One of the fields is not valid JSON.");
    }
  };
  return (
    <form onSubmit={submit}>
      {fields.map((field) => (
        <SchemaField
          key={field.name}
          field={field}
          value={values[field.name] ?? ""}
          onChange={(value) => setValues({ ...values, [field.name]: value })}
        />
      ))}
      {problem !== null && <p class="bad">{problem}</p>}
      <div class="options">
        <Button type="submit" variant="primary" disabled={answering.isSending}>
          Answer
        </Button>
        <Button disabled={answering.isSending} onClick={() => answering.answer({ dismissed: true })}>
          Skip
        </Button>
      </div>
    </form>
  );
}

interface SchemaFieldProps {
  readonly field: FormField;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** A field that a JSON Schema describes. */
function SchemaField({ field, value, onChange }: SchemaFieldProps): JSX.Element {
  const { label, description, isRequired, control } = field;
  const id = useId();
  const help = description === null ? undefined : `${id}-help`;
  const common = { id, required: isRequired, "aria-describedby": help };
  const onInput = ({ currentTarget }: { currentTarget: { value: string } }) => onChange(currentTarget.value);
  const input = () => {
    switch (control.kind) {
      case "text":
        return (
          <input
            {...common}
            class="input"
            type={control.input as "text"}
            maxLength={control.maxLength}
            value={value}
            onInput={onInput}
            autoComplete="off"
          />
        );
      case "number":
        return (
          <input
            {...common}
            class="input"
            type="number"
            min={control.min}
            max={control.max}
            step={control.isInteger ? 1 : "any"}
            value={value}
            onInput={onInput}
          />
        );
      case "json":
        return <textarea {...common} class="input mono" rows={3} value={value} onInput={onInput} spellcheck={false} />;
      case "choice":
        return (
          <select {...common} class="input" value={value} onChange={onInput}>
            {!(isRequired && value !== "") && <option value="">Choose …</option>}
            {control.choices.map(({ title }, index) => (
              <option key={title} value={String(index)}>
                {title}
              </option>
            ))}
          </select>
        );
      default:
        return null;
    }
  };
  if (control.kind === "boolean") {
    return (
      <Checkbox checked={value === "true"} onChange={(isChecked) => onChange(isChecked ? "true" : "")}>
        {label}
        {description !== null && <span class="soft">{description}</span>}
      </Checkbox>
    );
  }
  if (control.kind === "checks") return <Checks field={field} choices={control.choices} value={value} onChange={onChange} />;
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {description !== null && (
        <span id={help} class="soft">
          {description}
        </span>
      )}
      {input()}
    </div>
  );
}

function Checks({ field, choices, value, onChange }: SchemaFieldProps & { choices: readonly { title: string }[] }): JSX.Element {
  const chosen = new Set(value === "" ? [] : value.split(","));
  const change = (index: string, isChosen: boolean) => {
    if (isChosen) chosen.add(index);
    else chosen.delete(index);
    onChange([...chosen].join());
  };
  return (
    <fieldset class="field">
      <legend>{field.label}</legend>
      {field.description !== null && <span class="soft">{field.description}</span>}
      {choices.map(({ title }, index) => (
        <Checkbox key={title} checked={chosen.has(String(index))} onChange={(isChecked) => change(String(index), isChecked)}>
          {title}
        </Checkbox>
      ))}
    </fieldset>
  );
}
