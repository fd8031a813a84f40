/** Matches stack traces and server paths. */
const SERVER_INTERNALS = /\n\s+at |node_modules|\.[jt]s:\d+|\/(?:home|root|tmp|var|usr|work)\//;

/** Returns true if a message contains a stack trace or a server path. */
export function exposesInternals(message: string): boolean {
  return SERVER_INTERNALS.test(message);
}
