import type { ChangedFile } from "#sdk";
import { reviewText as text } from "../texts/review.ts";

/** Returns what the lines of a file's diff do not show. Pure. */
export function remarksOn({ change, oldPath, mode, oldMode, uncommitted, personal }: ChangedFile): string[] {
  return [
    oldPath !== undefined ? text.renamedFrom(oldPath) : change === "created" || change === "deleted" ? text.changes[change] : "",
    oldMode !== undefined ? `${text.modes[oldMode]} → ${text.modes[mode]}` : mode === "file" ? "" : text.modes[mode],
    personal === undefined ? "" : text.personal[personal],
    uncommitted ? text.uncommitted : "",
  ].filter((remark) => remark !== "");
}
