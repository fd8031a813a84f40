import { existsSync } from "node:fs";
import { workerData } from "node:worker_threads";
import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import { type DatabaseName, DatabasePool, type OpenDatabase } from "./database-pool.ts";
import { Layout } from "./layout.ts";
import { readEvents } from "./read-events.ts";
import type { EventRun, ReaderCalls, ThreadOptions } from "./requests.ts";
import { selectRoomEvents } from "./room-database.ts";
import { serveCalls } from "./thread.ts";

const { root, databases } = workerData as ThreadOptions;
const layout = new Layout(root);
const pool = new DatabasePool({ layout, capacity: databases, readonly: true });

serveCalls<ReaderCalls>({
  query({ database, sql, params }: ReaderCalls["query"]["request"]) {
    return read(database, (opened) => opened.statement(sql).all(...params)) as ReaderCalls["query"]["result"];
  },
  events(request: ReaderCalls["events"]["request"]) {
    return eventsOf(request);
  },
  roomEvents({ tenantId, selection }: ReaderCalls["roomEvents"]["request"]) {
    return read({ kind: "rooms", tenantId }, (opened) => selectRoomEvents(opened, selection));
  },
  ping: () => null,
  release({ database }: ReaderCalls["release"]["request"]) {
    pool.release(database);
    return null;
  },
  close() {
    pool.close();
    return null;
  },
});

function eventsOf(request: ReaderCalls["events"]["request"]): EventRun {
  const { sessionId, afterSeq } = request;
  // The database does not exist until the first events of the session have been applied.
  if (!existsSync(layout.sessionDatabase(sessionId))) return { frames: new Uint8Array(0), count: 0, lastSeq: afterSeq };
  return read({ kind: "session", sessionId }, (opened) => readEvents(opened, request));
}

function read<T>(name: DatabaseName, run: (database: OpenDatabase) => T): T {
  try {
    return run(pool.get(name));
  } catch (error) {
    // On a full disk the writer reads the database, and requires that it is closed here.
    if (toStorageError(error).failure === "full") pool.release(name);
    throw error;
  }
}
