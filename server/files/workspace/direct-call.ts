import { statSync } from "node:fs";
import { stat } from "node:fs/promises";
import { DirectWrites } from "../../core/storage/wal/pacing.ts";
import { nullIfMissing } from "./workspace-path.ts";

/** Shared by all sessions, because their folders are on the same disk. */
const disk = new DirectWrites();

/**
 * Runs a short system call on the event loop, because waking a thread costs several times as much as a call that the kernel answers from its
 * cache. While the disk is slow, it uses the thread pool instead.
 *
 * @param mayBlock must be false for a path that may be on a network file system
 */
export async function directOrPooled<Result>(mayBlock: boolean, direct: () => Result, pooled: () => Promise<Result>): Promise<Result> {
  const start = performance.now();
  if (!mayBlock || !disk.permits(0, start)) return pooled();
  try {
    return direct();
  } finally {
    disk.record(start, performance.now());
  }
}

/** Returns whether a path is missing. Unlike a call that fails, it creates no error with a stack trace. */
export async function isMissing(mayBlock: boolean, path: string): Promise<boolean> {
  const direct = () => statSync(path, { throwIfNoEntry: false }) ?? null;
  return (await directOrPooled(mayBlock, direct, () => stat(path).catch(nullIfMissing))) === null;
}
