import type { ErrorDetail } from "../../generated/concordance/types.ts";
import { explain, type ValidationError } from "../../generated/runtime/validation.ts";
import { ConcordanceError } from "../errors.ts";

/** Validation keyword for the size of a JSON value. */
const SIZE_KEYWORD = "x-max-json-bytes";

/** Creates the error for a failed validation. @param prefix prefix for the path of each field */
export function validationError(errors: readonly ValidationError[] | null | undefined, prefix = ""): ConcordanceError {
  const details = explain(errors).map(({ path, message }) => ({ path: `${prefix}${path}`, message }));
  if (errors?.[0]?.keyword === SIZE_KEYWORD) return new ConcordanceError("TOO_LARGE", `${details[0]?.path} is too large.`, { details });
  return invalidRequest(details);
}

export function invalidRequest(details: readonly ErrorDetail[]): ConcordanceError {
  return new ConcordanceError("INVALID_REQUEST", "The request does not match its schema.", { details });
}

/**
 * Prefixes the paths in the details of an error, for callers that pass parameters at another place: REST passes them in the
 * query or the body.
 */
export function withPathPrefix(error: unknown, prefix: string): unknown {
  if (!(error instanceof ConcordanceError) || !Array.isArray(error.data["details"])) return error;
  const details = (error.data["details"] as ErrorDetail[]).map(({ path, message }) => ({ path: `${prefix}${path}`, message }));
  return new ConcordanceError(error.code, error.message, { ...error.data, details });
}
