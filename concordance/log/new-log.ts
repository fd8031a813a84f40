import { closeSync, fsyncSync, openSync, rmSync, writeFileSync } from "node:fs";
import type { Entry } from "../raft/entry.ts";
import type { LogContents } from "./contract.ts";
import { FrameBuilder } from "./frame.ts";
import type { LogFolder } from "./log-folder.ts";
import { LogRecords } from "./log-records.ts";
import type { LogPosition, Segment } from "./segment.ts";

/**
 * Writes a complete log to a folder, instead of an incomplete one. It is durable, but only valid once the mark says so.
 *
 * @param segmentBytes size at which the log continues in another file
 */
export function writeNewLog(folder: LogFolder, contents: LogContents, segmentBytes: number): LogPosition {
  for (const number of folder.segments()) rmSync(folder.ofSegment(number));
  const { identity, hardState, base, entries } = contents;
  const records = new LogRecords({ identity, hardState, base, entries: [] });
  const frame = new FrameBuilder();
  const segments: Segment[] = [];
  for (let written = 0; written < entries.length || segments.length === 0; ) {
    const number = segments.length + 1;
    records.begin(frame);
    while (written < entries.length && frame.length < segmentBytes) {
      records.append(frame, entries[written] as Entry);
      written += 1;
    }
    // Each file has a single frame, so that the numbers are equal.
    const bytes = frame.finish(number);
    const isLast = written === entries.length;
    writeSynced(folder.ofSegment(number), bytes, isLast ? segmentBytes : 0);
    segments.push({ number, lastIndex: records.lastIndex, bytes: bytes.length });
    frame.clear();
  }
  folder.sync();
  return { segments, sequence: segments.length + 1, hasSpare: false };
}

/**
 * Continues a log in a new file that has no entries, and removes the other files, which hold compacted entries, too. The log is valid at
 * every moment.
 *
 * @param contents the new content, whose base is the last entry of the log
 */
export function restartLog(folder: LogFolder, contents: Omit<LogContents, "entries">, position: LogPosition, segmentBytes: number): void {
  const frame = new FrameBuilder();
  new LogRecords({ ...contents, entries: [] }).begin(frame);
  const next = (position.segments.at(-1)?.number ?? 0) + 1;
  writeSynced(folder.ofSegment(next), frame.finish(position.sequence), segmentBytes);
  folder.sync();
  for (const number of folder.segments().filter((other) => other !== next)) {
    rmSync(folder.ofSegment(number));
    // After a power cut, a file must not be missing between two others.
    folder.sync();
  }
}

/** @param size size to which the file is filled with zeros, if it is smaller */
function writeSynced(path: string, bytes: Buffer, size: number): void {
  const file = openSync(path, "w");
  try {
    writeFileSync(file, bytes);
    if (bytes.length < size) writeFileSync(file, Buffer.alloc(size - bytes.length));
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
