/** A value or an error. Results of other libraries fit if they have these fields. */
export type Result<Value, Problem = string> =
  | { readonly isOk: true; readonly isErr: false; readonly value: Value }
  | { readonly isOk: false; readonly isErr: true; readonly error: Problem };

/** Returns a successful result. */
export function Ok(): Result<undefined, never>;
export function Ok<Value>(value: Value): Result<Value, never>;
export function Ok(value?: unknown): Result<unknown, never> {
  return { isOk: true, isErr: false, value };
}

/** Returns a failed result. */
export function Err<Problem>(error: Problem): Result<never, Problem> {
  return { isOk: false, isErr: true, error };
}
