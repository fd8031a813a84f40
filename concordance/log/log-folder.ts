import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { DataFolder } from "../disk/data-folder.ts";

/** File names in a node's data folder that the log uses or checks. */
export const FILES = {
  /** Records that a log exists (see `mark-file.ts`). */
  mark: "raft.mark",
  /** Locked while a process uses the folder. */
  lock: "concordance.lock",
  /** The state file, which is useless without the log. */
  state: "state.db",
  // Files of version 1: the log up to the last checkpoint, the writes since then, and temporary files of SQLite.
  database: "raft.db",
  wal: "raft.db-wal",
  sharedMemory: "raft.db-shm",
  journal: "raft.db-journal",
} as const;

/** Default size at which the log continues in another file. Files are allocated in advance, so that syncs do not have to grow them. */
export const SEGMENT_BYTES = 4 * 1024 * 1024;

/** Length of records after which a frame ends. */
export const FRAME_BYTES = 8 * 1024 * 1024;

export type FileName = keyof typeof FILES;

const SEGMENT = /^raft-(\d{8,})\.wal$/;

/** A node's data folder. */
export class LogFolder extends DataFolder<FileName> {
  protected readonly files = FILES;

  /** Path of a file of the log. They are numbered in the order in which they are written. */
  ofSegment(number: number): string {
    return join(this.path, segmentName(number));
  }

  /** Returns the numbers of the log's files in order. */
  segments(): number[] {
    const numbers = readdirSync(this.path).flatMap((name) => SEGMENT.exec(name)?.[1] ?? []);
    return numbers.map(Number).sort((one, other) => one - other);
  }

  make(): void {
    mkdirSync(this.path, { recursive: true });
  }
}

export function segmentName(number: number): string {
  return `raft-${String(number).padStart(8, "0")}.wal`;
}

/** A file of the log. */
export interface Segment {
  readonly number: number;
  /** Highest index of an entry in it, or 0. */
  lastIndex: number;
  /** Number of bytes in use. */
  bytes: number;
}

/** Position at which writing continues: after the frames of the last file. */
export interface LogPosition {
  /** Files of the log in order, at least one. */
  readonly segments: Segment[];
  /** Number of the next frame. */
  readonly sequence: number;
  /** Whether the file after the last one exists, and has only old frames or none. */
  readonly hasSpare: boolean;
}
