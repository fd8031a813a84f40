import type { JSX } from "preact";
import { useId, useMemo, useState } from "preact/hooks";
import type { QuestionRequested } from "#sdk";
import { type Choice, choiceQuestions } from "../../../../packages/conversation/schema-choices.ts";
import { visibleText } from "../content/visible-text.tsx";
import { useShortcuts } from "../page/shortcuts.ts";
import { Button } from "../ui/button.tsx";
import { Checkbox } from "../ui/form.tsx";
import type { Answering } from "./answering.ts";
import { type FormField, formFields, readForm } from "./form-fields.ts";
import { OptionButtons } from "./options.tsx";
import { useKeptAnswer } from "./use-kept-answer.ts";

/** Field of a question that describes no form. */
const FREE_TEXT: FormField = {
  name: "answer",
  label: "Answer",
  description: null,
  isRequired: true,
  control: { kind: "text", input: "text" },
  initial: "",
};

/** A field with more choices, none of which is explained, is a menu. */
const MAX_BUTTONS = 9;

interface QuestionFormProps {
  readonly request: QuestionRequested;
  readonly answering: Answering;
  /** Whether number keys choose options. */
  readonly hasKeys?: boolean;
}

/** The fields of a question, with its buttons. If it asks for a single choice, that choice answers it at once. */
export function QuestionForm({ request, answering, hasKeys = false }: QuestionFormProps): JSX.Element {
  const questions = useMemo(() => choiceQuestions(request.fields), [request]);
  const fields = useMemo(() => {
    const found = formFields(request.fields);
    return found.length > 0 ? found : [FREE_TEXT];
  }, [request]);
  const [values, setValues] = useState<Readonly<Record<string, string>>>(() =>
    Object.fromEntries(fields.map(({ name, initial }) => [name, initial])),
  );
  const [problem, setProblem] = useState<string | null>(null);
  const listed = fields.filter((field) => buttonsOf(field).length > 0);
  /** The field to which the number keys apply. */
  const [current, setCurrent] = useState(listed[0]?.name);
  const isImmediate = questions.length === 1 && !questions[0]?.isMultiple;
  const typed = fields.filter(({ name, control, initial }) => ["text", "json"].includes(control.kind) && values[name] !== initial);
  useKeptAnswer(request, { values, text: answering.isSending ? "" : typed.map(({ name }) => values[name]).join("\n") }, setValues);
  const send = (given: Readonly<Record<string, string>>) => {
    const filled = { ...given };
    for (const { name, choices, ownField = "", ownChoice } of questions) {
      if (ownChoice !== undefined && !filled[name] && filled[ownField]) filled[name] = String(choices.indexOf(ownChoice));
    }
    const missing = listed.find(({ name, isRequired, control }) => isRequired && control.kind === "choice" && !filled[name]);
    if (missing !== undefined) return setProblem(`Choose an answer: ${missing.label}`);
    try {
      answering.answer({ answers: readForm(fields, filled) });
      setProblem(null);
    } catch {
      setProblem("One of the fields is not valid JSON.");
    }
  };
  const submit = (event: Event) => {
    event.preventDefault();
    send(values);
  };
  const choose = (field: FormField, index: number) => {
    const [before, picked] = [selectedIn(values[field.name]), String(index)];
    const isMultiple = field.control.kind === "checks";
    const after =
      before.includes(picked) && (isMultiple || !isImmediate)
        ? before.filter((other) => other !== picked)
        : [...(isMultiple ? before : []), picked];
    const changed = { ...values, [field.name]: after.join() };
    const { ownChoice, ownField = "", choices = [] } = questions[0] ?? {};
    // A card that has just moved takes no answer. A selection would then look like one that was sent.
    if (isImmediate && (choices[index] !== ownChoice || values[ownField])) return send(changed);
    setValues(changed);
    setCurrent((listed[listed.indexOf(field) + (isMultiple ? 0 : 1)] ?? field).name);
  };
  // The card has the focus while number keys are used.
  useShortcuts(
    hasKeys ? { Enter: (event) => event.target === answering.card.current && Object.values(values).some(Boolean) && submit(event) } : {},
  );
  return (
    <form onSubmit={submit}>
      {fields.map((field) =>
        listed.includes(field) ? (
          <fieldset key={field.name} class="field" onFocusIn={() => setCurrent(field.name)}>
            <legend dir="auto">{visibleText(field.label)}</legend>
            {field.description !== null && <span dir="auto">{visibleText(field.description)}</span>}
            {field.control.kind === "checks" && <span class="soft">Choose all that apply.</span>}
            <OptionButtons
              options={buttonsOf(field)}
              selected={selectedIn(values[field.name])}
              hasKeys={hasKeys && field.name === current}
              isDisabled={answering.isSending}
              onChoose={(index) => choose(field, index)}
            />
          </fieldset>
        ) : (
          <SchemaField
            key={field.name}
            field={field}
            value={values[field.name] ?? ""}
            onChange={(value) => setValues({ ...values, [field.name]: value })}
          />
        ),
      )}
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

/** Returns the choices that a field shows as buttons. */
function buttonsOf({ control }: FormField): readonly Choice[] {
  if (!("choices" in control)) return [];
  const { kind, choices } = control;
  return kind === "checks" || choices.length <= MAX_BUTTONS || choices.some(({ description }) => description) ? choices : [];
}

function selectedIn(value = ""): string[] {
  return value === "" ? [] : value.split(",");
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
