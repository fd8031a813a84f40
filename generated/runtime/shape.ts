// Generated from scripts/generate/runtime/shape.ts by `npm run generate`. Do not edit.

/** The names that a JSON value may have, at any depth. Where a part has no shape, its names are free. */
export interface Shape {
  /** Fields of an object. */
  readonly fields?: Readonly<Record<string, Shape>>;
  /** Shape of the items of an array. */
  readonly items?: Shape;
  /** Shape of the values of an object with free keys. */
  readonly values?: Shape;
  /** Members of a union. The first one applies whose `when` a value meets. */
  readonly variants?: readonly Shape[];
  /** Fields that identify a member of a union, each with its literal, or with null if any value does. */
  readonly when?: Readonly<Record<string, unknown>>;
  /**
   * Resources that can be sent back in place of the object. Their read-only `fields` are accepted if it has all of the `marks`. With
   * `isChecked`, the handler may compare them with their current values.
   */
  readonly resources?: readonly { readonly marks: readonly string[]; readonly fields: readonly string[]; readonly isChecked?: true }[];
}

/** A field that a shape does not accept. */
export interface UnknownField {
  /** Names and indexes that lead to the object. */
  readonly parents: readonly string[];
  readonly name: string;
  /** Names that are valid in its place. */
  readonly known: readonly string[];
  /** Whether it is a field of a resource that could be sent back. */
  readonly isReadOnly: boolean;
}

/**
 * Yields the fields of a value that its shape does not accept. Leaves values of a wrong type to the validator.
 *
 * @param onSentBack receives each read-only field that is accepted, unless the handler checks it
 */
export function* unknownFields(
  value: unknown,
  shape: Shape,
  onSentBack?: (resource: object, name: string) => void,
  parents: readonly string[] = [],
): Generator<UnknownField> {
  if (typeof value !== "object" || value === null) return;
  const { fields, items, values, variants, resources = [] } = shape;
  const has = (name: string) => Object.hasOwn(value, name);
  if (variants !== undefined) {
    const meets = ([name, literal]: [string, unknown]) => has(name) && (literal === null || Reflect.get(value, name) === literal);
    const variant = variants.find((one) => Array.isArray(value) === "items" in one && Object.entries(one.when ?? {}).every(meets));
    return yield* unknownFields(value, variant ?? {}, onSentBack, parents);
  }
  if (Array.isArray(value) ? items === undefined : (fields ?? values) === undefined) return;
  for (const name of Object.keys(value)) {
    const inner = fields !== undefined && Object.hasOwn(fields, name) ? fields[name] : (items ?? values);
    const owners = inner === undefined ? resources.filter((resource) => resource.fields.includes(name)) : [];
    if (inner !== undefined) yield* unknownFields(Reflect.get(value, name), inner, onSentBack, [...parents, name]);
    else if (!owners.some(({ marks }) => marks.every(has))) {
      yield { parents, name, known: Object.keys(fields ?? {}), isReadOnly: owners.length > 0 };
    } else if (!owners.some(({ isChecked }) => isChecked)) onSentBack?.(value, name);
  }
}
