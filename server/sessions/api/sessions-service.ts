import { randomUUID } from "node:crypto";
import type {
  ArchiveSessionReceived,
  CreateSessionReceived,
  DeleteSessionReceived,
  ListSessionsReceived,
  RenameSessionReceived,
  SessionsHandlers,
  UnarchiveSessionReceived,
} from "../../../generated/gateway/handlers.ts";
import {
  type DurableEventBody,
  serializeSessionArchived,
  serializeSessionCreated,
  serializeSessionDeleted,
  serializeSessionUnarchived,
  serializeSessionUpdated,
} from "../../../generated/gateway/serializers.ts";
import type { Session, SessionVisibility } from "../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { Catalogues } from "../../agents/catalogue.ts";
import type { FirstTurn } from "../../agents/model/session-title.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { checkSettingFields } from "../../core/request/known-fields.ts";
import { checkPreconditions, hasPreconditions, type Preconditions } from "../../core/request/resource.ts";
import { readersOf } from "../../core/request/session-access.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { OwnedElsewhereError, type Peer } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { type Approvers, modeChoices } from "../approvers.ts";
import { changeEntry, creationEntry } from "../audited-session.ts";
import type { InitialScope } from "../credential-scope.ts";
import type { ActivityFeed } from "../directory/activity-feed.ts";
import type { SessionKey } from "../directory/owner-calls.ts";
import type { SessionDirectory } from "../directory/session-directory.ts";
import { committedSession, type SessionFilter, type SessionList } from "../directory/session-list.ts";
import { sessionNotFound } from "../errors.ts";
import { sessionBranch } from "../git/session-branch.ts";
import { NOTE_OPENINGS } from "../history/discards.ts";
import { readFirstPrompt, readLatestPrompts, upToDateQuery } from "../history/history.ts";
import { audienceOf, type Broadcaster } from "../log/broadcaster.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { McpServers } from "../mcp/mcp-servers.ts";
import type { Destination, Placeable } from "../placement.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionCall } from "../session-call.ts";
import { DEFAULT_NAME, promptTitle } from "../session-naming.ts";
import { applyChange, changesAccess, type NewSession, type SessionChange, type SessionRecord, toSession } from "../session-record.ts";
import { chosenSource, type SessionDefaults, type SessionRepositories } from "../session-repositories.ts";
import type { SessionServices } from "../session-services.ts";
import { readSession, replaceName, updateSession } from "../session-store.ts";
import { initialSettingsEvents } from "./initial-settings.ts";
import type { PreparedSessions, SessionPlan } from "./prepared-sessions.ts";
import type { SessionRemover } from "./session-remover.ts";
import { type AccessChanges, requireSharing } from "./sharing/access-changes.ts";
import type { AttemptAccess } from "./sharing/attempt-access.ts";

/** Maximum time for a model to name a session, in ms. */
const TITLE_MS = 10_000;

export interface SessionsServiceOptions extends Pick<SessionServices, "storage" | "placement" | "logger" | "now"> {
  readonly onArchived: (session: SessionKey) => void;
  sessions: SessionDirectory;
  list: SessionList;
  catalogues: Catalogues;
  broadcaster: Broadcaster;
  activity: Pick<ActivityFeed, "changed" | "deleted">;
  /** Asks a model to name a session after its first turn. Returns null if there is no model. */
  titleFor: (tenantId: string, session: SessionRecord, turn: FirstTurn, signal: AbortSignal) => Promise<string | null>;
  repositories: SessionRepositories;
  scopeOf: InitialScope;
  approvers: Pick<Approvers, "admit">;
  mcpServers: Pick<McpServers, "forNewSession">;
  /** Returns the defaults of a project for its sessions. @throws GatewayError CONFIG_UNAVAILABLE */
  defaultsOf: (tenantId: string, projectId: string) => Promise<SessionDefaults>;
  defaultVisibility: (tenantId: string) => Promise<SessionVisibility>;
  accessChanges: Pick<AccessChanges, "statementsFor" | "announce">;
  attemptAccess: Pick<AttemptAccess, "exclusively" | "follow">;
  remover: SessionRemover;
  prepared: Pick<PreparedSessions, "route" | "has" | "take" | "discard">;
}

/** Returns statements for the transaction that stores a session. */
type AlsoStore = (record: SessionRecord) => Statement[];

type Preset = Partial<Pick<SessionRecord, "id" | "cwd" | "inPlaceFolder" | "restrictions">>;

/** The parts of a call that a change of its session needs. */
type ChangeCall = Pick<SessionCall, "session" | "actor" | "connection"> & { readonly membership: { readonly tenantId: string } };

/** A session directly after a change. */
export interface VersionedSession {
  readonly session: Session;
  readonly version: number;
}

/** Lists, creates, changes and deletes sessions, and announces changes to those who can see them. */
export class SessionsService implements SessionsHandlers<SessionCall> {
  readonly #options: SessionsServiceOptions;
  /** Changes by session. One after the other, so that the journal records the state before each. */
  readonly #changes = new SerialQueue();

  constructor(options: SessionsServiceOptions) {
    this.#options = options;
  }

  listSessions(message: ListSessionsReceived & Pick<SessionFilter, "idPrefix">, call: SessionCall) {
    return this.#options.list.page(call.membership, message);
  }

  /**
   * @param preset the ID of the session, its restrictions, or the folder on the client's machine that it is opened for
   * @param also returns further statements of the same transaction
   */
  async createSession(message: CreateSessionReceived, call: SessionCall, preset?: Preset, also: AlsoStore = () => []) {
    const prepared = preset === undefined && !call.isAutomatic ? this.#options.prepared : null;
    await prepared?.route(call);
    let worker: Peer | null = null;
    const place = async (session: Placeable & { readonly id?: string }) => {
      worker = await this.#options.placement.choose(call.membership.tenantId, session, session.id);
      // The request of a client is relayed. Other sessions move after their creation.
      if (worker === null || call.isAutomatic) return;
      // It would lead the request back here.
      prepared?.discard(call);
      throw new OwnedElsewhereError("the new session", worker);
    };
    const isPrepared = prepared?.has(call) === true;
    const plan = await this.plan(message, call, preset, isPrepared ? undefined : place);
    const withServers: AlsoStore = (record) => [...plan.storeServers(record.id), ...also(record)];
    const taken = (await prepared?.take(call, plan, withServers)) ?? null;
    if (isPrepared && taken === null) await place(plan.session);
    const runtime = taken ?? (await this.#create(call, plan.session, plan.events, withServers));
    return { session: await this.announceCreation(call, runtime, call.isAutomatic ? (worker ?? "any") : "later") };
  }

  /**
   * Checks the request for a new session, and applies the defaults. Changes nothing, except that it may register the repository.
   *
   * @param place called before the repository is asked
   */
  async plan(
    { name, branchHint, projectId, metadata, settings, instructions, ...given }: Omit<CreateSessionReceived, "type">,
    call: SessionCall,
    preset?: Preset,
    place?: (session: Placeable & { readonly id: string }) => Promise<void>,
  ): Promise<SessionPlan & { readonly storeServers: (sessionId: string) => Statement[] }> {
    checkSettingFields(settings);
    const { tenantId, userId } = call.membership;
    const { catalogues, repositories, defaultsOf, approvers } = this.#options;
    if (modeChoices(settings).length > 0) await approvers.admit({ tenantId, userId, creator: userId, action: "choose the mode" });
    const defaults = projectId === undefined ? {} : await defaultsOf(tenantId, projectId);
    const agentType = given.agentType ?? defaults.agentType;
    if (agentType === undefined) throw invalidField("/agentType", "is required");
    (await catalogues.of(tenantId, agentType)).check(agentType);
    const id = preset?.id ?? randomUUID();
    const storeServers = await this.#options.mcpServers.forNewSession(call, agentType, given);
    const chosen = await chosenSource(given, (repository) => repositories.expand(repository, call));
    const wanted = chosen === undefined ? (defaults.source ?? null) : chosen;
    await place?.({ id, agentType, source: wanted });
    const naming = wanted && (await repositories.branchNaming(tenantId, wanted.repositoryId, userId));
    const branchOf = (sessionId: string) => sessionBranch(branchHint ?? (name === DEFAULT_NAME ? "" : name), sessionId, naming);
    const source = wanted && (await repositories.findSource(tenantId, wanted, branchOf(id)));
    const about = {
      id,
      source,
      name,
      projectId: projectId ?? null,
      metadata: metadata ?? {},
      instructions: instructions ?? null,
      cwd: null,
      visibility: given.visibility ?? (await this.#options.defaultVisibility(tenantId)),
      ...preset,
    };
    const hasServers = Object.keys(given.mcpServers ?? {}).length + (given.mcpServerNames?.length ?? 0) > 0;
    const scope = await this.#options.scopeOf(call, agentType, hasServers);
    const session = { agentType, ...about, createdBy: userId, ...scope };
    return { session, events: initialSettingsEvents({ agentType, settings, userId }, defaults), hasServers, storeServers, branchOf };
  }

  /** Returns the agent of a session that the gateway creates for somebody who has named none: that of the project, or the default one. */
  async defaultAgent(tenantId: string, projectId: string | undefined): Promise<string> {
    const { catalogues, defaultsOf } = this.#options;
    const defaults = projectId === undefined ? {} : await defaultsOf(tenantId, projectId);
    return defaults.agentType ?? (await catalogues.of(tenantId)).defaultType();
  }

  /** Creates a session together with the first events of its log and its uncommitted files, so that a crash cannot leave it without them. */
  #create(call: SessionCall, session: NewSession, events: readonly DurableEventBody[], also: AlsoStore): Promise<SessionRuntime> {
    const { sessions, storage, repositories } = this.#options;
    const { tenantId } = call.membership;
    const audit: AlsoStore = (record) => [creationEntry(call.actor, record)];
    const { source } = session;
    if (events.length === 0 && !source?.includeUncommitted) {
      return sessions.create(tenantId, session, (record) => [...audit(record), ...also(record)]);
    }
    const fill = async (record: SessionRecord, log: SessionLog) => {
      if (source?.includeUncommitted) await repositories.keepUncommitted(tenantId, record.id, source);
      if (events.length === 0) return null;
      for (const event of events) record.updatedAt = log.append(event).ts;
      record.lastSeq = log.lastSeq;
      await log.whenPersisted();
      await storage.applyWal({ sessionId: record.id });
      return null;
    };
    return sessions.createFrom(tenantId, session, audit, fill, also);
  }

  /** Announces a new session to the other connections of the tenant, and has its worker clone its repository. */
  async announceCreation(call: SessionCall, session: SessionRuntime, destination: Destination = "any"): Promise<Session> {
    const { id, source } = session.record;
    const runsHere = await this.#options.placement.settle(session, destination);
    if (runsHere && source !== null) this.#options.repositories.begin(call.membership.tenantId, id);
    return (await this.#announced(call, serializeSessionCreated, toSession(session.record))).session;
  }

  async renameSession({ name }: RenameSessionReceived, call: SessionCall) {
    return this.#announced(call, serializeSessionUpdated, (await this.#change(call, { name }, {})).session);
  }

  /**
   * Names a session after its first prompt, unless it has a name. Does not change its version, which counts the changes of users. The
   * connection that has prompted gets the name only by `session_activity`. Never rejects.
   */
  async nameAfter(prompt: string, session: SessionRuntime, tenantId: string): Promise<void> {
    const name = session.naming.nameFrom(prompt);
    if (name === null) return;
    const answer = session.nextAnswer();
    if (!(await this.#setName(name, session, tenantId, [...session.naming.excludedClients]))) return;
    this.#options.activity.changed(tenantId, session);
    void this.#improveName(prompt, answer, session, tenantId);
  }

  /** Replaces an automatic name by the title that the agent has reported. Never rejects. */
  async takeTitle(title: string, session: SessionRuntime, tenantId: string): Promise<void> {
    const { storage, activity, logger } = this.#options;
    const sessionId = session.record.id;
    session.runningRequests++;
    try {
      const query = await upToDateQuery(storage, sessionId);
      await session.naming.recall(() => readFirstPrompt(query));
      const name = session.naming.nameFromTitle(title, [...NOTE_OPENINGS, ...(await readLatestPrompts(query))]);
      if (name !== null && (await this.#setName(name, session, tenantId))) activity.changed(tenantId, session);
    } catch (error) {
      logger.warn({ tenantId, sessionId, error }, "naming a session failed");
    } finally {
      session.runningRequests--;
    }
  }

  /** Replaces the name from the first prompt by that of a model, if there is one and no user has named the session meanwhile. */
  async #improveName(prompt: string, answered: Promise<string | null>, session: SessionRuntime, tenantId: string): Promise<void> {
    const { titleFor, activity, logger } = this.#options;
    const answer = await answered;
    if (answer === null || !session.naming.isNamedByPrompt) return;
    session.runningRequests++;
    try {
      const written = await titleFor(tenantId, session.record, { prompt, answer }, AbortSignal.timeout(TITLE_MS));
      const name = promptTitle(written?.trim().replace(/^["'“„«]+|(?<!["'”“».])["'”“».]+$/g, "") ?? "");
      if (name === null || !session.naming.isNamedByPrompt) return;
      if (await this.#setName(name, session, tenantId)) activity.changed(tenantId, session);
    } catch (error) {
      logger.warn({ tenantId, sessionId: session.record.id, error }, "no model has named a session");
    } finally {
      session.runningRequests--;
    }
  }

  /** Names a session, unless a user has named it in the meantime. Never rejects. */
  async #setName(name: string, session: SessionRuntime, tenantId: string, exceptClients: readonly string[] = []): Promise<boolean> {
    const { record } = session;
    const { storage, broadcaster, logger } = this.#options;
    try {
      const isChanged = await this.#changes.run(record.id, async () => {
        if (!session.naming.isAutomatic || name === record.name) return false;
        const naming = replaceName(record, name);
        await storage.transact({ kind: "registry", tenantId }, [naming, changeEntry(BY_GATEWAY, record, { ...record, name })]);
        record.name = name;
        return true;
      });
      if (!isChanged) return false;
    } catch (error) {
      // The session was deleted or renamed in the meantime.
      if (!isConditionFailure(error)) logger.warn({ tenantId, sessionId: record.id, error }, "naming a session failed");
      return false;
    }
    void broadcaster.announceEverywhere(textFrame(serializeSessionUpdated({ session: toSession(record) })), {
      ...audienceOf(tenantId, record),
      exceptClients,
    });
    return true;
  }

  /** @param also see `createSession` */
  archiveSession(_message: ArchiveSessionReceived, call: SessionCall, also?: AlsoStore) {
    return this.#archive(call, () => this.#change(call, { archived: true }, {}, also));
  }

  /** Archives a session and keeps its `updatedAt`, from which retention counts. */
  archiveUnused(call: SessionCall): Promise<{ session: Session }> {
    const { record } = call.session;
    const change = () => this.#changeNow(call, { archived: true }, () => [], { now: record.updatedAt });
    return this.#archive(call, () => this.#changes.run(record.id, change));
  }

  async #archive(call: SessionCall, change: () => Promise<VersionedSession>): Promise<{ session: Session }> {
    const { session } = call;
    if (session.record.archived) return { session: toSession(session.record) };
    session.assertNotBusy();
    await session.close("archived");
    try {
      await this.#options.repositories.end(session.record.id);
      // Its terminals and background commands have written until now.
      await session.workspace.storeOrWarn();
      const changed = await change();
      this.#options.onArchived({ tenantId: call.membership.tenantId, sessionId: session.record.id });
      return await this.#announced(call, serializeSessionArchived, changed.session);
    } catch (error) {
      session.reopen();
      throw error;
    }
  }

  /** @param also see `createSession` */
  async unarchiveSession(_message: UnarchiveSessionReceived, call: SessionCall, also?: AlsoStore) {
    const { session } = call;
    if (!session.record.archived) return { session: toSession(session.record) };
    const changed = await this.#change(call, { archived: false }, {}, also);
    session.reopen();
    return this.#announced(call, serializeSessionUnarchived, changed.session);
  }

  async deleteSession({ sessionId }: DeleteSessionReceived, call: SessionCall, preconditions: Preconditions = {}) {
    const { session, membership } = call;
    if (session.record.createdBy !== membership.userId) {
      requirePermission(membership, "session:delete", "Somebody else has created the session. ");
    }
    const begin = () => {
      checkSession(preconditions, session);
      return { deletion: this.#options.remover.remove(call) };
    };
    // Preconditions refer to the version after the changes that are under way.
    const { deletion } = hasPreconditions(preconditions) ? await this.#changes.run(sessionId, async () => begin()) : begin();
    // `/acp` does not count its requests.
    session.runningRequests++;
    await deletion.finally(() => session.runningRequests--);
    this.#options.activity.deleted(call.membership.tenantId, sessionId);
    const frame = textFrame(serializeSessionDeleted({ sessionId }));
    const { broadcaster } = this.#options;
    const announced = broadcaster.announceEverywhere(
      frame,
      { ...audienceOf(call.membership.tenantId, session.record), sessionId },
      call.connection,
    );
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
   * @returns the session and its version directly after this change
   * @throws GatewayError VERSION_CONFLICT, PRECONDITION_FAILED
   */
  async update(call: SessionCall, change: SessionChange, preconditions: Preconditions): Promise<VersionedSession> {
    const changed = await this.#change(call, change, preconditions);
    await this.#announced(call, serializeSessionUpdated, changed.session);
    return changed;
  }

  /** Changes who sees a session in the gateway's own name, and announces it. */
  async changeAudience(
    tenantId: string,
    session: SessionRuntime,
    decide: (record: SessionRecord) => Pick<SessionChange, "visibility" | "members">,
  ): Promise<void> {
    const call = { membership: { tenantId }, session, actor: BY_GATEWAY, connection: null };
    const changed = await this.#changeAccess(call, () => this.#changeNow(call, decide(session.record), () => []));
    await this.#announced(call, serializeSessionUpdated, changed.session);
  }

  /**
   * Changes who is invited to a session, and announces it.
   *
   * @param decide returns the new members; the same array for no change
   * @param isOpening whether an administrator adds themselves
   */
  async changeMembers(
    call: SessionCall,
    decide: (record: SessionRecord) => readonly string[],
    isOpening = false,
  ): Promise<VersionedSession> {
    const { record } = call.session;
    return this.#changeAccess(call, async () => {
      const members = decide(record);
      if (members === record.members) return { session: toSession(record), version: record.version };
      const changed = await this.#changeNow(call, { members }, () => [], { isOpening });
      await this.#announced(call, serializeSessionUpdated, changed.session);
      return changed;
    });
  }

  /**
   * Changes the row and the record of a session.
   *
   * @param also see `createSession`
   * @throws GatewayError VERSION_CONFLICT
   */
  #change(call: SessionCall, change: SessionChange, preconditions: Preconditions, also: AlsoStore = () => []): Promise<VersionedSession> {
    const { session } = call;
    const run = () => {
      checkSession(preconditions, session);
      if ((change.visibility ?? session.record.visibility) !== session.record.visibility) requireSharing(call);
      if (change.name !== undefined) session.naming.keepName();
      return this.#changeNow(call, change, also);
    };
    return change.visibility === undefined ? this.#changes.run(session.record.id, run) : this.#changeAccess(call, run);
  }

  /** Runs a change that may affect who sees the session, and so its attempts. */
  #changeAccess({ membership, session: { record } }: ChangeCall, run: () => Promise<VersionedSession>): Promise<VersionedSession> {
    return this.#changes.run(record.id, () => this.#options.attemptAccess.exclusively(membership.tenantId, record, run));
  }

  async #changeNow(
    call: ChangeCall,
    change: SessionChange,
    also: AlsoStore,
    { isOpening = false, now = this.#options.now() } = {},
  ): Promise<VersionedSession> {
    const { record } = call.session;
    const { tenantId } = call.membership;
    const { storage, accessChanges, attemptAccess } = this.#options;
    const changed = { ...record };
    applyChange(changed, change, now);
    const isAboutAccess = changesAccess(record, changed);
    const readers = readersOf(record);
    const following = isAboutAccess ? await accessChanges.statementsFor(tenantId, changed, call.actor === BY_GATEWAY) : [];
    const attempts = isAboutAccess ? await attemptAccess.follow(tenantId, call.actor, changed) : null;
    try {
      await storage.transact({ kind: "registry", tenantId }, [
        updateSession(record.id, change, now),
        changeEntry(call.actor, record, changed, isOpening),
        ...following,
        ...(attempts?.statements ?? []),
        ...also(changed),
      ]);
    } catch (error) {
      throw isConditionFailure(error) ? sessionNotFound(record.id) : error;
    }
    applyChange(record, change, now);
    const result = { session: toSession(record), version: record.version };
    if (isAboutAccess) await Promise.all([accessChanges.announce(tenantId, call.session, readers), attempts?.announce()]);
    return result;
  }

  /** Sends an event about a session to the other connections that can see it. */
  async #announced(call: ChangeCall, serialize: (event: { session: Session }) => string, session: Session): Promise<{ session: Session }> {
    const { membership, connection } = call;
    await this.#options.broadcaster.announceEverywhere(
      textFrame(serialize({ session })),
      audienceOf(membership.tenantId, session),
      connection,
    );
    return { session };
  }
}

/** Checks the preconditions of a write. A session that is being deleted has no version that they could name. */
function checkSession(preconditions: Preconditions, { record, deletion }: SessionRuntime): void {
  if (deletion !== null && hasPreconditions(preconditions)) throw sessionNotFound(record.id);
  checkPreconditions(preconditions, record.version, "session");
}
