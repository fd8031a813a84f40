import type { Entry, HardState } from "../raft/entry.ts";
import type { Base, Identity, LogContents } from "./contract.ts";
import { RECORD } from "./frame.ts";
import { damaged, LogError } from "./log-error.ts";
import { decodeEntry } from "./payloads.ts";

/** Format version. Increase it when old and new versions cannot read each other's files. */
const FORMAT = 2;

/** Text of the first record of a file. */
export function identityText({ cluster, node }: Identity): string {
  return JSON.stringify({ format: FORMAT, cluster, node });
}

/** Computes the content of a log from its records. The oldest files may be missing if all of their entries were compacted. */
export class LogReplay {
  #identity: Identity | null = null;
  #identityText = "";
  #hardState: HardState = { term: 0, vote: null };
  #base: Base = { index: 0, term: 0 };
  /** Index of the first known entry, or of the next one. */
  #first = 0;
  #entries: Entry[] = [];

  get lastIndex(): number {
    return this.#first + this.#entries.length - 1;
  }

  /** @param file name of the file, for errors */
  apply(file: string, kind: number, index: number, term: number, text: string): void {
    switch (kind) {
      case RECORD.noop:
      case RECORD.command:
      case RECORD.membership:
        if (index !== this.lastIndex + 1) throw damaged(`${file}: entry ${index} follows entry ${this.lastIndex}`);
        this.#entries.push(decodeEntry(index, term, kind, text));
        break;
      case RECORD.hardState:
        this.#hardState = { term, vote: text === "" ? null : text };
        break;
      case RECORD.truncation:
        this.#first = Math.min(this.#first, index);
        this.#entries.length = index - this.#first;
        break;
      case RECORD.compaction:
        this.#base = { index, term };
        if (index < this.#first) break;
        this.#entries = this.#entries.slice(index + 1 - this.#first);
        this.#first = index + 1;
        break;
      case RECORD.snapshot:
        this.#base = { index, term };
        this.#entries = [];
        this.#first = index + 1;
        break;
      case RECORD.segmentStart:
        this.#begin(file, index, text);
        break;
      default:
        throw damaged(`${file} has a record of the unknown kind ${kind}`);
    }
  }

  /** @throws {LogError} if entries are missing */
  finish(file: string): LogContents {
    const { index, term } = this.#base;
    if (this.#identity === null) throw damaged(`${file} does not name its node`);
    if (this.#first !== index + 1) throw damaged(`${file}: entry ${index + 1} is missing; the next one is ${this.#first}`);
    let last = term;
    for (const entry of this.#entries) {
      if (entry.term < last)
        throw damaged(`${file}: entry ${entry.index} has term ${entry.term}, but the entry before it has term ${last}`);
      last = entry.term;
    }
    if (this.#hardState.term < last)
      throw damaged(`${file}: the node's term is ${this.#hardState.term}, but its last entry has term ${last}`);
    return { identity: this.#identity, hardState: this.#hardState, base: this.#base, entries: this.#entries };
  }

  #begin(file: string, index: number, text: string): void {
    if (this.#identity !== null) {
      if (text === this.#identityText && index === this.lastIndex) return;
      throw damaged(
        `${file} begins after entry ${index} of ${text}, but the file before it ends with entry ${this.lastIndex} of ${this.#identityText}`,
      );
    }
    const { format, cluster, node } = JSON.parse(text) as Identity & { format: number };
    if (format !== FORMAT) {
      throw new LogError(
        "format",
        `${file} has format ${format}, but this version reads format ${FORMAT}. Start the node with the version that wrote it.`,
      );
    }
    this.#identity = { cluster, node };
    this.#identityText = text;
    this.#first = index + 1;
  }
}
