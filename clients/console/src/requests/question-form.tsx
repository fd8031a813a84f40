import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { QuestionRequested } from "#sdk";
import { Button } from "../ui/button.tsx";
import type { Answering } from "./answering.ts";
import { type FormField, formFields, readForm } from "./form-fields.ts";
import { SchemaField } from "./schema-field.tsx";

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
