import type { ConfigUnsubscribeParams } from "../generated/types.ts";

/** A configuration scope with the ID that it requires. */
export type ConfigTarget = ConfigUnsubscribeParams;

/** Extracts the scope and its ID from parameters. */
export function targetOf({ scope, sessionId, projectId, deviceId }: ConfigTarget): ConfigTarget {
  return {
    scope,
    ...(sessionId === undefined ? {} : { sessionId }),
    ...(projectId === undefined ? {} : { projectId }),
    ...(deviceId === undefined ? {} : { deviceId }),
  };
}

/** Returns a key that is equal for equal scopes. UUIDs are case-insensitive. */
export function targetKey({ scope, sessionId = "", projectId = "", deviceId = "" }: ConfigTarget): string {
  return JSON.stringify([scope, sessionId.toLowerCase(), projectId.toLowerCase(), deviceId]);
}
