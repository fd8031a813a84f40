/** A JSON Schema, or a part of one. */
export type Schema = Readonly<Record<string, unknown>>;

/** A value that a schema allows. */
export interface Choice {
  value: unknown;
  title: string;
  /** Explanation of the choice. */
  description?: string;
}

/** Returns the values that a schema allows, with their titles. */
export function schemaChoices(schema: Schema): Choice[] {
  for (const keyword of ["oneOf", "anyOf"]) {
    const listed = schema[keyword];
    if (!Array.isArray(listed)) continue;
    const named = listed.map(asSchema).filter((option) => "const" in option);
    if (named.length > 0) return named.map(toChoice);
  }
  const values = Array.isArray(schema["enum"]) ? schema["enum"] : [];
  const names = Array.isArray(schema["enumNames"]) ? schema["enumNames"] : [];
  return values.map((value, index) => ({ value, title: String(names[index] ?? value) }));
}

/** Returns a value if it is an object, else an empty one. */
export function asSchema(value: unknown): Schema {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Schema) : {};
}

function toChoice({ const: value, title, description }: Schema): Choice {
  return { value, title: String(title ?? value), ...(typeof description === "string" && description !== "" && { description }) };
}

/** A field of a form that offers choices or takes a text, together with the field for the user's own words. */
export interface ChoiceQuestion {
  readonly name: string;
  /** Title and description of the field. Empty if it has neither. */
  readonly text: string;
  readonly choices: readonly Choice[];
  readonly isMultiple: boolean;
  /** Name of the field for the user's own words, which is `name` if there are no choices; undefined if there is none. */
  readonly ownField: string | undefined;
  /** The choice that stands for the user's own words; undefined if they need none. */
  readonly ownChoice: Choice | undefined;
}

/** Codex adds this choice to a question that takes the user's own words. */
const OWN_CHOICE = "None of the above";

/** Returns the questions of a form that has choices, and otherwise only texts; none for any other form. Pure. */
export function choiceQuestions(form: Schema | undefined): ChoiceQuestion[] {
  const fields = Object.entries(asSchema(form?.["properties"])).map(([name, value]) => {
    const schema = asSchema(value);
    const isMultiple = schema["type"] === "array";
    const choices = schemaChoices(isMultiple ? asSchema(schema["items"]) : schema);
    // Codex names the question in the metadata of the field for own words, and Claude Code in its name.
    const belongsTo = asSchema(asSchema(schema["_meta"])["codex"])["questionId"] ?? /^(.+)_custom$/.exec(name)?.[1];
    return { name, schema, isMultiple, choices, belongsTo, isText: choices.length === 0 && schema["type"] === "string" };
  });
  if (fields.every(({ isText }) => isText) || fields.some(({ isText, choices }) => !isText && choices.length === 0)) return [];
  const questions = fields.map(({ name, schema, isMultiple, choices, isText }) => {
    const ownField = isText ? name : fields.find((other) => other.isText && other.belongsTo === name)?.name;
    const text = [schema["title"], schema["description"]].filter((part) => typeof part === "string" && part !== "").join(" — ");
    const ownChoice = ownField === undefined ? undefined : choices.find(({ value }) => value === OWN_CHOICE);
    return { name, text, choices, isMultiple, ownField, ownChoice };
  });
  return questions.filter((question) => !questions.some((other) => other !== question && other.ownField === question.name));
}

/** Returns the index of the choice that a text names by its title, its value, its number or `2. Title`; -1 if it names none. Pure. */
export function choiceIndex(choices: readonly Choice[], text: string): number {
  const typed = text.trim().toLowerCase();
  const named = choices.findIndex(({ value, title }) => title.toLowerCase() === typed || String(value).toLowerCase() === typed);
  if (named !== -1) return named;
  const [, number, title] = /^(\d+)(?:\.(?: (.+))?)?$/.exec(typed) ?? [];
  return choices.findIndex(
    (choice, index) => index + 1 === Number(number) && (title === undefined || title === choice.title.toLowerCase()),
  );
}

/** Returns the fields that a typed answer fills: `2`, `1, 3`, `2: a note`, or own words. Returns null if it is not an answer. Pure. */
export function readChoiceAnswer(question: ChoiceQuestion, line: string): Record<string, unknown> | null {
  const { name, choices, isMultiple, ownField, ownChoice } = question;
  const picked = (text: string) => {
    const parts = isMultiple && choiceIndex(choices, text) === -1 ? text.split(",") : [text];
    const indexes = [...new Set(parts.map((part) => choiceIndex(choices, part)))];
    const values = indexes.map((index) => choices[index]?.value);
    return indexes.includes(-1) ? null : { [name]: isMultiple ? values : values[0] };
  };
  const whole = picked(line);
  if (whole !== null || ownField === undefined) return whole;
  // Digits that name no choice are a typing error.
  if (line.trim() === "" || (choices.length > 0 && /^[\s,]*(?:\d(?:[\s,]+|$))+$/.test(line))) return null;
  const [, start = "", note = ""] = /^([^:]+):\s(.+)$/s.exec(line) ?? [];
  const noted = note === "" ? null : picked(start);
  if (noted !== null) return { ...noted, [ownField]: note.trim() };
  return { ...(ownChoice && { [name]: ownChoice.value }), [ownField]: line.trim() };
}
