import { existsSync } from "node:fs";
import type { DataSync } from "../../../packages/event-log/data-sync.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { type Folders, Layout } from "./data-folder/layout.ts";
import { syncFault, type TransferredError } from "./fault.ts";
import type { ReaderCalls, WriterCalls } from "./requests.ts";
import type { Migrations } from "./schema/schema.ts";
import { type FaultListener, type StartThread, ThreadClient } from "./thread-client.ts";
import { OpenLogs } from "./wal/open-logs.ts";
import { WriteAheadLog } from "./wal/write-ahead-log.ts";

/** Share of the open databases available to the writer thread. The reader thread gets the rest. */
const WRITER_SHARE = 0.75;

export interface StorageOptions {
  root: Folders;
  migrations: Migrations;
  /** Maximum number of open SQLite databases. */
  openDatabases: number;
  /** Default: `commit`. The copies of a cluster are never synced. */
  sync?: DataSync;
  onFault: FaultListener;
  /** Receives the error of each call to the threads that fails, and of each fault. */
  onThreadError?: (error: TransferredError) => void;
  /** Starts the writer and the reader. Default: as new worker threads. */
  startThread?: StartThread | undefined;
}

/** Called with a tenant whose journal has new entries, and with whether this gateway has added any of them. */
export type EntryListener = (tenantId: string, isOwn: boolean) => void;

/** The threads and the write-ahead log of a `Storage`. */
export interface StorageParts {
  readonly layout: Layout;
  readonly writer: ThreadClient<WriterCalls>;
  readonly reader: ThreadClient<ReaderCalls>;
  readonly wal: WriteAheadLog;
  /** Null in a cluster. */
  readonly openLogs: OpenLogs | null;
  readonly onFault: FaultListener;
  readonly entryListeners: Set<EntryListener>;
}

/** Starts the threads, and applies what earlier processes have left in the write-ahead log. */
export async function startStorage({
  root,
  migrations,
  openDatabases,
  sync = "commit",
  onFault,
  onThreadError,
  startThread,
}: StorageOptions): Promise<{ parts: StorageParts; unreadableBytes: number }> {
  const layout = new Layout(root);
  if (existsSync(layout.unfinishedRestore)) {
    throw new StorageError("failed", "A restore of this data folder is not complete. Run `diminuendo restore` again.");
  }
  const writers = Math.floor(openDatabases * WRITER_SHARE);
  const entryListeners: StorageParts["entryListeners"] = new Set();
  const writer = new ThreadClient<WriterCalls>(
    new URL("./writer.worker.ts", import.meta.url),
    { root, databases: writers, settings: migrations },
    onFault,
    (tenantIds) => {
      for (const listener of entryListeners) for (const tenantId of tenantIds) listener(tenantId, true);
    },
    startThread,
    onThreadError,
  );
  const reader = new ThreadClient<ReaderCalls>(
    new URL("./reader.worker.ts", import.meta.url),
    { root, databases: openDatabases - writers, settings: migrations },
    onFault,
    undefined,
    startThread,
    onThreadError,
  );
  try {
    const { nextSegment, unreadableBytes } = await writer.call("recover", { sync });
    const onError = (error: unknown) => onFault(syncFault(error));
    const openLogs = layout.hasCopies ? null : await OpenLogs.read(layout.openLogs, sync);
    const wal = await WriteAheadLog.open(layout.journal, nextSegment, layout.hasCopies ? null : { mode: sync, onError });
    return { parts: { layout, writer, reader, wal, openLogs, onFault, entryListeners }, unreadableBytes };
  } catch (error) {
    await Promise.all([writer.terminate(), reader.terminate()]);
    throw error;
  }
}
