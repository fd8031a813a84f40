import { isSameMode, modeField } from "../file-mode.ts";
import type { PackEntry } from "./baseline-pack.ts";
import type { RestoreTarget } from "./staged-restore.ts";
import type { Version } from "./version-blobs.ts";

/** The newest version of a file. */
export interface KnownFile extends Version {
  iteration: number;
  deleted: boolean;
  /** `PresentFile.stamp` when the hash was computed. The file is read again if its stamp differs; null: read it in any case. */
  stamp: string | null;
  /** Present if no event has reported this version: the position of its content in the pack; null if the pack lacks it. */
  offset?: number | null;
}

/** Whether a content and mode are the newest version of a file. */
export function isNewest(file: KnownFile | undefined, { hash, mode }: Omit<Version, "size">): boolean {
  return file !== undefined && !file.deleted && file.hash === hash && isSameMode(file.mode, mode);
}

/** Returns the number of a version that no event reports. It replaces an earlier one of this kind. */
export function nextUnreported(file: KnownFile | undefined): number {
  return file?.offset === undefined || file.deleted ? (file?.iteration ?? 0) + 1 : file.iteration;
}

/** Records the removal of a file without an event. */
export function forget(known: Map<string, KnownFile>, path: string): void {
  const file = known.get(path);
  if (file === undefined) return;
  if (file.offset !== undefined && file.iteration === 1) known.delete(path);
  else known.set(path, { ...file, deleted: true, stamp: null, offset: null });
}

/** Whether an entry of the pack is newer than the version that the last event has reported. */
export function isUnreported(entry: Pick<PackEntry, "iteration" | "deleted">, reported: { iteration: number } | undefined): boolean {
  return reported === undefined || entry.iteration > reported.iteration || (entry.deleted && entry.iteration === reported.iteration);
}

export function toPackEntry([path, { offset, ...file }]: [string, KnownFile]): [string, PackEntry][] {
  return offset === undefined ? [] : [[path, { ...file, offset }]];
}

/** Returns the new version of a restored file; null if it is the newest one already. */
export function restoredVersion({ path, size, hash, mode }: RestoreTarget, known: KnownFile | undefined) {
  if (hash === null) {
    if (known === undefined || known.deleted) return null;
    return { path, iteration: known.iteration, size: 0, hash: known.hash, change: "deleted" as const };
  }
  if (isNewest(known, { hash, ...modeField(mode) })) return null;
  const change = known === undefined || known.deleted ? ("created" as const) : ("modified" as const);
  return { path, iteration: (known?.iteration ?? 0) + 1, size, hash, ...modeField(mode), change };
}
