import type { LogContents } from "../contract.ts";
import { missing } from "../log-error.ts";
import { FILES, type LogFolder } from "../log-folder.ts";
import { findInconsistency } from "./consistency.ts";
import { LogReader } from "./log-reader.ts";
import { readGeneration } from "./metadata.ts";
import { checkWal } from "./wal-check.ts";
import { readMark } from "./wal-marker.ts";

/** Content of a log of version 1, which is a SQLite database. */
export interface StoredVersion1 extends LogContents {
  /** Findings that need no action. */
  readonly notices: readonly string[];
}

/**
 * Reads and verifies a log of version 1. Changes nothing.
 *
 * @returns null if its creation was interrupted, so that there is no log yet
 * @throws {LogError} if the log is damaged
 */
export function readVersion1(folder: LogFolder): StoredVersion1 | null {
  const mark = readMark(folder.of("mark"));
  if (mark.phase === "creating") return null;
  if (!folder.has("database")) throw missing(`${FILES.database} is missing, but ${FILES.mark} exists`);
  const wal = folder.has("wal") ? checkWal(folder.of("wal")) : null;
  const ownGeneration = readGeneration(folder.of("database"));
  const reader = new LogReader(folder);
  try {
    const broken = findInconsistency({ mark, wal, ownGeneration, generation: reader.generation() });
    if (broken !== null) throw broken;
    const notices = wal === null || wal.tornFrames === 0 ? [] : [tornFramesNotice(wal.tornFrames)];
    return { ...reader.read(), notices };
  } finally {
    reader.close();
  }
}

function tornFramesNotice(frames: number): string {
  const [what, them] = frames === 1 ? ["1 frame", "It was"] : [`${frames} frames`, "They were"];
  return `${FILES.wal} ends with ${what} of an incomplete transaction. ${them} removed; the transaction had not been reported as persisted.`;
}
