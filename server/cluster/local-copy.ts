import type { WalScope, WriterCalls } from "../core/storage/requests.ts";
import type { DatabaseName } from "../core/storage/sqlite/database-pool.ts";
import type { WalPosition } from "../core/storage/wal/write-ahead-log.ts";

/** The files of this gateway, without PostgreSQL. */
export interface LocalCopy {
  /** Calls a function of the writer thread. */
  write<Name extends keyof WriterCalls>(call: Name, request: WriterCalls[Name]["request"]): Promise<WriterCalls[Name]["result"]>;
  /** Returns the end of the write-ahead log. */
  position(): WalPosition;
  /** Adds an encoded batch to the write-ahead log. */
  commit(batch: Buffer): Promise<void>;
  applyWal(scope: WalScope): Promise<void>;
  /** Closes a database in the reader thread. */
  release(database: DatabaseName): Promise<void>;
}
