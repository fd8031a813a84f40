import type { ChangedFile } from "#sdk";

const CHANGE_NAMES = { created: "new", modified: "changed", deleted: "deleted" };

const MODE_NAMES = { file: "file", executable: "executable", link: "link", submodule: "submodule" };

const PERSONAL_REMARKS = {
  included: "your own change",
  edited: "your own change, edited in the session",
  settings: "local settings of the agent",
};

/** Returns what the lines of a file's diff do not show. Pure. */
export function remarksOn({ change, oldPath, mode, oldMode, uncommitted, personal, generated }: ChangedFile): string[] {
  return [
    oldPath !== undefined ? `renamed from ${oldPath}` : change === "created" || change === "deleted" ? CHANGE_NAMES[change] : "",
    oldMode !== undefined ? `${MODE_NAMES[oldMode]} → ${MODE_NAMES[mode]}` : mode === "file" ? "" : MODE_NAMES[mode],
    generated ? "generated" : "",
    personal === undefined ? "" : PERSONAL_REMARKS[personal],
    uncommitted ? "uncommitted" : "",
  ].filter((remark) => remark !== "");
}
