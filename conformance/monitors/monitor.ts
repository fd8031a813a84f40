import type { JsonObject } from "../trace/format.ts";

/** Matches stack traces and server paths. */
const SERVER_INTERNALS = /\n\s+at |node_modules|\.[jt]s:\d+|\/(?:home|root|tmp|var|usr|work)\//;

/** A rule violation observed on the wire. */
export interface Violation {
  /** Id of the requirement. */
  rule: string;
  /** Description of the violation, in a sentence. */
  what: string;
  expected?: unknown;
  received?: unknown;
}

/** Observes a connection and reports rule violations, independently of the running check. */
export interface Monitor {
  sent?(message: JsonObject): void;
  received(frame: JsonObject): Violation[];
}

/** Returns true if a message contains a stack trace or a server path. */
export function exposesInternals(message: string): boolean {
  return SERVER_INTERNALS.test(message);
}
