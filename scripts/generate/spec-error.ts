/** A mistake in the spec that an emitter has found. */
export class SpecError extends Error {
  /** Name of the declaration with the mistake, such as `Session`, or `Sessions.list` for a member. */
  readonly declaration: string;

  constructor(declaration: string, message: string) {
    super(message);
    this.declaration = declaration;
  }
}

/** Returns the error for a mistake in an endpoint. */
export function operationError({ resource, name }: { resource: string; name: string }, message: string): SpecError {
  const declaration = resource === "" ? name : `${resource}.${name}`;
  return new SpecError(declaration, `${declaration} ${message}`);
}
