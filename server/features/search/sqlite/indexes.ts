import { existsSync } from "node:fs";
import { setReaderPosition } from "../../../core/jobs/journal-readers.ts";
import { LazyThread } from "../../../core/storage/lazy-thread.ts";
import { sessionInSubject } from "../../../core/storage/session-visibility.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { FaultListener } from "../../../core/storage/thread-client.ts";
import { type Indexes, LARGE } from "../index/indexes.ts";

interface State {
  readonly newest: number;
  readonly sessions: number;
  /** The entry up to which the index is known to be complete. It only saves starting the thread after a restart. */
  readonly indexed: number | null;
}

// @reads sessions, journal_readers: one query for each tenant when the gateway starts.
const STATE = `
  SELECT (SELECT coalesce(max(sequence), 0) FROM journal) AS newest, (SELECT coalesce(max(rowid), 0) FROM sessions) AS sessions,
    (SELECT sequence FROM journal_readers WHERE name = 'search') AS indexed`;
/** The limit keeps the writer thread available for other calls. */
const LATEST = "SELECT type, subject FROM journal WHERE sequence > ? ORDER BY sequence DESC LIMIT 64";

/** Returns the indexes of a single gateway: one SQLite file for each tenant. */
export function sqliteIndexes(storage: Pick<Storage, "layout" | "query" | "transact" | "applyWal">, onFault: FaultListener): Indexes {
  const { layout } = storage;
  const exists = (tenantId: string) => existsSync(layout.searchIndex(tenantId));
  const read = async (tenantId: string) => (await storage.query<State>({ kind: "registry", tenantId }, STATE, []))[0] as State;
  return {
    writer: new LazyThread(new URL("./index.worker.ts", import.meta.url), layout.folders, onFault),
    reader: new LazyThread(new URL("./query.worker.ts", import.meta.url), layout.folders, onFault),
    async state(tenantId) {
      const { newest, sessions } = await read(tenantId);
      return { exists: exists(tenantId), isLarge: newest >= LARGE.entries || sessions >= LARGE.sessions, newest, isCurrent: null };
    },
    async applyTurns(tenantId, afterSequence) {
      const entries = await storage.query<{ type: string; subject: string }>({ kind: "registry", tenantId }, LATEST, [afterSequence]);
      const turns = entries.filter(({ type }) => type.startsWith("turn."));
      const sessionIds = new Set(turns.flatMap(({ subject }) => sessionInSubject(subject) ?? []));
      // A session that fails stays behind. It is applied again after the step, and that failure is reported.
      await Promise.allSettled([...sessionIds].map((sessionId) => storage.applyWal({ sessionId })));
    },
    async markSettled(tenantId, sequence) {
      await storage.transact({ kind: "registry", tenantId }, [setReaderPosition("search", sequence)]);
    },
    async wasInterrupted(tenantId) {
      if (!exists(tenantId)) return false;
      const { newest, indexed } = await read(tenantId);
      return indexed !== newest;
    },
  };
}
