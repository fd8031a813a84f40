import { sizeText } from "../../core/config/sizes.ts";
import { diskLevel } from "../../core/util/disk-level.ts";
import type { Notice } from "../notifications/notice.ts";

/** Size and free space of a file system, in bytes. */
export interface DiskSpace {
  readonly size: number;
  readonly free: number;
}

/**
 * Returns the notification about a disk; null if it has enough space. Its key changes with the level and the day. Pure.
 *
 * @param folder name of the folder for operators
 * @param now Unix milliseconds
 */
export function diskWarning(folder: string, { size, free }: DiskSpace, now: number): Omit<Notice, "userId"> | null {
  const level = diskLevel(size, free);
  if (level === null) return null;
  return {
    kind: "diskLow",
    title: "Disk space",
    text: `The disk of ${folder} has ${sizeText(free)} of ${sizeText(size)} left. Turns fail when it is full. Run diminuendo doctor to see the largest tenants and sessions.`,
    subject: "gateways",
    key: `${folder} ${level} ${new Date(now).toISOString().slice(0, 10)}`,
  };
}
