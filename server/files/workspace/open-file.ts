import type { Stats } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import type { FileMode } from "../../../generated/gateway/types.ts";
import { modeOf } from "./file-mode.ts";

/** Size of the pieces in which a file is streamed. */
const PIECE_BYTES = 256 * 1024;
const BLOCK_BYTES = 512;
/** Maximum size of the holes of a file that is read to its end. Creating a terabyte of them takes no time and no space. */
const MAX_HOLE_BYTES = 1024 ** 3;
/** Time by which the times of files can lag behind the clock, in ms. */
export const CLOCK_LAG_MS = 20;
/** Replaces `CLOCK_LAG_MS` on file systems that store whole seconds. */
const COARSE_CLOCK_LAG_MS = 2000 + CLOCK_LAG_MS;

/** Returns a text that changes when a file is written or replaced. Programs can set `mtimeMs`, but not `ctimeMs`. */
export function stampOf({ ino, size, mtimeMs, ctimeMs }: Stats): string {
  return `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
}

/** Whether a further change of an entry would give it another time. */
export function isSettled({ ctimeMs }: Stats): boolean {
  return Date.now() - ctimeMs > (ctimeMs % 1000 === 0 ? COARSE_CLOCK_LAG_MS : CLOCK_LAG_MS);
}

/** A regular file that another process may change while it is read. Reading ends at the size that it had when it was opened. */
export class OpenFile {
  /** Size in bytes. */
  readonly size: number;
  readonly mode: FileMode;
  /** Whether the file is so much larger than its space on the disk that it should not be read to its end. */
  readonly isTooSparse: boolean;
  /** See `stampOf`. */
  readonly stamp: string;
  readonly #handle: FileHandle;

  constructor(handle: FileHandle, facts: Stats) {
    const { size, blocks } = facts;
    this.mode = modeOf(facts);
    this.stamp = stampOf(facts);
    this.#handle = handle;
    this.size = size;
    this.isTooSparse = size - blocks * BLOCK_BYTES > MAX_HOLE_BYTES;
  }

  /** Reads at most the first `maxBytes`, and closes the file. */
  async read(maxBytes: number): Promise<Buffer> {
    try {
      return await this.#readAt(0, Math.min(maxBytes, this.size));
    } finally {
      await this.close();
    }
  }

  /** Reads the content in pieces, and closes the file. */
  async *pieces(): AsyncGenerator<Buffer> {
    try {
      for (let at = 0; at < this.size; at += PIECE_BYTES) {
        const length = Math.min(PIECE_BYTES, this.size - at);
        const piece = await this.#readAt(at, length);
        yield piece;
        if (piece.length < length) return;
      }
    } finally {
      await this.close();
    }
  }

  /** Can be repeated. */
  close(): Promise<void> {
    return this.#handle.close();
  }

  async #readAt(position: number, length: number): Promise<Buffer> {
    const buffer = Buffer.allocUnsafe(length);
    let filled = 0;
    while (filled < length) {
      const { bytesRead } = await this.#handle.read(buffer, filled, length - filled, position + filled);
      if (bytesRead === 0) break;
      filled += bytesRead;
    }
    return buffer.subarray(0, filled);
  }
}
