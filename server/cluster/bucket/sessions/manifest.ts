/* Paths are relative to the folder of a session. They and the targets of links have one character for each byte. */

/** Consecutive chunks, which are numbered through all segments. */
export type Run = [first: number, count: number];

/** A folder, unless it has one of `target`, `runs` and `object`. */
export interface Entry {
  readonly permissions: number;
  /** Time of a file's last change, in Unix milliseconds. */
  readonly time?: number;
  readonly target?: string;
  readonly runs?: readonly Run[];
  /** ID of the content in the checkpoints or the mirror. */
  readonly object?: string;
}

/** A compressed part of a segment, with the SHA-256 of its stored bytes. */
export interface Frame {
  readonly at: number;
  readonly bytes: number;
  readonly hash: string;
}

/** An object of the bucket: frames with chunks, then frames with the lines of its index. */
export interface Segment {
  readonly hash: string;
  readonly bytes: number;
  readonly index: readonly Frame[];
}

/** A line of an index. A frame has the chunks since the one before it. A null entry is removed. */
export type IndexLine = ["chunk", key: string, bytes: number] | ["frame", Frame] | ["entry", path: string, Entry | null];

/** Number of segments at which the newer ones are combined. */
export const MAX_SEGMENTS = 100;
/** Size of unused chunks that is never worth a new upload, in bytes. */
const TOLERATED_BYTES = 16 * 1024 * 1024;

/** The content of a folder according to a chain of segments. */
export class Manifest {
  readonly segments: Segment[] = [];
  readonly entries = new Map<string, Entry>();
  /** Numbers of the chunks, by the start of their hash. */
  readonly numbers = new Map<string, number>();
  /** Position of each chunk among the bytes of all, followed by their end. */
  readonly #starts = [0];
  /** Each has the chunks from `first` to before `end`. */
  readonly frames: (Frame & { readonly segment: number; readonly first: number; readonly end: number })[] = [];

  /** Applies a line of the segment that follows `segments`. */
  apply(line: IndexLine): void {
    const count = this.numbers.size;
    if (line[0] === "chunk") {
      this.numbers.set(line[1], count);
      this.#starts.push(this.bytesBetween(0, count) + line[2]);
    } else if (line[0] === "frame") {
      this.frames.push({ ...line[1], segment: this.segments.length, first: this.frames.at(-1)?.end ?? 0, end: count });
    } else if (line[2] === null) this.entries.delete(line[1]);
    else this.entries.set(line[1], line[2]);
  }

  bytesBetween(first: number, end: number): number {
    return (this.#starts[end] ?? 0) - (this.#starts[first] ?? 0);
  }

  /** Returns the number of segments on which the next one builds. It replaces the others. */
  segmentsToKeep(): number {
    let used = 0;
    for (const { runs = [] } of this.entries.values()) for (const [first, count] of runs) used += this.bytesBetween(first, first + count);
    if (this.bytesBetween(0, this.numbers.size) > 2 * used + TOLERATED_BYTES) return 0;
    if (this.segments.length < MAX_SEGMENTS) return this.segments.length;
    const bytesAfter = (index: number) => totalBytes(this.segments.slice(index + 1));
    return this.segments.slice(0, MAX_SEGMENTS / 2).findLastIndex(({ bytes }, index) => bytes > bytesAfter(index)) + 1;
  }
}

export function totalBytes(segments: readonly Segment[]): number {
  return segments.reduce((sum, { bytes }) => sum + bytes, 0);
}
