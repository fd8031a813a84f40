/** A JSON Schema, or a part of one. */
export type Schema = Readonly<Record<string, unknown>>;

/** A value that a schema allows. */
export interface Choice {
  value: unknown;
  title: string;
}

/** Returns the values that a schema allows, with their titles. */
export function schemaChoices(schema: Schema): Choice[] {
  for (const keyword of ["oneOf", "anyOf"]) {
    const listed = schema[keyword];
    if (!Array.isArray(listed)) continue;
    const named = listed.map(asSchema).filter((option) => "const" in option);
    if (named.length > 0) return named.map((option) => ({ value: option["const"], title: String(option["title"] ?? option["const"]) }));
  }
  const values = Array.isArray(schema["enum"]) ? schema["enum"] : [];
  const names = Array.isArray(schema["enumNames"]) ? schema["enumNames"] : [];
  return values.map((value, index) => ({ value, title: String(names[index] ?? value) }));
}

/** Returns a value if it is an object, else an empty one. */
export function asSchema(value: unknown): Schema {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Schema) : {};
}
