import type { Stats } from "node:fs";
import type { FileMode } from "../../../generated/gateway/types.ts";

const EXECUTABLE = 0o100;
const READ_BY_OWNER = 0o400;
const READ_BY_OTHERS = 0o004;

/** Whether an entry is of a kind that has versions: a regular file or a symlink. */
export function isVersioned(facts: Stats | null | undefined): facts is Stats {
  return facts !== null && facts !== undefined && (facts.isFile() || facts.isSymbolicLink());
}

/** Returns the mode of a regular file or symlink. */
export function modeOf(facts: Stats): FileMode {
  if (facts.isSymbolicLink()) return "link";
  return (facts.mode & EXECUTABLE) === 0 ? "file" : "executable";
}

/** Returns the permissions of a regular file or folder that not everybody may read; otherwise undefined. */
export function privatePermissions(facts: Stats): number | undefined {
  return (facts.isFile() || facts.isDirectory()) && (facts.mode & READ_BY_OTHERS) === 0 ? facts.mode & 0o777 : undefined;
}

/** Whether the permissions of an entry let its owner read it. */
export function ownerMayRead({ mode }: Pick<Stats, "mode">): boolean {
  return (mode & READ_BY_OWNER) !== 0;
}

/** Whether two versions may have the same mode. A version whose mode was not recorded is a regular file, executable or not. */
export function isSameMode(one: FileMode | undefined, other: FileMode | undefined): boolean {
  return one === undefined || other === undefined ? one !== "link" && other !== "link" : one === other;
}

/** Returns the field `mode` of a version; no field if the mode was not recorded. */
export function modeField(mode: FileMode | null | undefined): { mode?: FileMode } {
  return mode === null || mode === undefined ? {} : { mode };
}
