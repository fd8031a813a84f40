import { existsSync } from "node:fs";
import { Layout } from "./data-folder/layout.ts";
import { readEvents } from "./projections/read-events.ts";
import { selectRoomEvents } from "./projections/room-database.ts";
import type { ReaderCalls, StorageThreadOptions } from "./requests.ts";
import { DatabasePool, READER_IDLE_MS } from "./sqlite/database-pool.ts";
import type { Handlers } from "./thread.ts";

/** Returns the functions of the reader thread. */
export function readerHandlers({ root, databases, settings: migrations }: StorageThreadOptions): Handlers<ReaderCalls> {
  const layout = new Layout(root);
  const pool = new DatabasePool({ layout, migrations, capacity: databases, readonly: true, idleMs: READER_IDLE_MS });
  return {
    query({ database, sql, params }) {
      return pool.read(database, (opened) => opened.statement(sql).all(...params));
    },
    events(request) {
      const { sessionId, afterSeq } = request;
      // The database does not exist until the first events of the session have been applied.
      if (!existsSync(layout.sessionDatabase(sessionId))) return { frames: new Uint8Array(0), count: 0, lastSeq: afterSeq };
      return pool.read({ kind: "session", sessionId }, (opened) => readEvents(opened, request));
    },
    roomEvents({ tenantId, selection }) {
      // The database does not exist until a room of the tenant has been used.
      if (!existsSync(layout.rooms(tenantId))) return { texts: [], stoppedAt: null };
      return pool.read({ kind: "rooms", tenantId }, (opened) => selectRoomEvents(opened, selection));
    },
    ping: () => null,
    release({ database }) {
      pool.release(database);
      return null;
    },
    close() {
      pool.close();
      return null;
    },
  };
}
