import { closeSync, readFileSync } from "node:fs";
import type { LogContents } from "./contract.ts";
import { openForDurableWrites, writeDurablyNow } from "./durable-write.ts";
import { beginsFrame, endOfFrame, findLaterFrame, firstSequence, RECORD, readRecords } from "./frame.ts";
import { damaged, missing } from "./log-error.ts";
import type { LogPosition, Segment } from "./log-folder.ts";
import { FILES, type LogFolder, segmentName } from "./log-folder.ts";
import { LogReplay } from "./log-replay.ts";

/** A log that was read and verified completely. */
export interface StoredLog {
  readonly contents: LogContents;
  readonly position: LogPosition;
  /** Findings that need no action. */
  readonly notices: readonly string[];
}

/** The last frame of a log. */
interface LastFrame {
  readonly segment: number;
  readonly offset: number;
  readonly bytes: Buffer;
}

/**
 * Reads a log and changes nothing. Each frame was synced before the next one was written, so that only the last one can be
 * incomplete. It is ignored, and later overwritten. An invalid frame before a valid one means that the log is damaged.
 *
 * @param reported number of a frame that is known to be durable
 * @throws {LogError} if the log is damaged
 */
export function readLog(folder: LogFolder, reported: number): StoredLog & { readonly lastFrame: LastFrame } {
  const replay = new LogReplay();
  const segments: Segment[] = [];
  const notices: string[] = [];
  let sequence: number | null = null;
  let lastFrame: LastFrame | null = null;
  const spares: number[] = [];
  for (const number of folder.segments()) {
    const file = segmentName(number);
    const bytes = readFileSync(folder.ofSegment(number));
    sequence ??= firstSequence(bytes);
    if (sequence === null) throw damaged(`${file} is damaged: its first write is invalid`);
    const segment: Segment = { number, lastIndex: 0, bytes: 0 };
    for (let end = endOfFrame(bytes, 0, sequence); end !== null; end = endOfFrame(bytes, segment.bytes, sequence)) {
      readRecords(bytes, segment.bytes, end, (kind, index, term, text) => {
        replay.apply(file, kind, index, term, text);
        if (kind <= RECORD.membership) segment.lastIndex = Math.max(segment.lastIndex, index);
      });
      lastFrame = { segment: number, offset: segment.bytes, bytes: bytes.subarray(segment.bytes, end) };
      segment.bytes = end;
      sequence += 1;
    }
    const later = findLaterFrame(bytes, segment.bytes, sequence);
    if (later !== null) throw damaged(`${file} is damaged: write ${sequence} is invalid, but write ${later} exists`);
    if (beginsFrame(bytes, segment.bytes, sequence)) {
      notices.push(`${file} ends with an incomplete write. It was removed; it had not been reported as persisted.`);
    }
    if (segment.bytes === 0 && segments.length === 0) throw damaged(`${file} is damaged: its first write is invalid`);
    if (segment.bytes > 0) segments.push(segment);
    else spares.push(number);
  }
  const last = segments.at(-1);
  if (last === undefined || sequence === null || lastFrame === null)
    throw missing(`The files of the log are missing, but ${FILES.mark} exists`);
  const file = segmentName(last.number);
  if (sequence <= reported) {
    throw damaged(`${file} is damaged: it ends with write ${sequence - 1}, but write ${reported} was reported as persisted`);
  }
  const position = { segments, sequence, hasSpare: spares.includes(last.number + 1) };
  return { contents: replay.finish(file), position, notices, lastFrame };
}

/**
 * Makes a log durable that was read, because from now on the node treats it as that. The previous process may have been killed before
 * a sync. If a sync failed, the system has the data in its cache and takes it for stored, so that only writing it again helps.
 */
export function makeDurable(folder: LogFolder, { segment, offset, bytes }: LastFrame): void {
  const file = openForDurableWrites(folder.ofSegment(segment));
  try {
    writeDurablyNow(file, bytes, offset);
  } finally {
    closeSync(file);
  }
  folder.sync();
}
