import type {
  ArchiveSessionReceived,
  CreateSessionReceived,
  DeleteSessionReceived,
  ListSessionsReceived,
  RenameSessionReceived,
  SessionsHandlers,
  UnarchiveSessionReceived,
} from "../../generated/gateway/handlers.ts";
import {
  serializeSessionArchived,
  serializeSessionCreated,
  serializeSessionDeleted,
  serializeSessionUnarchived,
  serializeSessionUpdated,
} from "../../generated/gateway/serializers.ts";
import type { Session, SessionRepository } from "../../generated/gateway/types.ts";
import { StorageError } from "../../packages/event-log/storage-error.ts";
import { textFrame } from "../../packages/event-log/text-frame.ts";
import type { AgentCatalogue } from "../agents/catalogue.ts";
import type { FirstTurn } from "../agents/model/session-title.ts";
import { GatewayError, invalidField } from "../core/request/gateway-error.ts";
import { BY_GATEWAY } from "../core/storage/journal-entry.ts";
import type { Statement } from "../core/storage/requests.ts";
import type { Storage } from "../core/storage/storage.ts";
import { SerialQueue } from "../core/util/serial-queue.ts";
import type { ActivityFeed } from "./activity/activity-feed.ts";
import { changeEntry, creationEntry } from "./audited-session.ts";
import type { Broadcaster } from "./log/broadcaster.ts";
import type { SessionCall } from "./session-call.ts";
import type { SessionDirectory } from "./session-directory.ts";
import { committedSession, type SessionList } from "./session-list.ts";
import { sessionNotFound } from "./session-not-found.ts";
import { applyChange, type SessionChange, type SessionRecord, toSession } from "./session-record.ts";
import type { SessionDefaults, SessionRepositories } from "./session-repositories.ts";
import type { SessionRuntime } from "./session-runtime.ts";
import { readSession, replaceName, setSessionFields, updateSession } from "./session-store.ts";
import { titleOf } from "./session-title.ts";

/** Maximum time for a model to name a session, in ms. */
const TITLE_MS = 10_000;

export interface SessionsServiceOptions {
  storage: Storage;
  sessions: SessionDirectory;
  list: SessionList;
  catalogue: AgentCatalogue;
  broadcaster: Broadcaster;
  activity: Pick<ActivityFeed, "changed" | "deleted">;
  /** Asks a model to name a session after its first turn. Returns null if there is no model. */
  titleFor: (tenantId: string, agentType: string, turn: FirstTurn, signal: AbortSignal) => Promise<string | null>;
  /** Releases all credits reserved for a session. */
  releaseCredits: (tenantId: string, sessionId: string) => Promise<void>;
  repositories: SessionRepositories;
  /** Returns the defaults of a project for its sessions. @throws GatewayError CONFIG_UNAVAILABLE */
  defaultsOf: (tenantId: string, projectId: string) => Promise<SessionDefaults>;
  /** Called when a session was deleted, to remove in the background what other parts hold for it. */
  onDeleted: (tenantId: string, sessionId: string) => void;
  now: () => number;
  /** Logs a failure that is not reported to a client. */
  warn: (tenantId: string, sessionId: string, message: string, error: unknown) => void;
}

/** Returns statements for the transaction that stores a session. */
type AlsoStore = (record: SessionRecord) => Statement[];

/** Lists, creates, changes and deletes sessions, and announces changes to the tenant. */
export class SessionsService implements SessionsHandlers<SessionCall> {
  readonly #options: SessionsServiceOptions;
  /** Changes by session. One after the other, so that the journal records the state before each. */
  readonly #changes = new SerialQueue();

  constructor(options: SessionsServiceOptions) {
    this.#options = options;
  }

  listSessions(message: ListSessionsReceived, call: SessionCall) {
    return this.#options.list.page(call.membership.tenantId, message);
  }

  /**
   * @param cwd folder on the client's machine that the session is opened for
   * @param also returns further statements of the same transaction
   */
  async createSession(
    { name, projectId, metadata, ...given }: CreateSessionReceived,
    call: SessionCall,
    cwd?: string,
    also: AlsoStore = () => [],
  ) {
    const { tenantId, userId } = call.membership;
    const { catalogue, repositories, defaultsOf } = this.#options;
    const defaults = projectId === undefined ? {} : await defaultsOf(tenantId, projectId);
    const agentType = given.agentType ?? defaults.agentType;
    if (agentType === undefined) throw invalidField("/agentType", "is required");
    catalogue.check(agentType);
    const reference = given.repository === undefined ? defaults.repository : given.repository;
    const repository = reference == null ? null : await repositories.find(tenantId, reference);
    const about = { name, projectId: projectId ?? null, metadata: metadata ?? {}, cwd: cwd ?? null };
    const session = { agentType, repository, ...about, createdBy: userId };
    const runtime = await this.#options.sessions.create(tenantId, session, (record) => [
      creationEntry(call.origin, record),
      ...also(record),
    ]);
    return { session: await this.announceCreation(call, runtime) };
  }

  /** Announces a new session to the other connections of the tenant, and begins to clone its repository. */
  async announceCreation(call: SessionCall, session: SessionRuntime): Promise<Session> {
    const { id, repository } = session.record;
    if (repository !== null) this.#options.repositories.begin(call.membership.tenantId, id);
    return (await this.#announced(call, serializeSessionCreated, toSession(session.record))).session;
  }

  async renameSession({ name }: RenameSessionReceived, call: SessionCall) {
    return this.#announced(call, serializeSessionUpdated, await this.#change(call, { name }));
  }

  /**
   * Names a session after its first prompt, unless it has a name. Does not change its version, which counts the changes of users. The name
   * is part of the next `session_activity`. Never rejects.
   */
  async nameAfter(prompt: string, session: SessionRuntime, tenantId: string): Promise<void> {
    const name = session.naming.nameFrom(prompt);
    if (name === null) return;
    const answer = session.nextAnswer();
    if (await this.#setName(name, session, tenantId)) void this.#improveName(prompt, answer, session, tenantId);
  }

  /** Replaces the name from the first prompt by that of a model, if there is one and no user has named the session meanwhile. */
  async #improveName(prompt: string, answered: Promise<string | null>, session: SessionRuntime, tenantId: string): Promise<void> {
    const { titleFor, activity, warn } = this.#options;
    const answer = await answered;
    if (answer === null || !session.naming.isNamedByPrompt) return;
    session.runningRequests++;
    try {
      const written = await titleFor(tenantId, session.record.agentType, { prompt, answer }, AbortSignal.timeout(TITLE_MS));
      const name = titleOf(written?.trim().replace(/^["'“„«]+|["'”“».]+$/g, "") ?? "");
      if (name === null || !session.naming.isNamedByPrompt) return;
      if (await this.#setName(name, session, tenantId)) activity.changed(tenantId, session);
    } catch (error) {
      warn(tenantId, session.record.id, "no model has named a session", error);
    } finally {
      session.runningRequests--;
    }
  }

  /** Names a session, unless a user has named it in the meantime. Never rejects. */
  async #setName(name: string, session: SessionRuntime, tenantId: string): Promise<boolean> {
    const { record } = session;
    const { storage, broadcaster, warn } = this.#options;
    const naming = replaceName(record, name);
    try {
      await this.#changes.run(record.id, async () => {
        await storage.transact({ kind: "registry", tenantId }, [naming, changeEntry(BY_GATEWAY, record, { ...record, name })]);
        record.name = name;
      });
    } catch (error) {
      // A user has named the session in the meantime.
      if (!(error instanceof StorageError && error.failure === "condition")) warn(tenantId, record.id, "naming a session failed", error);
      return false;
    }
    void broadcaster.announceEverywhere(textFrame(serializeSessionUpdated({ session: toSession(record) })), { tenantId, showsNames: true });
    return true;
  }

  /**
   * Stores the state of a session's repository, and announces it to the tenant. Does not change the version of the session, which counts the
   * changes of users.
   */
  async changeRepository(tenantId: string, sessionId: string, repository: SessionRepository): Promise<void> {
    const { storage, sessions, broadcaster } = this.#options;
    const { record } = await sessions.find(tenantId, sessionId);
    const { progress, ...stored } = repository;
    record.repository = repository;
    if (progress === undefined) {
      await storage.transact({ kind: "registry", tenantId }, [setSessionFields(sessionId, { repository: stored })]);
    }
    await broadcaster.announceEverywhere(textFrame(serializeSessionUpdated({ session: toSession(record) })), { tenantId });
  }

  /** @param also see `createSession` */
  async archiveSession(_message: ArchiveSessionReceived, call: SessionCall, also?: AlsoStore) {
    const { session } = call;
    if (session.record.archived) return { session: toSession(session.record) };
    if (session.isBusy) throw new GatewayError("TURN_IN_PROGRESS", "A turn is running or queued. Stop it before archiving the session.");
    await session.close("archived");
    await this.#options.repositories.end(session.record.id);
    try {
      return await this.#announced(call, serializeSessionArchived, await this.#change(call, { archived: true }, undefined, also));
    } catch (error) {
      session.reopen();
      throw error;
    }
  }

  /** @param also see `createSession` */
  async unarchiveSession(_message: UnarchiveSessionReceived, call: SessionCall, also?: AlsoStore) {
    const { session } = call;
    if (!session.record.archived) return { session: toSession(session.record) };
    const changed = await this.#change(call, { archived: false }, undefined, also);
    session.reopen();
    return this.#announced(call, serializeSessionUnarchived, changed);
  }

  async deleteSession({ sessionId }: DeleteSessionReceived, call: SessionCall) {
    const { session } = call;
    session.deletion ??= this.#remove(call).catch((error: unknown) => {
      session.deletion = null;
      throw error;
    });
    // `/acp` does not count its requests.
    session.runningRequests++;
    await session.deletion.finally(() => session.runningRequests--);
    this.#options.activity.deleted(call.membership.tenantId, sessionId);
    const frame = textFrame(serializeSessionDeleted({ sessionId }));
    const { broadcaster } = this.#options;
    const announced = broadcaster.announceEverywhere(frame, { tenantId: call.membership.tenantId, sessionId }, call.connection);
    broadcaster.removeLog(sessionId);
    await announced;
    return { sessionId };
  }

  /** The committed state of a session, as sent to clients. */
  async present({ session, membership: { tenantId } }: SessionCall): Promise<Session> {
    const { id } = session.record;
    return committedSession(session, async () => {
      const row = await readSession(this.#options.storage, tenantId, id);
      if (row === null) throw sessionNotFound(id);
      return row;
    });
  }

  /**
   * Changes a session, and announces the change to the tenant.
   *
   * @param expectedVersion if given, the update fails unless the session has this version
   * @throws GatewayError VERSION_CONFLICT
   */
  async update(call: SessionCall, change: SessionChange, expectedVersion?: number): Promise<Session> {
    const { session } = await this.#announced(call, serializeSessionUpdated, await this.#change(call, change, expectedVersion));
    return session;
  }

  /**
   * Changes the row and the record of a session.
   *
   * @param expectedVersion see `update`
   * @param also see `createSession`
   * @throws GatewayError VERSION_CONFLICT
   */
  #change(call: SessionCall, change: SessionChange, expectedVersion?: number, also: AlsoStore = () => []): Promise<Session> {
    const { record } = call.session;
    if (change.name !== undefined) call.session.naming.keepName();
    return this.#changes.run(record.id, () => this.#changeNow(call, change, expectedVersion, also));
  }

  async #changeNow(call: SessionCall, change: SessionChange, expectedVersion: number | undefined, also: AlsoStore): Promise<Session> {
    const { record } = call.session;
    const now = this.#options.now();
    const changed = { ...record };
    applyChange(changed, change, now);
    try {
      await this.#options.storage.transact({ kind: "registry", tenantId: call.membership.tenantId }, [
        updateSession(record.id, change, now, expectedVersion),
        changeEntry(call.origin, record, changed),
        ...also(changed),
      ]);
    } catch (error) {
      if (error instanceof StorageError && error.failure === "condition") {
        if (call.session.state.closing === "deleted") throw sessionNotFound(record.id);
        throw new GatewayError("VERSION_CONFLICT", "The session has changed. Read it again and retry.", { sessionId: record.id });
      }
      throw error;
    }
    applyChange(record, change, now);
    return toSession(record);
  }

  async #remove({ session, origin, membership: { tenantId } }: SessionCall): Promise<void> {
    const { storage, sessions, repositories, releaseCredits, onDeleted, warn } = this.#options;
    const { id } = session.record;
    await session.close("deleted");
    await repositories.end(id);
    // The end of its turn is charged, and must precede the deletion in the journal.
    await session.log.whenPersisted();
    // Record the deletion first, so that a gateway that is killed here completes it after its restart.
    await session.log.recordDeletion(origin);
    await releaseCredits(tenantId, id).catch((error: unknown) => warn(tenantId, id, "releasing credits failed", error));
    sessions.forget(tenantId, id);
    onDeleted(tenantId, id);
    await storage.release({ kind: "session", sessionId: id });
    await storage.applyWal({ sessionId: id });
  }

  /** Sends an event about a session to the other connections of the tenant. */
  async #announced(call: SessionCall, serialize: (event: { session: Session }) => string, session: Session): Promise<{ session: Session }> {
    const { membership, connection } = call;
    await this.#options.broadcaster.announceEverywhere(textFrame(serialize({ session })), { tenantId: membership.tenantId }, connection);
    return { session };
  }
}
