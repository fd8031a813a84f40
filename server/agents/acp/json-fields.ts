import { isRecord } from "../../core/util/objects.ts";

/** A JSON object from an agent. Its fields are not validated. */
export type Fields = Readonly<Record<string, unknown>>;

/** Returns the text of a field, or undefined if it is empty or not a string. */
export function textField(fields: Fields, name: string): string | undefined {
  const value = fields[name];
  return typeof value === "string" && value !== "" ? value : undefined;
}

/** Returns the object at a path of nested fields. Empty if there is none. */
export function fieldsAt(fields: Fields, ...path: string[]): Fields {
  return path.reduce<Fields>((outer, name) => {
    const inner = outer[name];
    return isRecord(inner) ? inner : {};
  }, fields);
}

/** Returns the objects in a list, without any other items. Empty if the value is not a list. */
export function objectsIn(list: unknown): Fields[] {
  return Array.isArray(list) ? list.filter(isRecord) : [];
}
