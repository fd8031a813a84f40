import type { Layout } from "../core/storage/layout.ts";
import type { SessionRecord } from "./session-record.ts";

/** Returns the working folder of a session's agent. Never create or remove it if it is the user's: see `inPlaceFolder`. Pure. */
export function workspaceOf(layout: Layout, { id, inPlaceFolder }: Pick<SessionRecord, "id" | "inPlaceFolder">): string {
  return inPlaceFolder ?? layout.workspace(id);
}
