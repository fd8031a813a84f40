import type { Layout } from "../core/storage/layout.ts";
import { projectFolder } from "../files/workspace/project-folder.ts";
import type { SessionRecord } from "./session-record.ts";

/**
 * Returns the working folder of a session's agent. Never create or remove it if it is the user's: see `inPlaceFolder`.
 *
 * @throws GatewayError see `projectFolder`
 */
export function workspaceOf(layout: Layout, record: Pick<SessionRecord, "id" | "inPlaceFolder" | "isProjectDenied">): string {
  return projectFolder(record) ?? layout.workspace(record.id);
}
