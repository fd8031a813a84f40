import { closeSync, openSync, readdirSync, readFileSync, readSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { decodeBatches, type Section } from "../../../../packages/event-log/wal-format.ts";
import { segmentName, segmentNumber } from "../data-folder/layout.ts";
import type { DatabaseSyncer } from "../sqlite/database-syncer.ts";
import { mergeSections } from "./merge-sections.ts";
import type { WalPosition } from "./write-ahead-log.ts";

/** A section and the number of its segment. */
export interface WalSection {
  section: Section;
  segment: number;
}

/** Content of the write-ahead log at the start of the process. */
export interface RecoveredWal {
  sections: WalSection[];
  /** Number of bytes that could not be decoded: an unacknowledged commit, or corruption. */
  unreadableBytes: number;
}

const READ_BYTES = 4 * 1024 * 1024;

/** Reads the write-ahead log while it is being written. Removes a segment once it is complete and all of its sections were released. */
export class WalReader {
  readonly #folder: string;
  readonly #onRemoveError: (error: StorageError) => void;
  readonly #syncer: DatabaseSyncer | undefined;
  #position: WalPosition = { segment: 0, offset: 0 };
  readonly #references = new Map<number, number>();

  /** @param onRemoveError called when a segment cannot be removed */
  constructor(folder: string, onRemoveError: (error: StorageError) => void, syncer?: DatabaseSyncer) {
    this.#syncer = syncer;
    this.#folder = folder;
    this.#onRemoveError = onRemoveError;
  }

  /** Returns the numbers of the existing segments, in order. */
  segments(): number[] {
    return readdirSync(this.#folder)
      .flatMap((name) => segmentNumber(name) ?? [])
      .sort((left, right) => left - right);
  }

  /**
   * Reads what earlier processes have left in the write-ahead log. Corrupt batches, which a power failure can cause, are saved to a
   * `.damaged` file for inspection.
   */
  recover(): RecoveredWal {
    const segments = this.segments();
    const sections: WalSection[] = [];
    let unreadableBytes = 0;
    for (const segment of segments) {
      const path = join(this.#folder, segmentName(segment));
      const piece = readFileSync(path);
      const decoded = decodeBatches(piece);
      unreadableBytes += piece.length - decoded.bytes;
      if (decoded.damaged) writeFileSync(`${path}.damaged`, piece.subarray(decoded.bytes));
      for (const section of decoded.sections) sections.push(this.#reference(section, segment));
    }
    this.#position = { segment: (segments.at(-1) ?? 0) + 1, offset: 0 };
    for (const segment of segments) this.#removeIfDone(segment);
    return { sections, unreadableBytes };
  }

  /** Number of the first segment for the writer. */
  get nextSegment(): number {
    return this.#position.segment;
  }

  /**
   * Yields the sections committed up to a position. Each section is yielded once, even if reading a later one fails.
   *
   * @throws StorageError if the write-ahead log cannot be read
   */
  *read(to: WalPosition): Generator<WalSection> {
    while (this.#position.segment < to.segment) {
      yield* this.#readSegment(Number.POSITIVE_INFINITY);
      const finished = this.#position.segment;
      this.#position = { segment: finished + 1, offset: 0 };
      this.#removeIfDone(finished);
    }
    yield* this.#readSegment(to.offset);
  }

  /** Whether `read` has got as far as a position. It stops early at a segment that was truncated. */
  hasReached({ segment, offset }: WalPosition): boolean {
    return this.#position.segment > segment || (this.#position.segment === segment && this.#position.offset >= offset);
  }

  /** Call after the last write. Allows the removal of the last segment. */
  finish(): void {
    const finished = this.#position.segment;
    this.#position = { segment: finished + 1, offset: 0 };
    this.#removeIfDone(finished);
  }

  /** Releases sections that are no longer needed. */
  release(sections: readonly WalSection[]): void {
    for (const { segment } of sections) {
      this.#references.set(segment, (this.#references.get(segment) ?? 0) - 1);
      this.#removeIfDone(segment);
    }
  }

  *#readSegment(to: number): Generator<WalSection> {
    const { segment } = this.#position;
    let { offset } = this.#position;
    if (to <= offset) return;
    const file = openSync(join(this.#folder, segmentName(segment)), "r");
    try {
      for (let size = READ_BYTES; offset < to;) {
        const piece = Buffer.allocUnsafeSlow(Math.min(size, to - offset));
        const length = readSync(file, piece, 0, piece.length, offset);
        const decoded = decodeBatches(piece.subarray(0, length));
        for (const section of mergeSections(decoded.sections)) yield this.#reference(section, segment);
        offset += decoded.bytes;
        this.#position = { segment, offset };
        if (decoded.damaged) throw new StorageError("corrupt", `The write-ahead log is corrupt at byte ${offset} of segment ${segment}.`);
        if (decoded.bytes > 0) continue;
        if (length < piece.length) break;
        // The batch is larger than the buffer.
        size *= 2;
      }
    } finally {
      closeSync(file);
    }
  }

  #reference(section: Section, segment: number): WalSection {
    this.#references.set(segment, (this.#references.get(segment) ?? 0) + 1);
    return { section, segment };
  }

  #removeIfDone(segment: number): void {
    if (segment >= this.#position.segment || (this.#references.get(segment) ?? 0) > 0) return;
    this.#references.delete(segment);
    if (this.#syncer === undefined) this.#remove(segment);
    else this.#syncer.removeWhenSynced(() => this.#remove(segment));
  }

  #remove(segment: number): void {
    try {
      rmSync(join(this.#folder, segmentName(segment)), { force: true });
    } catch (error) {
      // The next process reads the segment again, which has no effect.
      this.#onRemoveError(toStorageError(error));
    }
  }
}
