/** A JSON object from elsewhere. Its fields are not validated. */
export type Fields = Readonly<Record<string, unknown>>;

/** Whether a JSON value is an object. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns no fields for anything but an object. */
export function fieldsOf(value: unknown): Fields {
  return isRecord(value) ? value : {};
}

/** Returns the object at a path of nested fields. Empty if there is none. */
export function fieldsAt(value: unknown, ...path: string[]): Fields {
  return path.reduce((outer, name) => fieldsOf(outer[name]), fieldsOf(value));
}

/** Returns the text in a field of an object; undefined if it is empty or not a string. */
export function textField(object: unknown, name: string): string | undefined {
  const value = fieldsOf(object)[name];
  return typeof value === "string" && value !== "" ? value : undefined;
}

/** Returns the objects in a list, without any other items. Empty if the value is not a list. */
export function objectsIn(list: unknown): Fields[] {
  return Array.isArray(list) ? list.filter(isRecord) : [];
}

/** Returns a copy of an object without its null properties. */
export function omitNull<T extends object>(properties: T): { [Key in keyof T]?: Exclude<T[Key], null> } {
  return Object.fromEntries(Object.entries(properties).filter(([, value]) => value !== null)) as {
    [Key in keyof T]?: Exclude<T[Key], null>;
  };
}

/** Returns a copy of an object without its undefined properties. */
export function omitUndefined<T extends object>(properties: T): { [Key in keyof T]?: Exclude<T[Key], undefined> } {
  const defined = Object.entries(properties).filter(([, value]) => value !== undefined);
  return Object.fromEntries(defined) as { [Key in keyof T]?: Exclude<T[Key], undefined> };
}

/** Returns the value at a path such as `branches.0.name`, as JSON unless it is a string. Empty if the data itself has none. */
export function textAt(data: unknown, path: string): string {
  const value = path.split(".").reduce<unknown>((outer, name) => {
    return typeof outer === "object" && outer !== null && Object.hasOwn(outer, name) ? (outer as Fields)[name] : undefined;
  }, data);
  if (typeof value === "string") return value;
  return value === undefined || value === null ? "" : JSON.stringify(value);
}

/** Whether a value has all fields of a pattern, at any depth. */
export function hasFields(value: unknown, pattern: unknown): boolean {
  if (!isRecord(pattern)) return value === pattern;
  return isRecord(value) && Object.entries(pattern).every(([name, field]) => hasFields(value[name], field));
}

/** Whether arrays and objects are nested more than some levels deep. Looks no further than that. */
export function isDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  return levels === 0 || Object.values(value).some((inner) => isDeeper(inner, levels - 1));
}
