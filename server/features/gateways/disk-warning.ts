import { sizeText } from "../../core/config/sizes.ts";
import type { Notice } from "../notifications/notice.ts";

/** Size and free space of a file system, in bytes. */
export interface DiskSpace {
  readonly size: number;
  readonly free: number;
}

const GIB = 1024 ** 3;
/** A level applies if the free space is below both its share and its bytes. `deploy/monitoring/alerts.yaml` has the same numbers. */
const LEVELS = [
  { name: "critical", share: 0.05, bytes: 5 * GIB },
  { name: "low", share: 0.15, bytes: 50 * GIB },
];

/**
 * Returns the notification about a disk; null if it has enough space. Its key changes with the level and the day. Pure.
 *
 * @param folder name of the folder for operators
 * @param now Unix milliseconds
 */
export function diskWarning(folder: string, { size, free }: DiskSpace, now: number): Omit<Notice, "userId"> | null {
  const level = LEVELS.find(({ share, bytes }) => free < Math.min(size * share, bytes));
  if (level === undefined) return null;
  return {
    kind: "diskLow",
    title: "Disk space",
    text: `The disk of ${folder} has ${sizeText(free)} of ${sizeText(size)} left. Turns fail when it is full. Run diminuendo doctor to see the largest tenants and sessions.`,
    subject: "gateways",
    key: `${folder} ${level.name} ${new Date(now).toISOString().slice(0, 10)}`,
  };
}
