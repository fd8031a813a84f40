import { randomUUID } from "node:crypto";
import { closedTenant } from "../../core/platform/tenant-gate.ts";
import type { Person } from "../../core/request/membership.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { sessionNotFound, visibleTo } from "../errors.ts";
import { SessionLog } from "../log/session-log.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { DirectoryServices } from "../session-hooks.ts";
import { type NewSession, newRecord, type SessionRecord } from "../session-record.ts";
import { insertSession, readSession, setSessionFields, tenantsWithLiveSessions } from "../session-store.ts";
import type { ReadTurn } from "../state/open-turn.ts";
import { RestartRecovery } from "./restart-recovery.ts";
import { SessionLoader } from "./session-loader.ts";
import { SessionMemory } from "./session-memory.ts";

const NO_TURNS = { queued: [], withdrawn: [], hadTurns: false, hasRunTurns: false };

/** Finds and creates sessions, and keeps those in use in memory. */
export class SessionDirectory {
  readonly recovery: RestartRecovery;
  readonly #services: DirectoryServices;
  readonly #tenants = new Map<string, Promise<void>>();
  readonly #loader: SessionLoader;
  readonly #memory: SessionMemory;

  constructor(services: DirectoryServices) {
    this.#services = services;
    this.#loader = new SessionLoader(services);
    this.#memory = new SessionMemory(services);
    this.recovery = new RestartRecovery({
      ...services,
      loader: this.#loader,
      load: (tenantId, sessionId) => this.#load(tenantId, sessionId),
    });
  }

  /** Resumes the turns that were queued when the gateway exited, and the agents that have outlived it. */
  async openAll(): Promise<void> {
    // A failure has been logged, and must not affect other tenants. `openTenant` rejects those that are not active.
    for (const tenantId of await tenantsWithLiveSessions(this.#services.storage)) {
      await this.openTenant(tenantId)
        .then(() => this.recovery.resumeTenant(tenantId))
        .catch(() => undefined);
    }
  }

  /** Lists the tenants that can be used. */
  async tenants(): Promise<string[]> {
    return (await this.storedTenants()).filter((tenantId) => this.isActive(tenantId));
  }

  /**
   * Lists the tenants whose data is kept, including suspended and archived ones. Other files than a registry in the folder of a removed tenant
   * do not create it again.
   */
  async storedTenants(): Promise<string[]> {
    const { storage, gate } = this.#services;
    return (await storage.registries()).filter((name) => !gate.isPurged(name));
  }

  /** Whether `storedTenants` lists a tenant. */
  async isStored(tenantId: string): Promise<boolean> {
    const { storage, gate } = this.#services;
    return (await storage.listsRegistry(tenantId)) && !gate.isPurged(tenantId);
  }

  /** Whether `tenants` lists a tenant. */
  async isUsable(tenantId: string): Promise<boolean> {
    return (await this.isStored(tenantId)) && this.isActive(tenantId);
  }

  /** Whether the gate admits a tenant. */
  isActive(tenantId: string): boolean {
    return this.#services.gate.isActive(tenantId);
  }

  /**
   * Whether a tenant exists. Call it before a tenant is opened for a request without a token, because opening creates it.
   *
   * @throws GatewayError TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  async hasTenant(tenantId: string): Promise<boolean> {
    this.#services.gate.check(tenantId);
    return this.isUsable(tenantId);
  }

  /** Stops the running turns of a tenant that the gate rejects, and ends its agents. Queued turns wait. */
  async stopTenant(tenantId: string): Promise<void> {
    // A failure has been logged.
    await this.#tenants.get(tenantId)?.catch(() => undefined);
    this.recovery.stopTenant(tenantId);
    const close = (session: SessionRuntime) => {
      const { closing } = session.state;
      // Archived and deleted sessions stay closed when the tenant is resumed.
      return session.close(closing === null || closing === "rewound" ? "suspended" : closing);
    };
    await Promise.all((await this.ofTenant(tenantId)).map(close));
  }

  /** Starts the turns that have waited while a tenant was stopped. */
  async resumeTenant(tenantId: string): Promise<void> {
    await this.openTenant(tenantId);
    for (const session of await this.ofTenant(tenantId)) if (session.state.closing === "suspended") session.reopen();
    await this.recovery.resumeTenant(tenantId);
  }

  /** Drops a stopped tenant and its sessions from memory. */
  async forgetTenant(tenantId: string): Promise<void> {
    for (const { record } of await this.ofTenant(tenantId)) this.forget(tenantId, record.id);
    this.#tenants.delete(tenantId);
  }

  /**
   * Opens the registry of a tenant, and recovers the sessions whose turns a restart of the gateway interrupted.
   *
   * @throws StorageError if the registry cannot be opened; GatewayError TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  openTenant(tenantId: string): Promise<void> {
    const closed = this.#services.gate.closedState(tenantId);
    if (closed !== undefined) return Promise.reject(closedTenant(closed));
    let opened = this.#tenants.get(tenantId);
    if (opened === undefined) {
      opened = this.#open(tenantId);
      this.#tenants.set(tenantId, opened);
      opened.catch((error: unknown) => {
        // Retry next time: the registry may be repaired while the gateway is running.
        this.#tenants.delete(tenantId);
        this.#services.logger.warn({ tenantId, error }, "opening the registry of a tenant failed");
      });
    }
    return opened;
  }

  /**
   * Creates a session. It gets a row in the registry, but no files yet.
   *
   * @param also returns further statements of the same transaction
   */
  create(tenantId: string, session: NewSession, also: (record: SessionRecord) => Statement[] = () => []): Promise<SessionRuntime> {
    return this.#register(tenantId, session, also, (record) => {
      this.#services.storage.expectEvents(record.id);
      const runtime = this.#loader.build(record, new SessionLog(this.#services.eventLog, tenantId, record.id, 0), NO_TURNS, true);
      this.#memory.add(tenantId, record.id, Promise.resolve(runtime));
      return runtime;
    });
  }

  /**
   * Creates a session whose log starts with events, for example a copy of another session's log. If the gateway is killed meanwhile, the session is deleted when
   * the tenant is opened.
   *
   * @param fill writes the log, updates the record and prepares the workspace; returns the turn that is open at the end of the copied
   * log
   * @param also see `create`
   * @param keep returns further statements of the transaction that completes the session
   */
  createFrom(
    tenantId: string,
    session: NewSession,
    also: (record: SessionRecord) => Statement[],
    fill: (record: SessionRecord, log: SessionLog) => Promise<ReadTurn | null>,
    keep: (record: SessionRecord) => Statement[],
  ): Promise<SessionRuntime> {
    const complete = async (record: SessionRecord) => {
      const log = new SessionLog(this.#services.eventLog, tenantId, record.id, 0);
      try {
        const openTurn = await fill(record, log);
        const runtime = this.#loader.build(record, log, NO_TURNS, log.lastSeq === 0);
        runtime.recovery.endForkedTurn(openTurn);
        this.#memory.add(tenantId, record.id, Promise.resolve(runtime));
        await Promise.all([log.whenCommitted(log.lastSeq), runtime.workspace.storeFolder()]);
        await this.#services.storage.transact({ kind: "registry", tenantId }, [
          setSessionFields(record.id, { isCopying: false }),
          ...keep(record),
        ]);
        return runtime;
      } catch (error) {
        // In a cluster, the claim stays until this function has ended.
        this.forget(tenantId, record.id);
        await log.recordDeletion(BY_GATEWAY);
        throw error;
      }
    };
    return this.#register(tenantId, session, (created) => [setSessionFields(created.id, { isCopying: true }), ...also(created)], complete);
  }

  async #register(
    tenantId: string,
    session: NewSession,
    also: (record: SessionRecord) => Statement[],
    complete: (record: SessionRecord) => SessionRuntime | Promise<SessionRuntime>,
  ): Promise<SessionRuntime> {
    const { storage, owners, now } = this.#services;
    await this.openTenant(tenantId);
    const record = newRecord(session.id ?? randomUUID(), session, now());
    const insert = () => storage.transact({ kind: "registry", tenantId }, [insertSession(record), ...also(record)]);
    if (owners === undefined) return insert().then(() => complete(record));
    return this.#memory.change(tenantId, record.id, () => owners.create(tenantId, record.id, insert).then(() => complete(record)));
  }

  /**
   * Finds a session of a tenant. If a restart interrupted it, the events that end its turn and its agent are committed by then.
   *
   * @throws GatewayError SESSION_NOT_FOUND, also for a session of another tenant; OwnedElsewhereError if another gateway owns it
   */
  async find(tenantId: string, sessionId: string): Promise<SessionRuntime> {
    await this.openTenant(tenantId);
    const session = await this.#load(tenantId, sessionId);
    if (session.recovery.pending === null) return session;
    await session.recovery.pending;
    // It may have been deleted or handed over meanwhile.
    return this.find(tenantId, sessionId);
  }

  /** Like `find`, for a caller. Everything that acts for somebody must use this, because `find` also returns private sessions. */
  async findFor({ tenantId, userId }: Person, sessionId: string): Promise<SessionRuntime> {
    return visibleTo(userId, await this.find(tenantId, sessionId));
  }

  /** The session if it is in memory; does not load it. */
  loaded(tenantId: string, sessionId: string): Promise<SessionRuntime> | undefined {
    return this.#memory.get(tenantId, sessionId);
  }

  /** Like `loaded`, but not while a gateway of a cluster loads the session. A takeover restores its files, which can take minutes. */
  arrived(tenantId: string, sessionId: string): Promise<SessionRuntime> | undefined {
    return this.#memory.arrived(tenantId, sessionId);
  }

  /** All sessions in memory. */
  all(): Promise<SessionRuntime[]> {
    return this.#memory.list();
  }

  /** The sessions of a tenant in memory. */
  ofTenant(tenantId: string): Promise<SessionRuntime[]> {
    return this.#memory.list(tenantId);
  }

  /** Lets no session start a further turn, including those that are loaded later. Returns the sessions in memory. */
  async drain(): Promise<SessionRuntime[]> {
    this.#loader.drain();
    const sessions = await this.all();
    for (const session of sessions) session.drain();
    return sessions;
  }

  /** Drops a session from memory, and leaves it to the gateway that needs it next. */
  forget(tenantId: string, sessionId: string): void {
    void this.#memory.release(tenantId, sessionId);
  }

  /** See `SessionMemory.handOver`. */
  handOver(session: SessionRuntime): Promise<void> {
    return this.#memory.handOver(session);
  }

  /** See `SessionMemory.releaseIdle`. */
  releaseIdle(restMs: number): Promise<void> {
    return this.#memory.releaseIdle(restMs);
  }

  /** Keeps the sessions in memory, and with this gateway, for which a function returns true. */
  keepWhile(isBusy: (sessionId: string) => boolean): void {
    this.#memory.keepWhile(isBusy);
  }

  /** See `SessionMemory.isKept`. */
  isKept(sessionId: string): boolean {
    return this.#memory.isKept(sessionId);
  }

  /** See `SessionMemory.isUnused`. */
  isUnused(session: SessionRuntime): boolean {
    return this.#memory.isUnused(session);
  }

  #load(tenantId: string, sessionId: string): Promise<SessionRuntime> {
    return this.#memory.find(tenantId, sessionId, () => this.#loader.load(tenantId, sessionId));
  }

  async #open(tenantId: string): Promise<void> {
    await this.#services.storage.transact({ kind: "registry", tenantId }, []);
    await Promise.all([this.#services.usageLimits.load(tenantId), this.#services.hooks.onTenantOpened(tenantId)]);
    await this.recovery.openTenant(tenantId);
  }
}

/** Finds the records of sessions without loading the sessions, and so without owning them in a cluster. */
export class SessionRecords {
  readonly #storage: Pick<Storage, "query">;
  readonly #sessions: Pick<SessionDirectory, "openTenant" | "loaded">;

  constructor(storage: Pick<Storage, "query">, sessions: Pick<SessionDirectory, "openTenant" | "loaded">) {
    this.#storage = storage;
    this.#sessions = sessions;
  }

  /**
   * Returns the record of a session. Its status and counters may be out of date.
   *
   * @throws GatewayError SESSION_NOT_FOUND, also for a session of another tenant
   */
  async find(tenantId: string, sessionId: string): Promise<{ readonly record: SessionRecord }> {
    await this.#sessions.openTenant(tenantId);
    // A failure to load it is reported to the caller who needs the session itself.
    const loaded = await this.#sessions.loaded(tenantId, sessionId)?.catch(() => undefined);
    if (loaded !== undefined) return loaded;
    const record = await readSession(this.#storage, tenantId, sessionId);
    if (record === null) throw sessionNotFound(sessionId);
    return { record };
  }

  /** See `SessionFinder`. */
  async findFor({ tenantId, userId }: Person, sessionId: string): Promise<{ readonly record: SessionRecord }> {
    return visibleTo(userId, await this.find(tenantId, sessionId));
  }
}
