import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { LIVE_SESSION_STATUS } from "../../generated/gateway/state-machines.ts";
import type { DurableEvent, PendingRequest } from "../../generated/gateway/types.ts";
import type { EventLog } from "../../log/event-log.ts";
import type { AgentCatalogue } from "../agents/catalogue.ts";
import type { TurnCredits } from "../billing/turn-charges.ts";
import { Elsewhere } from "../foundation/gateways.ts";
import { replaceFile } from "../foundation/replace-file.ts";
import { closedTenant, type TenantGate } from "../platform/tenant-gate.ts";
import { GatewayError } from "../request/gateway-error.ts";
import { BY_GATEWAY } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { OpenTurns } from "../storage/session-database.ts";
import type { Storage } from "../storage/storage.ts";
import type { Uploads } from "../uploads/uploads.ts";
import { FileVersions } from "../workspace/file-versions.ts";
import { copyKeptFile, keepFileOfAgent } from "../workspace/kept-files.ts";
import { StagedRestore } from "../workspace/staged-restore.ts";
import { nullIfMissing } from "../workspace/workspace-path.ts";
import type { AgentEnvironment } from "./agent/agent-driver.ts";
import type { SettingsEventType } from "./agent/last-settings.ts";
import type { Provisions } from "./agent/provisions.ts";
import type { AttachmentStore } from "./attached-media.ts";
import { EarlierConversation } from "./history/earlier-conversation.ts";
import type { Query } from "./history/history.ts";
import { readOpenTurn } from "./history/read-open-turn.ts";
import type { AgentHosts } from "./hosting/agent-hosts.ts";
import { readRunningTurn } from "./hosting/read-running-turn.ts";
import { SessionLog } from "./log/session-log.ts";
import type { SessionOwners } from "./session-owners.ts";
import { fromRow, insertSession, type NewSession, newRecord, type SessionRecord, type SessionRow } from "./session-record.ts";
import { SessionRuntime, type SessionRuntimeOptions } from "./session-runtime.ts";
import type { ReadTurn } from "./state/open-turn.ts";

/** Number of sessions kept in memory. Beyond it, idle sessions are dropped. */
const MAX_CACHED_SESSIONS = 10_000;
/** Interval of checks whether a session that is handed over has committed everything, in ms. */
const SETTLE_MS = 10;
const NO_TURNS = { queued: [], withdrawn: [], hadTurns: false, hasRunTurns: false };

export interface SessionDirectoryOptions {
  storage: Storage;
  gate: TenantGate;
  uploads: Pick<Uploads, "use" | "read" | "withLocalFile">;
  log: EventLog;
  catalogue: AgentCatalogue;
  provisions: Pick<Provisions, "collect">;
  hosts: Pick<AgentHosts, "own" | "take" | "has" | "discard" | "podium">;
  creditsFor: (record: SessionRecord, tenantId: string) => TurnCredits;
  /** Releases credits reserved for turns that are no longer open. `openTurns` yields null if the open turns of a session cannot be read. */
  releaseCredits: (tenantId: string, openTurns: (sessionId: string) => Promise<ReadonlySet<string> | null>, only?: string) => Promise<void>;
  /** Absent for a gateway that is alone. */
  owners?: SessionOwners | undefined;
  /** Whether a client is subscribed to the session, which therefore has to stay in memory. */
  isWatched: (sessionId: string) => boolean;
  now: () => number;
  /** See `SessionRuntimeOptions.onTurn`. */
  onTurn: (tenantId: string, record: SessionRecord, turnId: string) => (outcome: string) => void;
  /** Called when the activity of a session has changed. */
  onActivity: (tenantId: string, session: SessionRuntime) => void;
  /** See `SessionRuntimeOptions.onQueued`. */
  onQueued: (sessionId: string, ...queued: Parameters<SessionRuntimeOptions["onQueued"]>) => void;
  warn: (tenantId: string, sessionId: string, message: string, error: unknown) => void;
}

/** Finds and creates sessions, and keeps those in use in memory. */
export class SessionDirectory {
  readonly #options: SessionDirectoryOptions;
  readonly #keepers: ((sessionId: string) => boolean)[] = [];
  readonly #tenants = new Map<string, Promise<void>>();
  readonly #sessions = new Map<string, Promise<SessionRuntime>>();
  /** In a cluster: sessions that are being handed over. */
  readonly #leaving = new Map<string, Promise<unknown>>();
  #isDraining = false;
  /** In a cluster: sessions that the registry may have, but that are not complete. */
  readonly #creating = new Map<string, Promise<unknown>>();
  /** In a cluster: time at which each session was last found, on the clock of `performance.now()`. */
  readonly #usedAt = new Map<string, number>();

  constructor(options: SessionDirectoryOptions) {
    this.#options = options;
  }

  /** Opens the registries of all tenants, which resumes the turns that were queued when the gateway exited. */
  async openAll(): Promise<void> {
    // A failure has been logged, and must not affect other tenants.
    for (const tenantId of await this.tenants()) {
      await this.openTenant(tenantId)
        .then(() => this.#recoverWithoutOwner(tenantId))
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
    const { storage, gate } = this.#options;
    const names = (await readdir(storage.layout.tenants).catch(nullIfMissing)) ?? [];
    return names.filter((name) => existsSync(storage.layout.registry(name)) && !gate.isPurged(name));
  }

  /** Whether the gate admits a tenant. */
  isActive(tenantId: string): boolean {
    return this.#options.gate.isActive(tenantId);
  }

  /**
   * Whether a tenant exists. Call it before a tenant is opened for a request without a token, because opening creates it.
   *
   * @throws GatewayError TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  async hasTenant(tenantId: string): Promise<boolean> {
    this.#options.gate.check(tenantId);
    return (await this.tenants()).includes(tenantId);
  }

  /** Stops the running turns of a tenant that the gate rejects, and ends its agents. Queued turns wait. */
  async stopTenant(tenantId: string): Promise<void> {
    // A failure has been logged.
    await this.#tenants.get(tenantId)?.catch(() => undefined);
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
    await this.#recoverWithoutOwner(tenantId);
  }

  /** Drops a stopped tenant and its sessions from memory. */
  async forgetTenant(tenantId: string): Promise<void> {
    for (const { record } of await this.ofTenant(tenantId)) this.forget(tenantId, record.id);
    this.#tenants.delete(tenantId);
  }

  /**
   * Opens the registry of a tenant, and recovers the sessions that a restart of the gateway interrupted.
   *
   * @throws StorageError if the registry cannot be opened; GatewayError TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  openTenant(tenantId: string): Promise<void> {
    const closed = this.#options.gate.closedState(tenantId);
    if (closed !== undefined) return Promise.reject(closedTenant(closed));
    let opened = this.#tenants.get(tenantId);
    if (opened === undefined) {
      opened = this.#open(tenantId);
      this.#tenants.set(tenantId, opened);
      opened.catch((error: unknown) => {
        // Retry next time: the registry may be repaired while the gateway is running.
        this.#tenants.delete(tenantId);
        this.#options.warn(tenantId, "", "opening the registry of a tenant failed", error);
      });
    }
    return opened;
  }

  /**
   * Creates a session. Only its row in the registry is written to disk.
   *
   * @param also returns further statements of the same transaction
   */
  create(tenantId: string, session: NewSession, also: (record: SessionRecord) => Statement[] = () => []): Promise<SessionRuntime> {
    return this.#register(tenantId, session, also, (record) => {
      const runtime = this.#runtime(tenantId, record, new SessionLog(this.#options.log, tenantId, record.id, 0), NO_TURNS, true);
      this.#cache(tenantId, record.id, Promise.resolve(runtime));
      return runtime;
    });
  }

  /**
   * Creates a session whose log starts with a copy of another session's log. If the gateway is killed meanwhile, the session is deleted when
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
    const copying = (isCopying: number, id: string) => ({
      sql: "UPDATE sessions SET is_copying = ? WHERE id = ?",
      params: [isCopying, id],
    });
    const complete = async (record: SessionRecord) => {
      const log = new SessionLog(this.#options.log, tenantId, record.id, 0);
      try {
        const openTurn = await fill(record, log);
        const runtime = this.#runtime(tenantId, record, log, NO_TURNS, false);
        runtime.endForkedTurn(openTurn);
        this.#cache(tenantId, record.id, Promise.resolve(runtime));
        await log.whenCommitted(log.lastSeq);
        await this.#options.storage.transact({ kind: "registry", tenantId }, [copying(0, record.id), ...keep(record)]);
        return runtime;
      } catch (error) {
        this.#sessions.delete(keyOf(tenantId, record.id));
        await log.recordDeletion(BY_GATEWAY);
        this.forget(tenantId, record.id);
        throw error;
      }
    };
    return this.#register(tenantId, session, (created) => [copying(1, created.id), ...also(created)], complete);
  }

  async #register(
    tenantId: string,
    session: NewSession,
    also: (record: SessionRecord) => Statement[],
    complete: (record: SessionRecord) => SessionRuntime | Promise<SessionRuntime>,
  ): Promise<SessionRuntime> {
    const { storage, owners, now } = this.#options;
    await this.openTenant(tenantId);
    const record = newRecord(randomUUID(), session, now());
    const insert = () => storage.transact({ kind: "registry", tenantId }, [insertSession(record), ...also(record)]);
    if (owners === undefined) return insert().then(() => complete(record));
    const key = keyOf(tenantId, record.id);
    const creating = owners.create(tenantId, record.id, insert).then(() => complete(record));
    this.#creating.set(key, creating);
    return creating.finally(() => this.#creating.delete(key));
  }

  /**
   * Finds a session of a tenant.
   *
   * @throws GatewayError SESSION_NOT_FOUND, also for a session of another tenant; Elsewhere if another gateway owns it
   */
  async find(tenantId: string, sessionId: string): Promise<SessionRuntime> {
    await this.openTenant(tenantId);
    return this.#load(tenantId, sessionId);
  }

  /** The session if it is in memory; does not load it. */
  loaded(tenantId: string, sessionId: string): Promise<SessionRuntime> | undefined {
    return this.#sessions.get(keyOf(tenantId, sessionId));
  }

  /** All sessions in memory. */
  all(): Promise<SessionRuntime[]> {
    return withoutFailed([...this.#sessions.values()]);
  }

  /** The sessions of a tenant in memory. */
  ofTenant(tenantId: string): Promise<SessionRuntime[]> {
    const prefix = keyOf(tenantId, "");
    return withoutFailed([...this.#sessions].flatMap(([key, session]) => (key.startsWith(prefix) ? [session] : [])));
  }

  /** Lets no session start a further turn, including those that are loaded later. Returns the sessions in memory. */
  async drain(): Promise<SessionRuntime[]> {
    this.#isDraining = true;
    const sessions = await this.all();
    for (const session of sessions) session.drain();
    return sessions;
  }

  /** Drops a session from memory, and leaves it to the gateway that needs it next. All its events must be committed. */
  forget(tenantId: string, sessionId: string): void {
    void this.#release(tenantId, sessionId);
  }

  /** Ends the agent of a drained session in which no turn runs, and leaves the session to other gateways. Requests for it wait meanwhile. */
  handOver(session: SessionRuntime): Promise<void> {
    const { tenantId, id } = session.log;
    const key = keyOf(tenantId, id);
    const leave = async () => {
      await this.#creating.get(key)?.catch(() => undefined);
      await session.close(session.state.closing ?? "shutdown");
      // A request that found the session earlier may still write.
      while (!session.isSettled) await delay(SETTLE_MS, undefined, { ref: false });
      await this.#options.log.flush();
      await this.#release(tenantId, id);
    };
    const leaving = leave().finally(() => this.#leaving.delete(key));
    this.#leaving.set(key, leaving);
    return leaving;
  }

  /** Leaves the sessions without activity and subscribers to other gateways. @param restMs time since they were last found */
  async releaseResting(restMs: number): Promise<void> {
    const releasing: Promise<void>[] = [];
    for (const session of await this.all()) {
      const { tenantId, id } = session.log;
      const usedAt = this.#usedAt.get(keyOf(tenantId, id));
      if (usedAt !== undefined && performance.now() - usedAt >= restMs && this.#rests(session)) releasing.push(this.#release(tenantId, id));
    }
    await Promise.all(releasing);
  }

  /** Keeps the sessions in memory, and with this gateway, for which a function returns true. */
  keepWhile(isBusy: (sessionId: string) => boolean): void {
    this.#keepers.push(isBusy);
  }

  #rests(session: SessionRuntime): boolean {
    const { tenantId, id } = session.log;
    if (this.#keepers.some((isBusy) => isBusy(id))) return false;
    return session.canUnload && !this.#options.isWatched(id) && !this.#creating.has(keyOf(tenantId, id));
  }

  /** Never rejects. */
  async #release(tenantId: string, sessionId: string): Promise<void> {
    const { owners, warn } = this.#options;
    const key = keyOf(tenantId, sessionId);
    const loaded = this.#sessions.get(key);
    this.#sessions.delete(key);
    if (owners === undefined) return;
    this.#usedAt.delete(key);
    // A request that still has the session must not write for the next owner.
    loaded?.then(({ log }) => log.close()).catch(() => undefined);
    await owners.release(tenantId, sessionId).catch((error: unknown) => warn(tenantId, sessionId, "releasing a session failed", error));
  }

  async #open(tenantId: string): Promise<void> {
    const { storage } = this.#options;
    const registry = { kind: "registry", tenantId } as const;
    await storage.transact(registry, []);
    // In a cluster, other gateways are running turns of the tenant. Each session is recovered when it is claimed.
    if (this.#options.owners !== undefined) return;
    await this.#deleteIncomplete(tenantId);
    await this.#releaseCredits(tenantId);
    await this.#recover(tenantId, await this.#interrupted(tenantId));
  }

  async #interrupted(tenantId: string): Promise<string[]> {
    const sql = "SELECT id FROM sessions WHERE status NOT IN ('inactive', 'error') OR queued_turns > 0";
    return (await this.#options.storage.query<{ id: string }>({ kind: "registry", tenantId }, sql, [])).map(({ id }) => id);
  }

  async #recover(tenantId: string, sessionIds: readonly string[]): Promise<void> {
    for (const id of sessionIds) {
      await this.#load(tenantId, id).catch((error: unknown) => {
        if (!(error instanceof Elsewhere)) this.#options.warn(tenantId, id, "recovering a session failed", error);
      });
    }
  }

  /** In a cluster: recovers the sessions that no takeover reaches, as after an import or a suspension. */
  async #recoverWithoutOwner(tenantId: string): Promise<void> {
    const { owners } = this.#options;
    if (owners !== undefined) await this.#recover(tenantId, await owners.withoutOwner(await this.#interrupted(tenantId)));
  }

  /** Deletes the forks that an earlier process has begun. Nobody was told of them. */
  async #deleteIncomplete(tenantId: string): Promise<void> {
    const { storage, log, warn } = this.#options;
    const sql = "SELECT id FROM sessions WHERE is_copying = 1";
    for (const { id } of await storage.query<{ id: string }>({ kind: "registry", tenantId }, sql, [])) {
      const deleting = new SessionLog(log, tenantId, id, 0).recordDeletion(BY_GATEWAY);
      await deleting.catch((error: unknown) => warn(tenantId, id, "deleting an incomplete fork failed", error));
    }
  }

  /** Releases credits of turns that are no longer open. On failure the credits stay reserved, and the tenant is opened all the same. */
  async #releaseCredits(tenantId: string, only?: string): Promise<void> {
    const { storage, hosts, releaseCredits, warn } = this.#options;
    const openTurns = async (sessionId: string) => {
      try {
        const { queued = [], running = null } = (await storage.hydrate(tenantId, sessionId)) ?? {};
        const continued = running !== null && hosts.has(sessionId) ? [running] : [];
        return new Set([...queued.map(({ turnId }) => turnId), ...continued]);
      } catch (error) {
        warn(tenantId, sessionId, "reading the open turns of a session failed", error);
        return null;
      }
    };
    await releaseCredits(tenantId, openTurns, only).catch((error: unknown) => warn(tenantId, "", "releasing credits failed", error));
  }

  #load(tenantId: string, sessionId: string): Promise<SessionRuntime> {
    const key = keyOf(tenantId, sessionId);
    const leaving = this.#isDraining ? this.#leaving.get(key) : undefined;
    const known = this.#sessions.get(key);
    if (known !== undefined && leaving === undefined) {
      if (this.#options.owners !== undefined) this.#usedAt.set(key, performance.now());
      return known;
    }
    const again = () => this.#load(tenantId, sessionId);
    const changing = leaving ?? this.#creating.get(key);
    if (changing !== undefined) return changing.then(again, again);
    const loading = this.#hydrate(tenantId, sessionId);
    this.#cache(tenantId, sessionId, loading);
    loading.catch(() => this.forget(tenantId, sessionId));
    return loading;
  }

  async #hydrate(tenantId: string, sessionId: string): Promise<SessionRuntime> {
    const { storage, owners } = this.#options;
    if ((await this.#row(tenantId, sessionId)) === undefined) throw sessionNotFound(sessionId);
    const hydrated = await (owners ?? storage).hydrate(tenantId, sessionId);
    if (hydrated !== null) await this.#finishRestore(tenantId, sessionId);
    const row = await this.#row(tenantId, sessionId);
    if (hydrated === null || row === undefined) throw sessionNotFound(sessionId);
    if (owners !== undefined) await this.#settleClaimed(tenantId, row, hydrated.row.lastSeq);
    const { running } = hydrated;
    const { status, lastSeq, inputTokens, outputTokens, cost, epoch } = hydrated.row;
    const record = { ...fromRow(row), status, lastSeq, inputTokens, outputTokens, cost, epoch };
    const runtime = this.#runtime(tenantId, record, new SessionLog(this.#options.log, tenantId, sessionId, lastSeq), hydrated, false);
    const wasInterrupted = running !== null || LIVE_SESSION_STATUS.has(status);
    const query: Query = (sql, params) => storage.query({ kind: "session", sessionId }, sql, params);
    const open = wasInterrupted ? await readOpenTurn(query) : null;
    const { hosts } = this.#options;
    // The entry of the agent may have changed since the former gateway started it.
    const canContinue = LIVE_SESSION_STATUS.has(status) && runtime.outlivesGateway;
    if (!canContinue) hosts.discard(sessionId);
    const former = hosts.take(sessionId);
    if (former !== null || (canContinue && status === "activating")) {
      const turn = open === null ? null : { ...(await readRunningTurn(query)), ...open, requests: open.requests as PendingRequest[] };
      await runtime.continue(former, turn);
    } else {
      runtime.recover(open);
    }
    runtime.resume();
    return runtime;
  }

  /** Does for a session that was claimed what `#open` does for all. @throws GatewayError SESSION_NOT_FOUND for an incomplete fork */
  async #settleClaimed(tenantId: string, row: SessionRow, lastSeq: number): Promise<void> {
    if (row.is_copying === 0) return this.#releaseCredits(tenantId, row.id);
    await new SessionLog(this.#options.log, tenantId, row.id, lastSeq).recordDeletion(BY_GATEWAY);
    throw sessionNotFound(row.id);
  }

  /** Completes a restore of files that an earlier process has begun. */
  async #finishRestore(tenantId: string, sessionId: string): Promise<void> {
    const { storage, warn } = this.#options;
    const isCommitted = async (afterSeq: number) => {
      const sql = "SELECT seq FROM events WHERE seq > ? AND type IN ('session_rewound', 'file_restored') LIMIT 1";
      return (await storage.query({ kind: "session", sessionId }, sql, [afterSeq])).length > 0;
    };
    await StagedRestore.finish(storage.layout, sessionId, isCommitted, (message, error) => warn(tenantId, sessionId, message, error));
  }

  async #row(tenantId: string, sessionId: string): Promise<SessionRow | undefined> {
    const [row] = await this.#options.storage.query<SessionRow>({ kind: "registry", tenantId }, "SELECT * FROM sessions WHERE id = ?", [
      sessionId,
    ]);
    return row;
  }

  #runtime(
    tenantId: string,
    record: SessionRecord,
    log: SessionLog,
    openTurns: SessionRuntimeOptions["openTurns"] & Pick<OpenTurns, "hasRunTurns">,
    isNew: boolean,
  ): SessionRuntime {
    const { storage, catalogue, hosts, creditsFor, now, onTurn, onActivity, onQueued } = this.#options;
    // In a cluster, agents end with their gateway, because another one takes its sessions over.
    const entry = this.#options.owners === undefined ? catalogue.outliving(record.agentType) : null;
    const warn = (message: string, error: unknown) => this.#options.warn(tenantId, record.id, message, error);
    const files = new FileVersions(storage, record.id, { isNew, hasRunTurns: openTurns.hasRunTurns });
    const runtime = new SessionRuntime({
      record,
      log,
      openTurns,
      readLastEvent: isNew ? undefined : (type) => this.#lastEvent(record.id, type),
      findTurn: isNew ? undefined : (clientTurnId) => this.#findTurn(record.id, clientTurnId),
      credits: creditsFor(record, tenantId),
      onTurn: (turnId) => onTurn(tenantId, record, turnId),
      onActivity: (session) => onActivity(tenantId, session),
      onQueued: (...queued) => onQueued(record.id, ...queued),
      now,
      attachments: this.#attachments(tenantId, record.id, warn),
      hosting: entry === null ? null : { hosts, entry, conversation: new EarlierConversation(storage, record.id) },
      driver: {
        agent: catalogue.driven(record.agentType),
        files,
        pathOf: (hash) => storage.layout.blob(record.id, hash),
        prepareWorkspace: (signal) => this.#prepareWorkspace(tenantId, record, files, signal, warn),
        warn,
      },
    });
    if (this.#isDraining) runtime.drain();
    return runtime;
  }

  async #lastEvent(sessionId: string, type: SettingsEventType): Promise<DurableEvent | undefined> {
    const [row] = await this.#options.storage.query<{ json: string }>(
      { kind: "session", sessionId },
      "SELECT json FROM events WHERE type = ? ORDER BY seq DESC LIMIT 1",
      [type],
    );
    return row === undefined ? undefined : (JSON.parse(row.json) as DurableEvent);
  }

  #attachments(tenantId: string, sessionId: string, warn: (message: string, error: unknown) => void): AttachmentStore {
    const { storage, uploads } = this.#options;
    return {
      keepFile: (bytes) => keepFileOfAgent(storage.layout, sessionId, bytes, warn),
      useUpload: (fileId) => uploads.use(tenantId, fileId),
      readUpload: (file) => buffer(uploads.read(tenantId, file)),
      keepUpload: (file) => uploads.withLocalFile(tenantId, file, (path) => copyKeptFile(storage.layout, sessionId, file.hash, path)),
    };
  }

  async #findTurn(sessionId: string, clientTurnId: string): Promise<string | undefined> {
    const { storage } = this.#options;
    await storage.applyJournal({ sessionId });
    const [row] = await storage.query<{ turn_id: string }>(
      { kind: "session", sessionId },
      "SELECT turn_id FROM turns WHERE client_turn_id = ?",
      [clientTurnId],
    );
    return row?.turn_id;
  }

  async #prepareWorkspace(
    tenantId: string,
    session: SessionRecord,
    files: FileVersions,
    signal: AbortSignal,
    warn: (message: string, error: unknown) => void,
  ): Promise<AgentEnvironment> {
    const { provisions, storage } = this.#options;
    const { id: sessionId } = session;
    const { layout } = storage;
    const workspace = layout.workspace(sessionId);
    await mkdir(workspace, { recursive: true });
    const memory = layout.agentMemory(sessionId);
    const filesPlaced = (folder: string) => files.captureBaseline(folder, signal);
    const provided = await provisions.collect({ tenantId, session, workspace, filesPlaced, signal });
    // Without a baseline, the first turn reports the files as created.
    await files.captureFirstBaseline(signal).catch((error: unknown) => warn("storing the first versions of files failed", error));
    return {
      sessionId,
      provisions: provided,
      workspace,
      signal,
      memory: { read: () => readFile(memory, "utf8").catch(nullIfMissing), write: (text) => replaceFile(memory, text) },
      conversation: new EarlierConversation(storage, sessionId),
      keepFile: (bytes) => keepFileOfAgent(layout, sessionId, bytes, warn),
      warn: (message, detail) => warn(message, detail),
    };
  }

  #cache(tenantId: string, sessionId: string, session: Promise<SessionRuntime>): void {
    this.#sessions.set(keyOf(tenantId, sessionId), session);
    if (this.#options.owners !== undefined) this.#usedAt.set(keyOf(tenantId, sessionId), performance.now());
    if (this.#sessions.size > MAX_CACHED_SESSIONS) void this.#dropIdleSession();
  }

  /** Drops the session that was loaded first among those without activity and subscribers. */
  async #dropIdleSession(): Promise<void> {
    for (const loading of this.#sessions.values()) {
      const session = await loading.catch(() => undefined);
      if (session !== undefined && this.#rests(session)) return this.forget(session.log.tenantId, session.record.id);
    }
  }
}

async function withoutFailed(loading: readonly Promise<SessionRuntime>[]): Promise<SessionRuntime[]> {
  const settled = await Promise.allSettled(loading);
  return settled.flatMap((session) => (session.status === "fulfilled" ? [session.value] : []));
}

function keyOf(tenantId: string, sessionId: string): string {
  return `${tenantId}/${sessionId}`;
}

/** The error for a session that does not exist or belongs to another tenant. Both look the same to the client. */
export function sessionNotFound(sessionId: string): GatewayError {
  return new GatewayError("SESSION_NOT_FOUND", "Session not found.", { sessionId });
}
