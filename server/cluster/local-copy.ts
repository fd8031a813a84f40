import type { DatabaseName } from "../core/storage/database-pool.ts";
import type { OpenDatabase } from "../core/storage/open-database.ts";
import type { Change, SqlValue, WalScope, WriterCalls } from "../core/storage/requests.ts";
import type { WalPosition } from "../core/storage/write-ahead-log.ts";

/** The files of this gateway, without PostgreSQL. */
export interface LocalCopy {
  /** Calls a function of the writer thread. */
  write<Name extends keyof WriterCalls>(call: Name, request: WriterCalls[Name]["request"]): Promise<WriterCalls[Name]["result"]>;
  /** Returns the end of the write-ahead log. */
  position(): WalPosition;
  /** Adds an encoded batch to the write-ahead log. */
  commit(batch: Buffer): Promise<void>;
  applyWal(scope: WalScope): Promise<void>;
  query<Row>(database: DatabaseName, sql: string, params: readonly SqlValue[]): Promise<Row[]>;
  /** Returns the copy of a database that replaces its file while the disk is full; undefined if the file is current. */
  inMemory(database: DatabaseName): OpenDatabase | undefined;
  /** Closes a database in the reader thread. */
  release(database: DatabaseName): Promise<void>;
  /** Calls the listeners of `Storage.onChange`. */
  changed(change: Change, isOwn: boolean): void;
  /** Removes the registry of a tenant, and the databases beside it. */
  dropTenant(tenantId: string): Promise<void>;
}
