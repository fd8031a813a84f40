import type { RecordCursor } from "../packed-records.ts";
import { CHECKSUM, cursorChecksum, type Row, recordChecksum } from "./record-row.ts";
import { damaged } from "./state-error.ts";
import type { StateHead } from "./state-head.ts";

/** Modulus of the checksum sum. Smaller numbers are exact in JavaScript and SQLite. */
const SUMS = 2 ** 48;

/**
 * Adds a checksum to the sum of all checksums. The sum does not depend on their order, so records can be added and removed
 * without reading the others.
 */
export function addChecksum(sum: number, checksum: number): number {
  return (sum + checksum) % SUMS;
}

export function subtractChecksum(sum: number, checksum: number): number {
  return (sum + SUMS - checksum) % SUMS;
}

/** Verifies the records of a state file one by one, and finally their count and sum. */
export class Verifier {
  readonly #file: string;
  #count = 0;
  #sum = 0;

  constructor(file: string) {
    this.#file = file;
  }

  /** Number of verified records. */
  get count(): number {
    return this.#count;
  }

  /** Verifies a row. @throws {StateError} if its checksum does not match */
  verify(row: Row): void {
    this.#add(row[0], row[1], row[CHECKSUM], recordChecksum(row, 0));
  }

  /** Verifies the current record of a cursor. @throws {StateError} if its checksum does not match */
  verifyCursor(record: RecordCursor): void {
    this.#add(record.revision, record.position, record.checksum, cursorChecksum(record));
  }

  /** @throws {StateError} if the records are not the ones that were written */
  finish({ count, sum }: Pick<StateHead, "count" | "sum">): void {
    if (this.#count !== count) throw damaged(this.#file, `it has ${this.#count} records instead of ${count}`);
    if (this.#sum !== sum) throw damaged(this.#file, "the sum of the record checksums does not match");
  }

  #add(revision: number, position: number, stored: number, actual: number): void {
    if (actual !== stored) throw damaged(this.#file, `the record at revision ${revision}, position ${position} fails its checksum`);
    this.#count += 1;
    this.#sum = addChecksum(this.#sum, stored);
  }
}
