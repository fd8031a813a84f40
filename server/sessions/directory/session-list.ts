import type { ListSessionsReceived } from "../../../generated/gateway/handlers.ts";
import type { Session } from "../../../generated/gateway/types.ts";
import { isDelayed } from "../../../packages/event-log/storage-error.ts";
import { Listing, type ListingContext } from "../../core/request/listing.ts";
import type { Person } from "../../core/request/membership.ts";
import { decodeCursor } from "../../core/request/paging.ts";
import { maySee } from "../../core/request/session-access.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionHooks } from "../session-hooks.ts";
import { type SessionRecord, toSession } from "../session-record.ts";
import { listSessions, readLandingSessions, type SessionQuery } from "../session-store.ts";
import { hasIdleAgent } from "./restart-recovery.ts";
import type { SessionDirectory } from "./session-directory.ts";

/** Filter and pagination parameters of a list of sessions. */
export type SessionFilter = Omit<ListSessionsReceived, "type" | "ref"> & { readonly idPrefix?: string | undefined };

/** Cursor: the last session of the previous page. */
type Position = [updatedAt: number, id: string];

/** Time by which the clocks of gateways may differ, and by which an update may precede its commit, in ms. */
const CLOCK_SKEW_MS = 60_000;

/** Lists the sessions of a tenant: those in memory with their current state, the others as stored. */
export class SessionList {
  readonly #context: ListingContext & { readonly storage: Storage };
  readonly #sessions: SessionDirectory;
  readonly #hooks: SessionHooks;

  constructor(context: ListingContext & { readonly storage: Storage }, sessions: SessionDirectory, hooks: SessionHooks) {
    this.#context = context;
    this.#sessions = sessions;
    this.#hooks = hooks;
  }

  /**
   * Returns a page of the sessions that a caller can see, most recently updated first. A session that is updated before its page is read
   * moves above the cursor, so it follows after all others.
   */
  async page(
    { tenantId, userId }: Person,
    { includeArchived, projectId, cwd, query, idPrefix, limit, cursor }: SessionFilter,
  ): Promise<{ sessions: Session[]; nextCursor: string | null }> {
    await this.#context.storage.applyWal({ tenantId });
    const listing = new Listing(this.#context, tenantId, cursor);
    const after = listing.position === undefined ? undefined : decodeCursor<Position>(listing.position, ["number", "string"]);
    const filter = { userId, includeArchived, projectId, cwd, idPrefix, search: query ?? "", after, limit: limit + 1 };
    const below = await this.#read(tenantId, filter);
    const isAtEnd = below.length <= limit;
    const updatedFrom = listing.start - 2 * CLOCK_SKEW_MS;
    // Most pages of a long list have no session that can have moved, and so need not read what was returned.
    const returned = isAtEnd || below.some(({ updatedAt }) => updatedAt >= updatedFrom) ? await listing.returned() : null;
    // An update moves a session down if its time was in the future.
    const known = new Set(returned);
    const rows = below.slice(0, limit).filter(({ id }) => !known.has(id));
    if (isAtEnd && returned !== null) {
      const missed = { updatedFrom, createdUntil: listing.start, except: [...returned, ...rows.map(({ id }) => id)] };
      rows.push(...(await this.#read(tenantId, { ...filter, after: undefined, missed })));
    }
    const page = rows.slice(0, limit);
    const last = below.slice(0, limit).at(-1);
    const position = last === undefined ? after : [last.updatedAt, last.id];
    const start = Math.min(below[0]?.updatedAt ?? 0, this.#context.now() + CLOCK_SKEW_MS);
    const hasMore = position !== undefined && (!isAtEnd || rows.length > limit);
    const ids = page.map(({ id }) => id);
    const nextCursor = hasMore ? await listing.cursorAfter(position, ids, start) : null;
    // Access may have been withdrawn since the rows were read.
    return { sessions: (await this.present(tenantId, page)).filter((session) => maySee(userId, session)), nextCursor };
  }

  /** Returns the sessions with an open landing that a caller can see. */
  async landing({ tenantId, userId }: Person): Promise<Session[]> {
    const records = await readLandingSessions(this.#context.storage, tenantId);
    return records.length === 0 ? [] : (await this.present(tenantId, records)).filter((session) => maySee(userId, session));
  }

  async #read(tenantId: string, query: SessionQuery): Promise<SessionRecord[]> {
    // Rows of earlier versions have the project's ID in upper case if the client sent it so.
    const spellings = [...new Set([query.projectId, query.projectId?.toUpperCase()])];
    const found = await Promise.all(spellings.map((projectId) => listSessions(this.#context.storage, tenantId, { ...query, projectId })));
    return found.flat().sort((one, other) => other.updatedAt - one.updatedAt || (one.id < other.id ? 1 : -1));
  }

  /** Returns the committed state of those of some sessions that are in memory; null while one with an inherited agent is being loaded. */
  async inMemory(tenantId: string, sessionIds: readonly string[]): Promise<Session[] | null> {
    if (sessionIds.some((id) => this.#sessions.recovery.hasInheritedAgent(id) && !this.#sessions.arrived(tenantId, id))) return null;
    const loaded = await Promise.all(sessionIds.map((id) => this.#sessions.arrived(tenantId, id)?.catch(() => undefined)));
    const present = async ({ record, log }: SessionRuntime) => {
      const seen = toSession(record);
      await log.whenCommitted(seen.lastSeq);
      return seen;
    };
    return Promise.all(loaded.filter((session) => session !== undefined).map(present));
  }

  /** Returns the current state of sessions, whose rows may lag behind their owners, or wait for their recovery after a restart. */
  async present(tenantId: string, rows: readonly SessionRecord[]): Promise<Session[]> {
    const idle = rows.filter(({ id, status }) => hasIdleAgent(status) && !this.#sessions.arrived(tenantId, id)).map(({ id }) => id);
    const ended = new Set(await this.#sessions.recovery.withoutAgent(idle));
    const sessions = await Promise.all(
      rows.map(async (row) => {
        const session = await this.#sessions.arrived(tenantId, row.id)?.catch(() => undefined);
        if (session !== undefined) return committedSession(session, () => row);
        return toSession(ended.has(row.id) ? { ...row, status: "inactive" } : row);
      }),
    );
    const remote = this.#hooks.remoteSessions();
    if (remote === null) return sessions;
    const isInDoubt = (session: Session) => (isChanging(session) || ended.has(session.id)) && !this.#sessions.arrived(tenantId, session.id);
    const ids = sessions.filter(isInDoubt).map(({ id }) => id);
    if (ids.length === 0) return sessions;
    const notInherited = new Set(ids.filter((id) => !this.#sessions.recovery.hasInheritedAgent(id)));
    const { sessions: answered, isComplete } = await remote.current(tenantId, ids);
    const current = new Map(answered.map((session) => [session.id, session]));
    // A turn that no gateway runs has ended with its gateway. The takeover records that only after it has restored the files.
    const hasEnded = ({ id, status }: Session) => isComplete && notInherited.has(id) && (status === "running" || status === "waiting");
    return sessions.map((session) => current.get(session.id) ?? (hasEnded(session) ? { ...session, status: "inactive" } : session));
  }
}

/** Whether a session changes without its row: while a turn streams, and while its repository is cloned. */
function isChanging({ status, source }: Session): boolean {
  return status === "activating" || status === "running" || status === "waiting" || source?.state === "cloning";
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
