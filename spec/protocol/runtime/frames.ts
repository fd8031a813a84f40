import { explain, type Validator } from "./validation.ts";

/** A type of message that a frame can contain. */
export interface FrameType {
  /** Property that contains `type`; null if the fields identify the message. */
  readonly property: string | null;
  readonly type: string;
  /** Values of properties that are always the same. They distinguish messages that share a name, or have none. */
  readonly constants: Readonly<Record<string, unknown>>;
  /** Name of the message's type in the spec. */
  readonly model: string;
  readonly validate: Validator;
}

/** An error in a frame: a JSON Pointer and a message. */
export interface FrameError {
  path: string;
  message: string;
}

/** Content of a frame, or the errors in it. */
export type Frame = { frameType: FrameType; value: object; errors: null } | { frameType: null; value: null; errors: FrameError[] };

/**
 * Parses a frame, finds its type, validates it and fills in its defaults.
 *
 * @param types possible types; a specific one before a more general one that has the same name
 */
export function readFrame(text: string, types: readonly FrameType[]): Frame {
  const value = parsed(text);
  if (typeof value !== "object" || value === null) return failed([{ path: "", message: "must be a JSON object" }]);
  const fields = value as Readonly<Record<string, unknown>>;
  const named = types.filter(({ property, type }) => property !== null && Object.hasOwn(fields, property) && fields[property] === type);
  const possible = named.length > 0 ? named : types.filter(({ property }) => property === null);
  const fitting = possible.filter(({ constants }) => Object.entries(constants).every(([name, constant]) => fields[name] === constant));
  const candidates = fitting.length > 0 ? fitting : possible;
  let errors: FrameError[] | undefined;
  for (const frameType of candidates) {
    // Validation fills in defaults, so each candidate gets its own value.
    const candidate = candidates.length > 1 ? (JSON.parse(text) as object) : value;
    if (frameType.validate(candidate)) return { frameType, value: candidate, errors: null };
    errors ??= explain(frameType.validate.errors);
  }
  return failed(errors ?? [{ path: unknownPath(fields, types), message: "is unknown" }]);
}

function failed(errors: FrameError[]): Frame {
  return { frameType: null, value: null, errors };
}

/** Returns the location of the name that no type has. */
function unknownPath(fields: Readonly<Record<string, unknown>>, types: readonly FrameType[]): string {
  const properties = types.flatMap(({ property }) => property ?? []);
  const present = properties.find((property) => Object.hasOwn(fields, property)) ?? properties[0];
  return present === undefined ? "" : `/${present}`;
}

/** Parses JSON. Returns undefined if it is invalid. */
export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
