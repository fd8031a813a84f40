import type { ListSessionsReceived } from "../../../generated/gateway/handlers.ts";
import type { Session } from "../../../generated/gateway/types.ts";
import { isDelayed } from "../../../packages/event-log/storage-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { decodeCursor, encodeCursor } from "../../core/request/paging.ts";
import { maySee } from "../../core/request/session-access.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionHooks } from "../session-hooks.ts";
import { type SessionRecord, toSession } from "../session-record.ts";
import { listSessions } from "../session-store.ts";
import { hasIdleAgent } from "./restart-recovery.ts";
import type { SessionDirectory } from "./session-directory.ts";

/** Filter and pagination parameters of a list of sessions. */
export type SessionFilter = Omit<ListSessionsReceived, "type" | "ref"> & { readonly idPrefix?: string | undefined };

/** Cursor: the last session of the previous page. */
type Position = [updatedAt: number, id: string];

/** Lists the sessions of a tenant: those in memory with their current state, the others as stored. */
export class SessionList {
  readonly #storage: Storage;
  readonly #sessions: SessionDirectory;
  readonly #hooks: SessionHooks;

  constructor(storage: Storage, sessions: SessionDirectory, hooks: SessionHooks) {
    this.#storage = storage;
    this.#sessions = sessions;
    this.#hooks = hooks;
  }

  /** Returns a page of the sessions that a caller can see, most recently updated first. */
  async page(
    { tenantId, userId }: Person,
    { includeArchived, projectId, cwd, query, idPrefix, limit, cursor }: SessionFilter,
  ): Promise<{ sessions: Session[]; nextCursor: string | null }> {
    await this.#storage.applyWal({ tenantId });
    const after = cursor === undefined ? undefined : decodeCursor<Position>(cursor, ["number", "string"]);
    const filter = { userId, includeArchived, cwd, idPrefix, search: query ?? "", after, limit: limit + 1 };
    // Rows of earlier versions have the project's ID in upper case if the client sent it so.
    const spellings = [...new Set([projectId, projectId?.toUpperCase()])];
    const rows = (await Promise.all(spellings.map((projectId) => listSessions(this.#storage, tenantId, { ...filter, projectId }))))
      .flat()
      .sort((one, other) => other.updatedAt - one.updatedAt || (one.id < other.id ? 1 : -1));
    const page = rows.slice(0, limit);
    const last = page.at(-1);
    const nextCursor = rows.length > limit && last !== undefined ? encodeCursor([last.updatedAt, last.id]) : null;
    // Access may have been withdrawn since the rows were read.
    return { sessions: (await this.present(tenantId, page)).filter((session) => maySee(userId, session)), nextCursor };
  }

  /** Returns the committed state of those of some sessions that are in memory. */
  async inMemory(tenantId: string, sessionIds: readonly string[]): Promise<Session[]> {
    const loaded = await Promise.all(sessionIds.map((id) => this.#sessions.loaded(tenantId, id)?.catch(() => undefined)));
    const present = async ({ record, log }: SessionRuntime) => {
      const seen = toSession(record);
      await log.whenCommitted(seen.lastSeq);
      return seen;
    };
    return Promise.all(loaded.filter((session) => session !== undefined).map(present));
  }

  /** Returns the current state of sessions, whose rows may lag behind their owners, or wait for their recovery after a restart. */
  async present(tenantId: string, rows: readonly SessionRecord[]): Promise<Session[]> {
    const idle = rows.filter(({ id, status }) => hasIdleAgent(status) && !this.#sessions.loaded(tenantId, id)).map(({ id }) => id);
    const ended = new Set(await this.#sessions.recovery.withoutAgent(idle));
    const sessions = await Promise.all(
      rows.map(async (row) => {
        const session = await this.#sessions.loaded(tenantId, row.id)?.catch(() => undefined);
        if (session !== undefined) return committedSession(session, () => row);
        return toSession(ended.has(row.id) ? { ...row, status: "inactive" } : row);
      }),
    );
    const remote = this.#hooks.remoteSessions();
    if (remote === null) return sessions;
    const isInDoubt = (session: Session) => (isChanging(session) || ended.has(session.id)) && !this.#sessions.loaded(tenantId, session.id);
    const ids = sessions.filter(isInDoubt).map(({ id }) => id);
    if (ids.length === 0) return sessions;
    const current = new Map((await remote.current(tenantId, ids)).map((session) => [session.id, session]));
    return sessions.map((session) => current.get(session.id) ?? session);
  }
}

/** Whether a session changes without its row: while a turn streams, and while its repository is cloned. */
function isChanging({ status, repository, source }: Session): boolean {
  return status === "activating" || status === "running" || status === "waiting" || (source ?? repository)?.state === "cloning";
}

/**
 * Returns a session once its state is committed, so that a crash cannot revoke what a client has seen.
 *
 * @param stored reads the row from the registry. It is older, and used while the disk is full.
 */
export async function committedSession(session: SessionRuntime, stored: () => SessionRecord | Promise<SessionRecord>): Promise<Session> {
  const seen = toSession(session.record);
  try {
    await session.log.whenPersisted();
    return seen;
  } catch (error) {
    if (!isDelayed(error)) throw error;
    return toSession(await stored());
  }
}
