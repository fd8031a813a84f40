import { realpathSync } from "node:fs";
import { dirname } from "node:path";
import type { SessionRef } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";

export type ProjectRef = Pick<SessionRef["record"], "inPlaceFolder" | "isProjectDenied">;

/**
 * Returns the user's folder in which a session works; null if the session has its own workspace. Call it for each use, because an agent in
 * an outer folder can replace a part of the path by a symlink.
 *
 * @throws GatewayError FORBIDDEN
 */
export function projectFolder({ inPlaceFolder = null, isProjectDenied }: ProjectRef): string | null {
  if (inPlaceFolder === null) return null;
  if (isProjectDenied) throw new GatewayError("FORBIDDEN", "The session's project is no longer below REPOSITORY_ROOTS.");
  if (hasLinks(inPlaceFolder))
    throw new GatewayError("FORBIDDEN", "The path of the session's project now has a link. Start a new session.");
  return inPlaceFolder;
}

function hasLinks(path: string): boolean {
  try {
    return realpathSync.native(path) !== path;
  } catch {
    return dirname(path) !== path && hasLinks(dirname(path));
  }
}
