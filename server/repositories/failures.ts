import type { ErrorCode } from "../../generated/gateway/types.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { GitError } from "../sessions/git/git.ts";

/* Handlers for rejected promises. Each throws the errors that it does not name. */

/** Returns a handler that gives a value for errors with these codes, by default for every `GatewayError`. */
export function orElse<Value>(value: Value, ...codes: ErrorCode[]): (error: unknown) => Value {
  return (error) => {
    if (error instanceof GatewayError && (codes.length === 0 || codes.includes(error.code))) return value;
    throw error;
  };
}

export function nullIfGitFails(error: unknown): null {
  if (error instanceof GitError) return null;
  throw error;
}

/** Returns null for a `GitError` or a `GatewayError`. */
export function nullIfUnusable(error: unknown): null {
  return error instanceof GatewayError ? null : nullIfGitFails(error);
}

/** Returns the message of a `GitError`. */
export function gitReason(error: unknown): string {
  if (error instanceof GitError) return error.message;
  throw error;
}
