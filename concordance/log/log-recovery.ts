import { closeSync, fsyncSync, openSync, rmSync, writeFileSync } from "node:fs";
import type { Entry } from "../raft/entry.ts";
import type { InitialLog, LogContents } from "./contract.ts";
import { FrameBuilder } from "./frame.ts";
import { missing } from "./log-error.ts";
import type { LogPosition, Segment } from "./log-folder.ts";
import { FILES, type LogFolder } from "./log-folder.ts";
import { makeDurable, readLog, type StoredLog } from "./log-reader.ts";
import { LogRecords } from "./log-records.ts";
import { readMark, writeMark } from "./mark-file.ts";

const EMPTY_BASE = { index: 0, term: 0 };

/**
 * Reads the log of a folder. Converts a log of version 1; if that is interrupted, the next start begins again.
 *
 * @param segmentBytes size of the files
 * @returns null if there is no log yet
 * @throws {LogError} if the log is damaged; nothing is changed then
 */
export async function recoverLog(folder: LogFolder, segmentBytes: number): Promise<StoredLog | null> {
  const mark = folder.has("mark") ? readMark(folder.of("mark")) : null;
  if (mark === null) {
    checkNewFolder(folder);
    // If a later start finds a state without a mark, it knows that the log was lost.
    writeMark(folder.of("mark"), "creating", 0);
    folder.sync();
    return null;
  }
  if (mark.phase === "version-1") return convert(folder, segmentBytes);
  if (mark.phase === "creating") return null;
  const { lastFrame, ...stored } = readLog(folder, mark.sequence);
  makeDurable(folder, lastFrame);
  // Left by an interrupted conversion.
  removeVersion1(folder);
  return stored;
}

/** Creates a log in a folder without one. If it is interrupted, the next start finds no log again. */
export function createLog(
  folder: LogFolder,
  { cluster, node, base = EMPTY_BASE, hardState }: InitialLog,
  segmentBytes: number,
): Omit<StoredLog, "notices"> {
  const contents = { identity: { cluster, node }, base, hardState: hardState ?? { term: base.term, vote: null }, entries: [] };
  return { contents, position: replaceLog(folder, contents, segmentBytes) };
}

async function convert(folder: LogFolder, segmentBytes: number): Promise<StoredLog | null> {
  const { readVersion1 } = await import("./version-1/read.ts");
  const stored = readVersion1(folder);
  if (stored === null) return null;
  const { notices, ...contents } = stored;
  const position = replaceLog(folder, contents, segmentBytes);
  return { contents, position, notices };
}

/** Writes a complete log. It takes effect with the mark, which is overwritten at once. */
function replaceLog(folder: LogFolder, contents: LogContents, segmentBytes: number): LogPosition {
  const position = writeNewLog(folder, contents, segmentBytes);
  writeMark(folder.of("mark"), "complete", position.sequence - 1);
  removeVersion1(folder);
  return position;
}

function removeVersion1(folder: LogFolder): void {
  folder.remove("database", "wal", "sharedMemory", "journal");
}

function checkNewFolder(folder: LogFolder): void {
  const [segment] = folder.segments();
  if (segment !== undefined) throw missing(`${FILES.mark} is missing, but files of the log exist`);
  for (const file of ["database", "wal", "state"] as const) {
    if (folder.has(file)) throw missing(`The log is missing, but ${FILES[file]} exists`);
  }
}

/**
 * Writes a complete log to a folder, instead of an incomplete one. It is durable, but only valid once the mark says so.
 *
 * @param segmentBytes size at which the log continues in another file
 */
function writeNewLog(folder: LogFolder, contents: LogContents, segmentBytes: number): LogPosition {
  for (const number of folder.segments()) rmSync(folder.ofSegment(number));
  const { identity, hardState, base, entries } = contents;
  const records = new LogRecords({ identity, hardState, base, entries: [] });
  const frame = new FrameBuilder();
  const segments: Segment[] = [];
  for (let written = 0; written < entries.length || segments.length === 0;) {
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
