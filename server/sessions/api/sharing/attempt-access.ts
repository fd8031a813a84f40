import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { serializeSessionCreated, serializeSessionUpdated } from "../../../../generated/gateway/serializers.ts";
import { textFrame } from "../../../../packages/event-log/text-frame.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { isReader, maySee, type Readers, readersOf } from "../../../core/request/session-access.ts";
import type { ChangeNotification } from "../../../core/storage/change-notifications.ts";
import { type Actor, BY_GATEWAY, type StoredEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { changeEntry } from "../../audited-session.ts";
import type { SessionDirectory } from "../../directory/session-directory.ts";
import type { SessionList } from "../../directory/session-list.ts";
import { audienceOf, type Broadcaster } from "../../log/broadcaster.ts";
import { type AccessState, changesAccess, type SessionRecord } from "../../session-record.ts";
import { readAttempts, readSession, setSessionFields } from "../../session-store.ts";
import type { AccessChanges } from "./access-changes.ts";

declare module "../../../core/storage/change-notifications.ts" {
  interface ChangeNotifications {
    /** A session has got the access that follows from the session whose attempt it is, or from the removal of a member. */
    "session.access_inherited": { sessionId: string; access: Partial<AccessState>; before: Readers; readers: Readers };
  }
}

export interface AttemptAccessOptions extends Pick<ModuleContext, "storage" | "logger"> {
  /** Shared by all gateways. */
  readonly queue: Queue;
  readonly directory: Pick<SessionDirectory, "loaded">;
  readonly list: Pick<SessionList, "present">;
  readonly broadcaster: Pick<Broadcaster, "announceEverywhere">;
  readonly accessChanges: Pick<AccessChanges, "statementsFor" | "withdrawHere">;
}

/** The change of one attempt. */
interface AttemptChange {
  readonly before: SessionRecord;
  readonly after: SessionRecord;
  readonly statements: readonly Statement[];
}

/**
 * Keeps the access of attempts in line with their sessions. The rows of a session, its attempts and theirs change in one transaction, so
 * everything that reads a row is right without knowing of attempts. A notification updates the records in memory, on any gateway.
 */
export class AttemptAccess {
  readonly #options: AttemptAccessOptions;

  constructor(options: AttemptAccessOptions) {
    this.#options = options;
    options.storage.onNotification("session.access_inherited", (update, { tenantId }) => {
      this.#applyHere(tenantId, update).catch((error: unknown) => options.logger.warn({ tenantId, error }, "updating an attempt failed"));
    });
  }

  /** Runs a function while no other one creates an attempt or changes access among a session, those it descends from, and their attempts. */
  async exclusively<Result>(tenantId: string, record: SessionRecord, run: () => Promise<Result>): Promise<Result> {
    const session = await this.#sessionOf(tenantId, record);
    return session === null ? this.#options.queue.run(`${tenantId}/${record.id}`, run) : this.exclusively(tenantId, session, run);
  }

  /**
   * Returns the statements for the transaction in which a user changes who sees a session, and the function to call after it. Call it
   * within `exclusively`.
   *
   * @throws GatewayError INVALID_STATE if an attempt would get readers that its session lacks
   */
  async follow(tenantId: string, actor: Actor, changed: SessionRecord): Promise<{ statements: Statement[]; announce(): Promise<void> }> {
    const session = await this.#sessionOf(tenantId, changed);
    if (session !== null) checkAttemptAccess(changed, session);
    const { id, hasOwnAccess, excludesCreator } = changed;
    const changes = await this.#changesBelow(tenantId, actor, changed);
    return {
      statements: [
        setSessionFields(id, { hasOwnAccess, excludesCreator }),
        ...forDeletedAttempts(changed),
        ...changes.flatMap(({ statements }) => statements),
      ],
      announce: () => this.#announce(tenantId, changes),
    };
  }

  /** Corrects the attempts of earlier versions. Changes nothing when it runs again. */
  async settle(tenantId: string): Promise<void> {
    const { storage } = this.#options;
    for (const { attemptId, sessionId } of await unsettledAttempts(storage, tenantId)) {
      const read = (id: string) => readSession(storage, tenantId, id);
      const correct = async () => {
        const [attempt, session] = await Promise.all([read(attemptId), read(sessionId)]);
        if (attempt === null || session === null) return;
        const hasOwnAccess = attempt.attemptOf === null ? await hadOwnAccess(storage, tenantId, attempt, session) : attempt.hasOwnAccess;
        const changes = await this.#changesOf(tenantId, BY_GATEWAY, attempt, inheritedAccess({ ...attempt, hasOwnAccess }, session));
        const statements = changes.flatMap((change) => change.statements);
        if (statements.length > 0) await storage.transact({ kind: "registry", tenantId }, [...statements, ...forDeletedAttempts(session)]);
      };
      const origin = await read(sessionId);
      if (origin !== null) await this.exclusively(tenantId, origin, correct);
    }
  }

  async #applyHere(
    tenantId: string,
    { sessionId, access, before, readers }: ChangeNotification<"session.access_inherited">,
  ): Promise<void> {
    const { directory, accessChanges } = this.#options;
    // A failure to load it is reported to the caller who needs the session itself.
    const session = await directory.loaded(tenantId, sessionId)?.catch(() => undefined);
    if (session !== undefined) Object.assign(session.record, access);
    accessChanges.withdrawHere({ tenantId, sessionId, before, readers }, session);
  }

  /** Returns the session of an attempt; null if it was deleted, and for other sessions. */
  async #sessionOf(tenantId: string, { attemptOf }: SessionRecord): Promise<SessionRecord | null> {
    return attemptOf === null ? null : readSession(this.#options.storage, tenantId, attemptOf);
  }

  async #changesBelow(tenantId: string, actor: Actor, session: SessionRecord): Promise<AttemptChange[]> {
    const attempts = await readAttempts(this.#options.storage, tenantId, session.id);
    const changes = attempts.map((attempt) => this.#changesOf(tenantId, actor, attempt, inheritedAccess(attempt, session)));
    return (await Promise.all(changes)).flat();
  }

  /** Returns the changes that give an attempt some access, with those of its own attempts. */
  async #changesOf(tenantId: string, actor: Actor, before: SessionRecord, access: AccessState): Promise<AttemptChange[]> {
    const after = { ...before, ...access };
    const isChanged = changesAccess(before, after);
    if (!isChanged && before.attemptOf !== null) return [];
    const statements: Statement[] = [
      storeAccess(before, access),
      ...(isChanged ? [changeEntry(actor, before, after)] : []),
      ...(await this.#options.accessChanges.statementsFor(tenantId, after)),
      ...forDeletedAttempts(after),
    ];
    return [{ before, after, statements }, ...(await this.#changesBelow(tenantId, actor, after))];
  }

  /** Presents changed attempts to their readers, and as new to those who have gained access. Never rejects. */
  async #announce(tenantId: string, changes: readonly AttemptChange[]): Promise<void> {
    const { list, broadcaster, logger } = this.#options;
    const announce = async ({ before, after }: AttemptChange) => {
      const without = readersOf(before);
      for (const session of await list.present(tenantId, [after])) {
        const to = audienceOf(tenantId, after);
        if (without !== null) await broadcaster.announceEverywhere(textFrame(serializeSessionCreated({ session })), { ...to, without });
        await broadcaster.announceEverywhere(textFrame(serializeSessionUpdated({ session })), to);
      }
    };
    await Promise.all(changes.map(announce)).catch((error: unknown) => logger.warn({ tenantId, error }, "announcing an attempt failed"));
  }
}

/** Returns the statement that changes the access of a session, also in the memory of the gateway that owns it. */
export function storeAccess(before: SessionRecord, access: Partial<AccessState>): Statement {
  const update = { sessionId: before.id, access, before: readersOf(before), readers: readersOf({ ...before, ...access }) };
  return { ...setSessionFields(before.id, access), notification: { type: "session.access_inherited", ...update } };
}

function forDeletedAttempts({ id, visibility }: SessionRecord): Statement[] {
  return visibility === "private" ? [hideDeletedAttempts(id), hideDeletedReviewers(id)] : [];
}

type Attempt = Pick<SessionRecord, "createdBy" | "visibility" | "members" | "hasOwnAccess"> &
  Partial<Pick<SessionRecord, "excludesCreator">>;

/** Returns the access of an attempt: that of its session, or its own as far as the session permits. Pure. */
export function inheritedAccess(attempt: Attempt, session: SessionRecord): AccessState {
  const { createdBy, visibility, members, hasOwnAccess } = attempt;
  const readers = readersOf(session);
  const excludesCreator = !isReader(readers, createdBy) || (hasOwnAccess && attempt.excludesCreator === true);
  const common = { attemptOf: session.id, hasOwnAccess, excludesCreator };
  if (hasOwnAccess) return { ...common, visibility: "private", members: members.filter((userId) => isReader(readers, userId)) };
  if (readers === null) return { ...common, visibility: "tenant", members: visibility === "tenant" ? members : [] };
  // The creator of the session takes a place, so a full session has one reader too many.
  const others = [...new Set(readers)].filter((userId) => userId !== createdBy).slice(0, LIMITS.sessionMembers);
  return { ...common, visibility: "private", members: others };
}

/** Checks that an attempt has no readers that its session lacks. @throws GatewayError INVALID_STATE */
function checkAttemptAccess(attempt: SessionRecord, session: SessionRecord): void {
  const isWithin = readersOf(attempt)?.every((userId) => maySee(userId, session)) ?? readersOf(session) === null;
  if (isWithin) return;
  throw new GatewayError(
    "INVALID_STATE",
    `This is an attempt of the private session ${session.id}, and cannot have more readers. Share that session, or a fork of the attempt.`,
  );
}

type RegistryReader = Pick<Storage, "query">;

/** Lists the attempts that a gateway of an earlier version has created or may have left behind, each before its own attempts. */
function unsettledAttempts(storage: RegistryReader, tenantId: string): Promise<{ attemptId: string; sessionId: string }[]> {
  // @reads comparisons, comparison_attempts: earlier versions have recorded only there which sessions are attempts.
  const sql = `SELECT attempt.id AS "attemptId", origin.id AS "sessionId" FROM comparisons
    JOIN comparison_attempts ON comparison_id = comparisons.id
    JOIN sessions AS attempt ON attempt.id = comparison_attempts.session_id
    JOIN sessions AS origin ON origin.id = comparisons.session_id
    WHERE attempt.attempt_of IS NULL OR (origin.visibility = 'private' AND (attempt.visibility = 'tenant' OR attempt.members <> origin.members))
    ORDER BY comparisons.number`;
  return storage.query({ kind: "registry", tenantId }, sql, []);
}

/**
 * Whether an attempt of an earlier version is private for another reason than that its session is or was. If the journal no longer shows
 * that, it counts as such, so that an upgrade publishes nothing that somebody has chosen to hide.
 */
async function hadOwnAccess(storage: RegistryReader, tenantId: string, attempt: SessionRecord, session: SessionRecord): Promise<boolean> {
  if (attempt.visibility === "tenant") return false;
  const sql = "SELECT type, time, change FROM journal WHERE subject = ? AND type IN ('session.created', 'session.access_changed')";
  const entriesOf = ({ id }: SessionRecord) =>
    storage.query<Pick<StoredEntry, "type" | "time" | "change">>({ kind: "registry", tenantId }, sql, [`sessions/${id}`]);
  const isUnchanged = attempt.version === 1 || (await entriesOf(attempt)).map(({ type }) => type).join() === "session.created";
  if (!isUnchanged) return true;
  if (session.visibility === "private") return false;
  const wasPrivate = (change: string | null) => JSON.parse(change ?? "{}").before?.visibility === "private";
  return !(await entriesOf(session)).some(({ time, change }) => time >= attempt.createdAt && wasPrivate(change));
}

/** Returns the statement that hides the journal entries and uploaded files of a session's attempts that were deleted while it was shared. */
function hideDeletedAttempts(sessionId: string): Statement {
  // @reads comparisons, comparison_attempts: only they know of attempts that were deleted.
  const sql = `INSERT OR IGNORE INTO deleted_private_sessions (id, created_by)
    SELECT comparison_attempts.session_id, '' FROM comparisons JOIN comparison_attempts ON comparison_id = comparisons.id
    WHERE comparisons.session_id = ? AND (SELECT 1 FROM sessions WHERE sessions.id = comparison_attempts.session_id) IS NULL`;
  return { sql, params: [sessionId] };
}

/** Like `hideDeletedAttempts`, for the sessions of reviewers. */
function hideDeletedReviewers(sessionId: string): Statement {
  // @reads reviews: only they know of reviewers that were deleted.
  const sql = `INSERT OR IGNORE INTO deleted_private_sessions (id, created_by) SELECT reviewer_session_id, '' FROM reviews
    WHERE session_id = ? AND reviewer_session_id IS NOT NULL AND (SELECT 1 FROM sessions WHERE sessions.id = reviewer_session_id) IS NULL`;
  return { sql, params: [sessionId] };
}
