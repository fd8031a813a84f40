import { closeSync } from "node:fs";
import { open, rename, rm } from "node:fs/promises";
import { openForDurableWrites, writeDurably } from "./durable-write.ts";
import type { LogFolder, LogPosition, Segment } from "./log-folder.ts";

/** Number of zeros written at once. */
const MAX_ZEROS = 256 * 1024;

/**
 * Appends frames to the files of the log, one after the other. Files whose entries are all compacted are used again, because syncing
 * data written over existing blocks takes two thirds of the time needed when the file grows.
 */
export class LogWriter {
  readonly #folder: LogFolder;
  readonly #segmentBytes: number;
  /** The last one is being written. */
  readonly #segments: Segment[];
  #file: number;
  /** Number of the next frame. */
  #sequence: number;
  #hasSpare: boolean;
  /** Settles when the files are in order. */
  #tidying: Promise<void> | null = null;
  readonly #onFailure: (error: Error) => void;

  /**
   * @param segmentBytes size at which the log continues in another file
   * @param onFailure called if the next file cannot be allocated
   */
  constructor(folder: LogFolder, { segments, sequence, hasSpare }: LogPosition, segmentBytes: number, onFailure: (error: Error) => void) {
    this.#folder = folder;
    this.#segmentBytes = segmentBytes;
    this.#segments = segments;
    this.#sequence = sequence;
    this.#hasSpare = hasSpare;
    this.#onFailure = onFailure;
    this.#file = openForDurableWrites(folder.ofSegment(this.#current.number));
  }

  get sequence(): number {
    return this.#sequence;
  }

  /** Continues in the next file if the current one is full. Returns whether it does; the next frame must then begin a file. */
  continueInNextFile(): boolean {
    if (this.#current.bytes < this.#segmentBytes || !this.#hasSpare || this.#tidying !== null) return false;
    const number = this.#current.number + 1;
    const file = openForDurableWrites(this.#folder.ofSegment(number));
    closeSync(this.#file);
    this.#file = file;
    this.#segments.push({ number, lastIndex: 0, bytes: 0 });
    this.#hasSpare = false;
    return true;
  }

  /**
   * Appends a frame with the number `sequence`. Write the next one only after `done`.
   *
   * @param lastIndex index of its last entry
   * @param done called when the frame is durable
   */
  write(frame: Buffer, lastIndex: number, done: (error: Error | null) => void): void {
    const segment = this.#current;
    writeDurably(this.#file, frame, segment.bytes, (error) => {
      if (error === null) {
        segment.bytes += frame.length;
        segment.lastIndex = Math.max(segment.lastIndex, lastIndex);
        this.#sequence += 1;
      }
      done(error);
    });
  }

  /** Allocates the next file in time, and deletes those with compacted entries only. @param base the last compacted entry */
  tidy(base: number): void {
    if (this.#tidying !== null) return;
    const needsSpare = !this.#hasSpare && this.#current.bytes >= this.#segmentBytes / 2;
    if (!needsSpare && !this.#isFree(base)) return;
    this.#tidying = this.#tidy(base, needsSpare).then(
      () => {
        this.#tidying = null;
      },
      // Nothing is written any more.
      (error: Error) => this.#onFailure(error),
    );
  }

  async close(): Promise<void> {
    await this.#tidying;
    closeSync(this.#file);
  }

  get #current(): Segment {
    return this.#segments.at(-1) as Segment;
  }

  /** Whether the first file is not needed any more. It is until the next one is valid, which its first write makes it. */
  #isFree(base: number): boolean {
    const [first, next] = this.#segments;
    return first !== undefined && first.lastIndex <= base && next !== undefined && next.bytes > 0;
  }

  async #tidy(base: number, needsSpare: boolean): Promise<void> {
    const spare = this.#folder.ofSegment(this.#current.number + 1);
    while (this.#isFree(base)) {
      const { number, bytes } = this.#segments.shift() as Segment;
      const path = this.#folder.ofSegment(number);
      if (this.#hasSpare || bytes > 2 * this.#segmentBytes) {
        await rm(path);
      } else {
        await rename(path, spare);
        this.#hasSpare = true;
      }
      // After a power cut, a file must not be missing between two others.
      await this.#syncFolder();
    }
    if (!needsSpare || this.#hasSpare) return;
    await allocate(spare, this.#segmentBytes);
    await this.#syncFolder();
    this.#hasSpare = true;
  }

  async #syncFolder(): Promise<void> {
    const folder = await open(this.#folder.path, "r");
    try {
      await folder.sync();
    } finally {
      await folder.close();
    }
  }
}

/** Creates a file of zeros. */
async function allocate(path: string, bytes: number): Promise<void> {
  const file = await open(path, "w");
  try {
    const zeros = Buffer.alloc(Math.min(bytes, MAX_ZEROS));
    for (let size = 0; size < bytes; size += zeros.length) await file.write(zeros);
    await file.sync();
  } finally {
    await file.close();
  }
}
