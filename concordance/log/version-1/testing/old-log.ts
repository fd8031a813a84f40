import { readFileSync } from "node:fs";
import Database from "better-sqlite3";
import type { HardState } from "../../../raft/entry.ts";
import type { Persist } from "../../../raft/output.ts";
import { metaChecksum } from "../../checksums.ts";
import type { Base, InitialLog } from "../../contract.ts";
import type { LogFolder } from "../../log-folder.ts";
import { encodePayload, KIND } from "../../payloads.ts";
import { entryChecksum } from "../log-reader.ts";
import { APPLICATION_ID, FORMAT } from "../metadata.ts";
import { readVersion1 } from "../read.ts";
import { readMark, type Salts } from "../wal-marker.ts";
import { WalMarker } from "./wal-marker.ts";

const SCHEMA = `
  CREATE TABLE entries (idx INTEGER PRIMARY KEY, term INTEGER NOT NULL, kind INTEGER NOT NULL, payload TEXT, checksum INTEGER NOT NULL) STRICT;
  CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL, checksum INTEGER NOT NULL) STRICT, WITHOUT ROWID;
`;
const PRAGMAS = ["page_size = 8192", "locking_mode = EXCLUSIVE", "journal_mode = WAL", "synchronous = FULL", "wal_autocheckpoint = 0"];

type WalState = [busy: number, frames: number, checkpointed: number];

/** Writes a log of version 1 like version 0.1.0, in the same order of steps. */
export class OldLog {
  readonly #folder: LogFolder;
  readonly #database: Database.Database;
  readonly #mark: WalMarker;
  #generation = 0;
  #salts: Salts = [0, 0];

  /** Creates a log, or continues one. */
  constructor(folder: LogFolder, { cluster, node, hardState = { term: 0, vote: null }, base = { index: 0, term: 0 } }: InitialLog) {
    this.#folder = folder;
    const isNew = !folder.has("mark");
    if (!isNew) {
      readVersion1(folder);
      this.#generation = readMark(folder.of("mark")).generation;
    }
    this.#mark = new WalMarker(folder.of("mark"), isNew ? "w" : "r+");
    this.#database = new Database(folder.of("database"));
    for (const pragma of PRAGMAS) this.#database.pragma(pragma);
    if (isNew) {
      this.#database.transaction(() => {
        this.#database.pragma(`application_id = ${APPLICATION_ID}`);
        this.#database.exec(SCHEMA);
        for (const [key, value] of Object.entries({ format: FORMAT, cluster, node })) this.#setMeta(key, value);
        this.#setHardState(hardState);
        this.#setBase(base);
      })();
    }
    this.#salts = this.#readSalts();
    this.checkpoint();
  }

  /** Writes one transaction and reports it as persisted. */
  persist({ hardState, truncateFrom, entries }: Persist): void {
    this.#database.transaction(() => {
      if (hardState !== null) this.#setHardState(hardState);
      if (truncateFrom !== null) this.#database.prepare("DELETE FROM entries WHERE idx >= ?").run(truncateFrom);
      const insert = this.#database.prepare("INSERT INTO entries (idx, term, kind, payload, checksum) VALUES (?, ?, ?, ?, ?)");
      for (const entry of entries) {
        const { index, term, kind } = entry;
        const payload = kind === "noop" ? null : encodePayload(entry);
        insert.run(index, term, KIND[kind], payload, entryChecksum(index, term, KIND[kind], payload));
      }
    })();
    this.#mark.writeFrames(this.frames);
  }

  /** Deletes the entries up to an index, as far as readers see. */
  compact(base: Base): void {
    this.#database.transaction(() => this.#setBase(base))();
    this.#mark.writeFrames(this.frames);
  }

  checkpoint(): void {
    this.#database.pragma("wal_checkpoint(PASSIVE)");
    this.#mark.write({ phase: "complete", generation: this.#generation, salts: this.#salts, frames: this.frames });
    this.#generation += 1;
    this.#database.pragma(`user_version = ${this.#generation}`);
    this.#salts = this.#readSalts();
    this.#mark.write({ phase: "in_use", generation: this.#generation, salts: this.#salts, frames: this.frames });
  }

  close(): void {
    this.checkpoint();
    this.#database.close();
    this.#mark.close();
  }

  /** Number of frames in the write-ahead log. */
  get frames(): number {
    return this.#database.prepare<[], WalState>("PRAGMA wal_checkpoint(NOOP)").raw().get()?.[1] ?? 0;
  }

  #setHardState({ term, vote }: HardState): void {
    this.#setMeta("hard_state", JSON.stringify({ term, vote }));
  }

  #setBase({ index, term }: Base): void {
    this.#setMeta("base", JSON.stringify({ index, term }));
  }

  #setMeta(key: string, value: string): void {
    this.#database.prepare("INSERT OR REPLACE INTO meta (key, value, checksum) VALUES (?, ?, ?)").run(key, value, metaChecksum(key, value));
  }

  #readSalts(): Salts {
    if (!this.#folder.has("wal")) return [0, 0];
    const header = readFileSync(this.#folder.of("wal"));
    return header.length < 32 ? [0, 0] : [header.readUInt32BE(16), header.readUInt32BE(20)];
  }
}
