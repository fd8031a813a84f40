import { crc32 } from "node:zlib";

/*
 * A frame is one write to the log: a header, and records that take effect together. The header has a magic number, the checksum of
 * everything after it, the length of the records, and the number of the frame, in 4, 4, 4 and 6 bytes. A record has its kind, an
 * index, a term, and the length and bytes of a text, in 1, 6, 6, 4 and any number of bytes. Numbers are big-endian.
 */
const HEADER_BYTES = 18;
const RECORD_BYTES = 17;

/** "\0CRL". Its zero cannot occur in a text, which is JSON, so that frames can be found by searching. */
const MAGIC = 0x00_43_52_4c;
const MAGIC_BYTES = Buffer.from([0, 0x43, 0x52, 0x4c]);

/** Size of the buffer that is kept between frames. */
const KEPT_BYTES = 256 * 1024;

/** Stored values of the kinds of records. */
export const RECORD = {
  noop: 0,
  command: 1,
  membership: 2,
  /** The text is the vote, or empty. */
  hardState: 3,
  /** Deletes the entries from the index on. */
  truncation: 4,
  /** Deletes the entries up to the index. */
  compaction: 5,
  /** Deletes all entries. The log continues after the index. */
  snapshot: 6,
  /** First record of a file. The index is that of the last entry before it, the text identifies the node. */
  segmentStart: 7,
} as const;

/** Builds frames, one at a time. */
export class FrameBuilder {
  #buffer = Buffer.allocUnsafeSlow(KEPT_BYTES);
  #end = HEADER_BYTES;

  /** Length of the frame so far. */
  get length(): number {
    return this.#end;
  }

  add(kind: number, index: number, term: number, text = ""): void {
    // A character takes three bytes at most.
    if (this.#buffer.length - this.#end < RECORD_BYTES + 3 * text.length) this.#grow(RECORD_BYTES + Buffer.byteLength(text));
    const [buffer, at] = [this.#buffer, this.#end];
    buffer[at] = kind;
    buffer.writeUIntBE(index, at + 1, 6);
    buffer.writeUIntBE(term, at + 7, 6);
    const length = text === "" ? 0 : buffer.write(text, at + RECORD_BYTES);
    buffer.writeUInt32BE(length, at + 13);
    this.#end = at + RECORD_BYTES + length;
  }

  /** Completes the frame. Its bytes are valid until `clear`. */
  finish(sequence: number): Buffer {
    const frame = this.#buffer.subarray(0, this.#end);
    frame.writeUInt32BE(MAGIC, 0);
    frame.writeUInt32BE(this.#end - HEADER_BYTES, 8);
    frame.writeUIntBE(sequence, 12, 6);
    frame.writeUInt32BE(crc32(frame.subarray(8)), 4);
    return frame;
  }

  clear(): void {
    this.#end = HEADER_BYTES;
    if (this.#buffer.length > KEPT_BYTES) this.#buffer = Buffer.allocUnsafeSlow(KEPT_BYTES);
  }

  #grow(by: number): void {
    if (this.#buffer.length - this.#end >= by) return;
    const larger = Buffer.allocUnsafeSlow(Math.max(this.#end + by, 2 * this.#buffer.length));
    this.#buffer.copy(larger, 0, 0, this.#end);
    this.#buffer = larger;
  }
}

/** Returns the number of the frame at an offset, or null if there is none. Its content may be damaged. */
function sequenceAt(bytes: Buffer, at: number): number | null {
  return at + HEADER_BYTES <= bytes.length && bytes.readUInt32BE(at) === MAGIC ? bytes.readUIntBE(at + 12, 6) : null;
}

/** Returns the offset after the frame at `at`, or null if there is no valid frame with this number. */
export function endOfFrame(bytes: Buffer, at: number, sequence: number): number | null {
  if (sequenceAt(bytes, at) !== sequence) return null;
  const end = at + HEADER_BYTES + bytes.readUInt32BE(at + 8);
  return end <= bytes.length && crc32(bytes.subarray(at + 8, end)) === bytes.readUInt32BE(at + 4) ? end : null;
}

/** Returns the number of the first frame of a file, or null if there is none. */
export function firstSequence(bytes: Buffer): number | null {
  return sequenceAt(bytes, 0);
}

/** Whether there is the start of a frame with this number, which may be incomplete. */
export function beginsFrame(bytes: Buffer, at: number, sequence: number): boolean {
  return sequenceAt(bytes, at) === sequence;
}

/** Returns the number of the first valid frame from `at` on whose number is higher than `sequence`, or null. */
export function findLaterFrame(bytes: Buffer, at: number, sequence: number): number | null {
  for (let found = bytes.indexOf(MAGIC_BYTES, at); found !== -1; found = bytes.indexOf(MAGIC_BYTES, found + 1)) {
    const other = sequenceAt(bytes, found);
    if (other !== null && other > sequence && endOfFrame(bytes, found, other) !== null) return other;
  }
  return null;
}

/** Calls back with each record of a valid frame. */
export function readRecords(
  bytes: Buffer,
  at: number,
  end: number,
  onRecord: (kind: number, index: number, term: number, text: string) => void,
): void {
  for (let record = at + HEADER_BYTES; record < end;) {
    const text = record + RECORD_BYTES;
    const next = text + bytes.readUInt32BE(record + 13);
    onRecord(bytes[record] as number, bytes.readUIntBE(record + 1, 6), bytes.readUIntBE(record + 7, 6), bytes.toString("utf8", text, next));
    record = next;
  }
}
