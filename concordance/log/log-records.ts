import type { Entry, HardState } from "../raft/entry.ts";
import type { Persist } from "../raft/output.ts";
import type { Base, LogContents } from "./contract.ts";
import { type FrameBuilder, RECORD } from "./frame.ts";
import { identityText } from "./log-replay.ts";
import { encodePayload } from "./payloads.ts";

/** Converts writes of the core to records, and checks that they fit the log. */
export class LogRecords {
  base: Base;
  lastIndex: number;
  readonly #identity: string;
  #hardState: HardState;

  constructor({ identity, hardState, base, entries }: LogContents) {
    this.#identity = identityText(identity);
    this.#hardState = hardState;
    this.base = base;
    this.lastIndex = base.index + entries.length;
  }

  /** Adds the records with which a file begins. They repeat everything but the entries, so that earlier files can be deleted. */
  begin(frame: FrameBuilder): void {
    frame.add(RECORD.segmentStart, this.lastIndex, 0, this.#identity);
    frame.add(RECORD.compaction, this.base.index, this.base.term);
    this.#addHardState(frame);
  }

  /** @throws Error if the write does not fit the log */
  persist(frame: FrameBuilder, { hardState, snapshot, truncateFrom, entries }: Persist): void {
    if (hardState !== null) {
      this.#hardState = hardState;
      this.#addHardState(frame);
    }
    if (snapshot !== null) {
      const { index, term } = snapshot;
      frame.add(RECORD.snapshot, index, term);
      this.base = { index, term };
      this.lastIndex = index;
    }
    if (truncateFrom !== null && truncateFrom <= this.lastIndex) {
      if (truncateFrom <= this.base.index) throw new Error(`Entry ${truncateFrom} cannot be truncated: it is compacted.`);
      frame.add(RECORD.truncation, truncateFrom, 0);
      this.lastIndex = truncateFrom - 1;
    }
    for (const entry of entries) this.append(frame, entry);
  }

  append(frame: FrameBuilder, entry: Entry): void {
    const { index, term, kind } = entry;
    if (index !== this.lastIndex + 1) throw new Error(`Entry ${index} does not follow entry ${this.lastIndex}.`);
    frame.add(RECORD[kind], index, term, encodePayload(entry));
    this.lastIndex = index;
  }

  /** @throws Error if there is no such entry */
  compact(frame: FrameBuilder, base: Base): void {
    if (base.index <= this.base.index) return;
    if (base.index > this.lastIndex) throw new Error(`Entry ${base.index} cannot be compacted: the last one is ${this.lastIndex}.`);
    frame.add(RECORD.compaction, base.index, base.term);
    this.base = base;
  }

  #addHardState(frame: FrameBuilder): void {
    frame.add(RECORD.hardState, 0, this.#hardState.term, this.#hardState.vote ?? "");
  }
}
