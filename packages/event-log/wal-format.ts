import { crc32 } from "node:zlib";
import { headerLength, writeHeader } from "./text-frame.ts";

/*
 * A write-ahead log is a sequence of batches. A batch contains what one event-loop tick committed, of all logs:
 *
 *   u32 length of the body, u32 CRC-32 of the body, body
 *
 * The body is a sequence of sections, each of one log:
 *
 *   u8 kind, 36 bytes log id, u8 length of the tenant id, tenant id, u48 first seq, u32 length of the payload, payload
 *
 * The payload of an event section consists of WebSocket text frames, the same bytes that clients receive.
 * Numbers are little-endian.
 */

export const SECTION = {
  /** Events of a session, with consecutive sequence numbers. */
  events: 1,
  /** An accepted turn, as JSON. */
  turn: 2,
  /** The session was deleted. Earlier sections of it are void. */
  deleted: 3,
  /** The answer to the request that has caused events or a turn of the same batch, as JSON. */
  answer: 4,
  /** Events of a room, with consecutive sequence numbers. */
  roomEvents: 5,
} as const;

export type SectionKind = (typeof SECTION)[keyof typeof SECTION];
/** Kind of the sections with the events of a log. */
export type EventSection = typeof SECTION.events | typeof SECTION.roomEvents;

/** A section read from the write-ahead log. */
export interface Section {
  kind: SectionKind;
  tenantId: string;
  logId: string;
  /** Sequence number of the first event; 0 for other kinds. */
  firstSeq: number;
  payload: Buffer;
}

/** A section to be written. `texts` contains the JSON of each event, or a single text for other kinds. */
export interface SectionDraft {
  kind: SectionKind;
  tenantId: string;
  logId: string;
  firstSeq: number;
  texts: string[];
}

/** An encoded batch, with the payload of each section as a view of its bytes. */
export interface EncodedBatch {
  bytes: Buffer;
  payloads: Buffer[];
}

export const BATCH_HEADER = 8;
const LOG_ID = 36;
const SECTION_HEADER = 1 + LOG_ID + 1 + 6 + 4;

/** Whether the payload of a section consists of text frames, one for each event. */
function hasEvents(kind: SectionKind): boolean {
  return kind === SECTION.events || kind === SECTION.roomEvents;
}

/** Encodes a batch. */
export function encodeBatch(drafts: readonly SectionDraft[]): EncodedBatch {
  const lengths: number[] = [];
  let total = BATCH_HEADER;
  for (const draft of drafts) {
    const isFramed = hasEvents(draft.kind);
    total += SECTION_HEADER + draft.tenantId.length;
    for (const text of draft.texts) {
      const bytes = Buffer.byteLength(text);
      lengths.push(bytes);
      total += bytes + (isFramed ? headerLength(bytes) : 0);
    }
  }
  const bytes = Buffer.allocUnsafeSlow(total);
  const payloads: Buffer[] = [];
  let offset = BATCH_HEADER;
  let next = 0;
  for (const draft of drafts) {
    const start = writeSectionHeader(bytes, offset, draft);
    offset = start;
    const isFramed = hasEvents(draft.kind);
    for (const text of draft.texts) {
      const length = lengths[next++] ?? 0;
      if (isFramed) offset = writeHeader(bytes, offset, length);
      offset += bytes.write(text, offset, length, "utf8");
    }
    bytes.writeUInt32LE(offset - start, start - 4);
    payloads.push(bytes.subarray(start, offset));
  }
  writeBatchHeader(bytes);
  return { bytes, payloads };
}

/** Encodes sections that were read from the write-ahead log as a batch. */
export function encodeSections(sections: readonly Section[]): Buffer {
  const total = sections.reduce((sum, { tenantId, payload }) => sum + SECTION_HEADER + tenantId.length + payload.length, BATCH_HEADER);
  const bytes = Buffer.allocUnsafeSlow(total);
  let offset = BATCH_HEADER;
  for (const section of sections) {
    const start = writeSectionHeader(bytes, offset, section);
    bytes.writeUInt32LE(section.payload.length, start - 4);
    offset = start + section.payload.copy(bytes, start);
  }
  writeBatchHeader(bytes);
  return bytes;
}

/** Writes the header of a section without the length of the payload, its last four bytes. Returns the offset of the payload. */
function writeSectionHeader(bytes: Buffer, offset: number, section: Omit<Section, "payload">): number {
  const tenantAt = offset + 2 + LOG_ID;
  const seqAt = tenantAt + section.tenantId.length;
  bytes[offset] = section.kind;
  bytes.write(section.logId, offset + 1, "latin1");
  bytes[tenantAt - 1] = section.tenantId.length;
  bytes.write(section.tenantId, tenantAt, "latin1");
  bytes.writeUIntLE(section.firstSeq, seqAt, 6);
  return seqAt + 10;
}

function writeBatchHeader(bytes: Buffer): void {
  bytes.writeUInt32LE(bytes.length - BATCH_HEADER, 0);
  bytes.writeUInt32LE(crc32(bytes.subarray(BATCH_HEADER)), 4);
}

/** Result of decoding a part of a write-ahead log. */
export interface DecodedBatches {
  sections: Section[];
  /** Number of bytes decoded. The next batch starts there. */
  bytes: number;
  /** Whether the next batch is complete but has a wrong checksum. */
  damaged: boolean;
}

/**
 * Decodes all complete batches. An incomplete one at the end has not been written completely yet, or never will be because the writer
 * was killed. In both cases no client was notified of it.
 */
export function decodeBatches(bytes: Buffer): DecodedBatches {
  const sections: Section[] = [];
  let offset = 0;
  while (offset + BATCH_HEADER <= bytes.length) {
    const length = bytes.readUInt32LE(offset);
    const end = offset + BATCH_HEADER + length;
    if (end > bytes.length) break;
    const body = bytes.subarray(offset + BATCH_HEADER, end);
    // Zeros, which a power cut leaves in place of a write, have a valid checksum.
    const isHole = length === 0 && end < bytes.length;
    if (isHole || crc32(body) !== bytes.readUInt32LE(offset + 4)) return { sections, bytes: offset, damaged: true };
    decodeSections(body, sections);
    offset = end;
  }
  return { sections, bytes: offset, damaged: false };
}

function decodeSections(body: Buffer, sections: Section[]): void {
  for (let offset = 0; offset < body.length;) {
    const tenantLength = body[offset + 1 + LOG_ID] ?? 0;
    const tenantAt = offset + 2 + LOG_ID;
    const seqAt = tenantAt + tenantLength;
    const payloadAt = seqAt + 10;
    const end = payloadAt + body.readUInt32LE(seqAt + 6);
    sections.push({
      kind: body[offset] as SectionKind,
      logId: body.toString("latin1", offset + 1, offset + 1 + LOG_ID),
      tenantId: body.toString("latin1", tenantAt, seqAt),
      firstSeq: body.readUIntLE(seqAt, 6),
      payload: body.subarray(payloadAt, end),
    });
    offset = end;
  }
}
