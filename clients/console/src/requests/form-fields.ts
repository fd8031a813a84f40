import { asSchema, type Choice, type Schema, schemaChoices } from "../../../../packages/conversation/schema-choices.ts";
import { parseExact } from "../../../../packages/json/exact-json.ts";

/** A field of a question's form. */
export interface FormField {
  readonly name: string;
  readonly label: string;
  readonly description: string | null;
  readonly isRequired: boolean;
  readonly control: Control;
  /** Initial content of the field as text; for `checks`, a list of indexes. */
  readonly initial: string;
}

export type Control =
  | { readonly kind: "text"; readonly input: "text" | "email" | "url" | "date"; readonly maxLength?: number }
  | { readonly kind: "number"; readonly isInteger: boolean; readonly min?: number; readonly max?: number }
  | { readonly kind: "boolean" | "json" }
  | { readonly kind: "choice" | "checks"; readonly choices: readonly Choice[] };

const INPUTS: Readonly<Record<string, "email" | "url" | "date">> = { email: "email", uri: "url", date: "date" };

/** Returns the form fields for a JSON Schema of an object. Pure. */
export function formFields(schema: Schema | undefined): FormField[] {
  const required = Array.isArray(schema?.["required"]) ? schema["required"] : [];
  return Object.entries(asSchema(schema?.["properties"])).map(([name, value]) => {
    const property = asSchema(value);
    const control = controlFor(property);
    const { title, description, default: initial } = property;
    return {
      name,
      label: typeof title === "string" ? title : name,
      description: typeof description === "string" ? description : null,
      isRequired: required.includes(name),
      control,
      initial: initial === undefined ? "" : written(control, initial),
    };
  });
}

/** Returns the answers that a form holds. Empty optional fields are left out. @throws SyntaxError if a field is not valid JSON */
export function readForm(fields: readonly FormField[], values: Readonly<Record<string, string>>): Record<string, unknown> {
  const answers: Record<string, unknown> = {};
  for (const { name, control, isRequired } of fields) {
    const value = values[name] ?? "";
    if (value !== "" || control.kind === "boolean" || (isRequired && (control.kind === "text" || control.kind === "checks"))) {
      answers[name] = answerOf(control, value);
    }
  }
  return answers;
}

function controlFor(schema: Schema): Control {
  const { type, format, minimum, maximum, maxLength } = schema;
  const choices = schemaChoices(schema);
  if (choices.length > 0) return { kind: "choice", choices };
  const limits = { ...(typeof minimum === "number" ? { min: minimum } : {}), ...(typeof maximum === "number" ? { max: maximum } : {}) };
  switch (type) {
    case "boolean":
      return { kind: "boolean" };
    case "integer":
    case "number":
      return { kind: "number", isInteger: type === "integer", ...limits };
    case "array": {
      const items = schemaChoices(asSchema(schema["items"]));
      return items.length > 0 ? { kind: "checks", choices: items } : { kind: "json" };
    }
    case "string":
    case undefined:
      return { kind: "text", input: INPUTS[String(format)] ?? "text", ...(typeof maxLength === "number" ? { maxLength } : {}) };
    default:
      return { kind: "json" };
  }
}

function written(control: Control, value: unknown): string {
  const indexOf = (chosen: unknown) => ("choices" in control ? control.choices.findIndex((choice) => choice.value === chosen) : -1);
  switch (control.kind) {
    case "choice":
      return indexOf(value) === -1 ? "" : String(indexOf(value));
    case "checks":
      return (Array.isArray(value) ? value : []).map(indexOf).join();
    case "json":
      return JSON.stringify(value);
    case "boolean":
      return value === true ? "true" : "";
    default:
      return String(value);
  }
}

function answerOf(control: Control, value: string): unknown {
  switch (control.kind) {
    case "choice":
      return control.choices[Number(value)]?.value;
    case "checks":
      return value === "" ? [] : value.split(",").map((index) => control.choices[Number(index)]?.value);
    case "json":
      return parseExact(value);
    case "boolean":
      return value === "true";
    case "number":
      return Number(value);
    case "text":
      return value;
  }
}
