import type { Answer, PermissionRequested, QuestionRequested } from "#sdk";
import {
  asSchema,
  type Choice,
  type ChoiceQuestion,
  choiceQuestions,
  readChoiceAnswer,
  type Schema,
  schemaChoices,
} from "../../../packages/conversation/schema-choices.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { oneLine } from "../style.ts";

/** A question to the user, which may have several steps. */
export interface Question {
  readonly requestId: string;
  /** Prompt shown before the cursor. */
  readonly label: string;
  /** Whether a typed line names one of the listed options. */
  isOption(line: string): boolean;
  /** Processes a typed line. */
  submit(line: string): LineResult;
}

/** Result of a typed line: the complete answer, the next step, or a problem, after which the question is repeated. */
export type LineResult = { kind: "answer"; answer: Answer } | { kind: "next"; question: Question } | { kind: "invalid"; problem: string };

const DISMISSED: LineResult = { kind: "answer", answer: { dismissed: true } };
const LABEL_LENGTH = 100;

/** Returns the question for an agent's request. An empty line takes the default or dismisses the request. Pure. */
export function questionOf(request: PermissionRequested | QuestionRequested): Question {
  const { requestId, options } = request;
  if (options !== undefined && options.length > 0) return choice(requestId, options);
  const fields = request.type === "question_requested" ? formFields(request.fields) : [];
  if (fields.length > 0) return form(requestId, fields, {});
  return {
    requestId,
    label: "answer: ",
    isOption: () => false,
    submit: (line) => (line.trim() === "" ? DISMISSED : { kind: "answer", answer: { answers: { answer: line.trim() } } }),
  };
}

function choice(requestId: string, options: readonly { optionId: string; name: string }[]): Question {
  const names = options.map(({ optionId, name }) => [optionId, name]);
  return {
    requestId,
    label: `answer [1-${options.length}]: `,
    isOption: (line) => optionIndex(line, names) in options,
    submit: (line) => {
      if (line.trim() === "") return DISMISSED;
      const chosen = options[optionIndex(line, names)];
      if (chosen === undefined)
        return { kind: "invalid", problem: `Type a number from 1 to ${options.length}, or leave empty to dismiss.` };
      return { kind: "answer", answer: { optionId: chosen.optionId } };
    },
  };
}

/** Returns the index of an option given by its number or one of its names; -1 if there is none. */
function optionIndex(line: string, names: readonly (readonly string[])[]): number {
  const typed = line.trim().toLowerCase();
  const named = names.findIndex((aliases) => aliases.some((alias) => alias.toLowerCase() === typed));
  return named === -1 && /^\d+$/.test(typed) ? Number(typed) - 1 : named;
}

/** A field of a form. */
interface Field {
  name: string;
  label: string;
  required: boolean;
  default: unknown;
  /** Parses a typed line into the value of the field, or into those of several fields. */
  read: (line: string) => { value: unknown } | { values: Record<string, unknown> } | { problem: string };
  isOption: (line: string) => boolean;
}

function form(requestId: string, fields: readonly Field[], answers: Readonly<Record<string, unknown>>): Question {
  const [field, ...rest] = fields;
  if (field === undefined) throw new Error("A form has at least one field.");
  const withValue = (value: unknown) => withValues(value === undefined ? {} : { [field.name]: value });
  const withValues = (values: Readonly<Record<string, unknown>>): LineResult => {
    const filled = { ...answers, ...values };
    if (rest.length === 0) return { kind: "answer", answer: { answers: filled } };
    return { kind: "next", question: form(requestId, rest, filled) };
  };
  return {
    requestId,
    label: field.label,
    isOption: field.isOption,
    submit: (line) => {
      if (line.trim() === "") return field.required && field.default === undefined ? DISMISSED : withValue(field.default);
      const read = field.read(line.trim());
      return "problem" in read
        ? { kind: "invalid", problem: read.problem }
        : "values" in read
          ? withValues(read.values)
          : withValue(read.value);
    },
  };
}

/** Returns the form fields for a JSON Schema of an object. */
function formFields(schema: Schema | undefined): Field[] {
  const required = Array.isArray(schema?.["required"]) ? schema["required"] : [];
  const withOwnWords = choiceQuestions(schema).filter(({ name, ownField = name }) => ownField !== name);
  return Object.entries(asSchema(schema?.["properties"])).flatMap(([name, property]) => {
    if (withOwnWords.some(({ ownField }) => ownField === name)) return [];
    const field = formField(name, asSchema(property), required.includes(name));
    const question = withOwnWords.find((one) => one.name === name);
    return [question === undefined ? field : { ...field, ...choiceOrOwnWords(question) }];
  });
}

/** Asks for a choice or the user's own words in one step. The choices are listed above, with the request. */
function choiceOrOwnWords(question: ChoiceQuestion): Pick<Field, "label" | "read"> {
  const numbers = `1-${question.choices.length}${question.isMultiple ? ", several with commas" : ""}`;
  return {
    label: `${oneLine(question.text || "answer", LABEL_LENGTH / 2)} [${numbers}, or your own words]: `,
    read: (line) => {
      const values = readChoiceAnswer(question, line);
      return values === null ? { problem: `Type ${numbers}, or your own words.` } : { values };
    },
  };
}

function formField(name: string, schema: Schema, required: boolean): Field {
  const title = typeof schema["title"] === "string" ? schema["title"] : name;
  const description = typeof schema["description"] === "string" ? ` — ${schema["description"]}` : "";
  const { hint, read } = readerOf(schema);
  const names = schemaChoices(schema).map(aliasesOf);
  const isOption = (line: string) => optionIndex(line, names) in names;
  const fallback = schema["default"];
  const given = fallback === undefined ? (required ? "" : ", optional") : `, ${JSON.stringify(fallback)} if empty`;
  return {
    name,
    label: `${oneLine(`${title}${description} (${hint}${given})`, LABEL_LENGTH)}: `,
    required,
    default: fallback,
    read,
    isOption,
  };
}

/** Parser of a typed value, and the hint that describes its input. */
interface Reader {
  hint: string;
  read: (line: string) => { value: unknown } | { problem: string };
}

function readerOf(schema: Schema): Reader {
  const choices = schemaChoices(schema);
  if (choices.length > 0) {
    const problem = `Type one of: ${listed(choices)}`;
    return {
      hint: listed(choices),
      read: (line) => {
        const chosen = choices[optionIndex(line, choices.map(aliasesOf))];
        return chosen === undefined ? { problem } : { value: chosen.value };
      },
    };
  }
  switch (schema["type"]) {
    case "boolean":
      return { hint: "y or n", read: readBoolean };
    case "integer":
    case "number":
      return { hint: schema["type"], read: (line) => readNumber(line, schema) };
    case "array":
      return readerOfList(asSchema(schema["items"]));
    case "string":
    case undefined:
      return { hint: typeof schema["format"] === "string" ? schema["format"] : "text", read: (line) => readText(line, schema) };
    default:
      return { hint: "JSON", read: readJson };
  }
}

function readerOfList(items: Schema): Reader {
  const { hint, read } = readerOf(items);
  return {
    hint: `${hint}; separate several with commas`,
    read: (line) => {
      const values: unknown[] = [];
      for (const part of line.split(",").map((text) => text.trim())) {
        const result = read(part);
        if ("problem" in result) return result;
        values.push(result.value);
      }
      return { value: values };
    },
  };
}

function readBoolean(line: string): { value: boolean } | { problem: string } {
  if (/^(y|yes|true|1)$/i.test(line)) return { value: true };
  if (/^(n|no|false|0)$/i.test(line)) return { value: false };
  return { problem: "Type y or n." };
}

function readNumber(line: string, { type, minimum, maximum }: Schema): { value: number } | { problem: string } {
  const value = Number(line);
  if (!Number.isFinite(value) || (type === "integer" && !Number.isInteger(value)))
    return { problem: `Type ${type === "integer" ? "an integer" : "a number"}.` };
  if (typeof minimum === "number" && value < minimum) return { problem: `Type ${minimum} or more.` };
  if (typeof maximum === "number" && value > maximum) return { problem: `Type ${maximum} or less.` };
  return { value };
}

function readText(line: string, { minLength, maxLength }: Schema): { value: string } | { problem: string } {
  const { length } = [...line];
  if (typeof minLength === "number" && length < minLength) return { problem: `Type ${minLength} characters or more.` };
  if (typeof maxLength === "number" && length > maxLength) return { problem: `Type ${maxLength} characters or fewer.` };
  return { value: line };
}

function readJson(line: string): { value: unknown } | { problem: string } {
  try {
    return { value: parseExact(line) };
  } catch {
    return { problem: "Type JSON." };
  }
}

function listed(choices: readonly Choice[]): string {
  return choices.map(({ title }, index) => `${index + 1}) ${title}`).join(" ");
}

function aliasesOf({ value, title }: Choice): string[] {
  return [String(value), title];
}
