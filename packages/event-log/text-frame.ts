import { wellFormedJson } from "./well-formed-json.ts";

/**
 * Text frames of RFC 6455 as sent by a server: final, unmasked, uncompressed. An event is encoded once, when it is appended to its log.
 * The same bytes are written to the write-ahead log and to every socket.
 */

const FIN_TEXT = 0x81;
const LENGTH_16 = 126;
const LENGTH_64 = 127;
const MAX_LENGTH_7 = 125;
const MAX_LENGTH_16 = 0xffff;

/** Returns the size of the header for a payload of the given size. */
export function headerLength(payloadBytes: number): number {
  if (payloadBytes <= MAX_LENGTH_7) return 2;
  return payloadBytes <= MAX_LENGTH_16 ? 4 : 10;
}

/** Writes a header, and returns the offset after it. */
export function writeHeader(target: Buffer, offset: number, payloadBytes: number): number {
  target[offset] = FIN_TEXT;
  if (payloadBytes <= MAX_LENGTH_7) {
    target[offset + 1] = payloadBytes;
    return offset + 2;
  }
  if (payloadBytes <= MAX_LENGTH_16) {
    target[offset + 1] = LENGTH_16;
    target.writeUInt16BE(payloadBytes, offset + 2);
    return offset + 4;
  }
  target[offset + 1] = LENGTH_64;
  target.writeUInt32BE(Math.floor(payloadBytes / 2 ** 32), offset + 2);
  target.writeUInt32BE(payloadBytes >>> 0, offset + 6);
  return offset + 10;
}

/** Encodes a message as a frame. Replaces invalid Unicode; see `wellFormedJson`. */
export function textFrame(json: string): Buffer {
  const text = wellFormedJson(json);
  const bytes = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(headerLength(bytes) + bytes);
  frame.write(text, writeHeader(frame, 0, bytes));
  return frame;
}

/** Encodes messages as a sequence of frames. Each must be valid Unicode. */
export function textFrames(texts: readonly string[]): Buffer {
  const lengths = texts.map((text) => Buffer.byteLength(text));
  const frames = Buffer.allocUnsafeSlow(lengths.reduce((sum, bytes) => sum + headerLength(bytes) + bytes, 0));
  let offset = 0;
  for (const [index, text] of texts.entries()) {
    const bytes = lengths[index] ?? 0;
    offset = writeHeader(frames, offset, bytes);
    offset += frames.write(text, offset, bytes, "utf8");
  }
  return frames;
}

/** Position of a payload in a sequence of frames. */
export interface FrameSpan {
  start: number;
  end: number;
}

/**
 * Returns the payload of the frame at an offset.
 *
 * @throws RangeError if the frame is incomplete
 */
export function frameAt(frames: Buffer, offset: number): FrameSpan {
  const short = frames[offset + 1];
  if (short === undefined) throw new RangeError("The last frame is incomplete.");
  let start = offset + 2;
  let bytes = short;
  if (short === LENGTH_16) {
    bytes = frames.readUInt16BE(start);
    start += 2;
  } else if (short === LENGTH_64) {
    bytes = frames.readUInt32BE(start) * 2 ** 32 + frames.readUInt32BE(start + 4);
    start += 8;
  }
  if (start + bytes > frames.length) throw new RangeError("The last frame is incomplete.");
  return { start, end: start + bytes };
}

/** Yields the payloads of a sequence of frames. */
export function* payloads(frames: Buffer): Generator<string> {
  for (let offset = 0; offset < frames.length;) {
    const { start, end } = frameAt(frames, offset);
    yield frames.toString("utf8", start, end);
    offset = end;
  }
}

/** Returns a sequence of frames without the first `count`. */
export function skipFrames(frames: Buffer, count: number): Buffer {
  let offset = 0;
  for (let skipped = 0; skipped < count && offset < frames.length; skipped++) offset = frameAt(frames, offset).end;
  return frames.subarray(offset);
}
