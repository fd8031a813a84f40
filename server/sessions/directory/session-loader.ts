import { LIVE_SESSION_STATUS } from "../../../generated/gateway/state-machines.ts";
import type { PendingRequest } from "../../../generated/gateway/types.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { StagedRestore } from "../../files/workspace/versions/staged-restore.ts";
import { needsSlot } from "../agent/limit/agent-limit.ts";
import { sessionNotFound } from "../errors.ts";
import type { Query } from "../history/history.ts";
import { readPendingWork } from "../history/pending-work.ts";
import { readOpenTurn } from "../history/read-open-turn.ts";
import { isTurnWaiting, readGuidance, readRunningTurn } from "../hosting/read-running-turn.ts";
import { SessionLog } from "../log/session-log.ts";
import { SessionRuntime, type SessionRuntimeOptions } from "../runtime/session-runtime.ts";
import type { DirectoryServices } from "../session-hooks.ts";
import type { SessionRecord } from "../session-record.ts";
import { incompleteForks, readSession, type StoredSession } from "../session-store.ts";
import { reportLosses, warnsOfUnstoredFiles } from "./report-loss.ts";

/** Creates the sessions in memory, and loads stored ones. */
export class SessionLoader {
  readonly #services: DirectoryServices;
  #isDraining = false;

  constructor(services: DirectoryServices) {
    this.#services = services;
  }

  /** Lets no session that is built from now on start a turn. */
  drain(): void {
    this.#isDraining = true;
  }

  /** @param isNew whether its log is empty */
  build(record: SessionRecord, log: SessionLog, openTurns: SessionRuntimeOptions["openTurns"], isNew: boolean): SessionRuntime {
    const runtime = new SessionRuntime({ services: this.#services, record, log, openTurns, isNew });
    if (this.#isDraining) runtime.drain();
    return runtime;
  }

  /** Deletes incomplete forks, and releases the credits of turns that will never end. No turn of the tenant may be running. */
  async settleAll(tenantId: string): Promise<void> {
    await this.#deleteIncomplete(tenantId);
    await this.#releaseCredits(tenantId);
  }

  /**
   * Reads a session, and ends or continues what an earlier process has left open.
   *
   * @throws GatewayError SESSION_NOT_FOUND; OwnedElsewhereError
   */
  async load(tenantId: string, sessionId: string): Promise<SessionRuntime> {
    const { storage, eventLog, catalogues, sandboxPolicy, hosts, owners, placement } = this.#services;
    const stored = await readSession(storage, tenantId, sessionId);
    if (stored === null) throw sessionNotFound(sessionId);
    const agents = await catalogues.of(tenantId, stored.agentType);
    const hydrated = await (owners ?? storage).hydrate(tenantId, sessionId);
    if (hydrated !== null && placement.heldFor(sessionId) === undefined) await this.#finishRestore(tenantId, stored);
    const row = await readSession(storage, tenantId, sessionId);
    if (hydrated === null || row === null) throw sessionNotFound(sessionId);
    // The end of the log may have changed the agent.
    const entry = (row.agentType === stored.agentType ? agents : await catalogues.of(tenantId, row.agentType)).outliving(row.agentType);
    if (owners !== undefined) await this.#settleClaimed(tenantId, row, hydrated.row.lastSeq);
    const { running } = hydrated;
    const { status, lastSeq, inputTokens, outputTokens, cost, epoch } = hydrated.row;
    const isDenied = row.inPlaceFolder !== null && !(await this.#services.hooks.permitsProject(tenantId, row.inPlaceFolder));
    const query: Query = (sql, params) => storage.query({ kind: "session", sessionId }, sql, params);
    const hasUnstoredFiles = await storage.files.sessions.hasWarned(() => warnsOfUnstoredFiles(query));
    const unsaved = { ...(isDenied && { isProjectDenied: true }), ...(hasUnstoredFiles && { hasUnstoredFiles }) };
    const record = { ...row, status, lastSeq, inputTokens, outputTokens, cost, epoch, ...unsaved };
    const runtime = this.build(record, new SessionLog(eventLog, tenantId, sessionId, lastSeq), hydrated, false);
    const wasInterrupted = running !== null || LIVE_SESSION_STATUS.has(status);
    const open = wasInterrupted ? await readOpenTurn(query) : null;
    if (LIVE_SESSION_STATUS.has(status)) runtime.recovery.awaitBackground(await readPendingWork(query, open !== null));
    // The entry of the agent may have changed since the former gateway started it.
    const canContinue = LIVE_SESSION_STATUS.has(status) && entry !== null && !runtime.isHeld;
    if (!canContinue) {
      if (hosts.has(sessionId)) await owners?.endInherited(sessionId);
      hosts.discard(sessionId);
    }
    const former = hosts.take(sessionId, entry, sandboxPolicy.isolationOf(record.agentType, record.restrictions?.hosts, tenantId));
    // In a cluster, an agent on another machine may have received the prompt, unless the log records that the turn waits.
    const waits = owners !== undefined && open !== null && status === "activating" && (await isTurnWaiting(query));
    if (former !== null || waits || (owners === undefined && canContinue && status === "activating")) {
      if (former !== null && needsSlot(entry)) runtime.slot.adopt();
      try {
        const turn =
          open === null ? null : { ...(await readRunningTurn(query)), work: open.work, requests: open.requests as PendingRequest[] };
        await runtime.recovery.continue(former, turn, waits);
      } catch (error) {
        runtime.slot.release();
        throw error;
      }
    } else {
      await runtime.recovery.recover(open, open === null ? undefined : await readGuidance(query));
    }
    await storage.files.sessions.afterRestore(sessionId, async (loss, isLate) => {
      if (isLate) await this.#finishRestore(tenantId, row);
      await reportLosses(storage, runtime, loss);
      if (isLate && !runtime.isHeld) await this.#services.hooks.onLoaded(tenantId, runtime);
    });
    if (runtime.isHeld) placement.watch(runtime);
    else await this.#services.hooks.onLoaded(tenantId, runtime);
    runtime.recovery.resume();
    return runtime;
  }

  /** Does for a session that was claimed what `settleAll` does for all. @throws GatewayError SESSION_NOT_FOUND for an incomplete fork */
  async #settleClaimed(tenantId: string, row: StoredSession, lastSeq: number): Promise<void> {
    if (!row.isCopying) return this.#releaseCredits(tenantId, row.id);
    this.#services.hosts.discard(row.id);
    await new SessionLog(this.#services.eventLog, tenantId, row.id, lastSeq).recordDeletion(BY_GATEWAY);
    throw sessionNotFound(row.id);
  }

  /** Completes a restore of files that an earlier process has begun. */
  async #finishRestore(tenantId: string, session: StoredSession): Promise<void> {
    const sessionId = session.id;
    const { storage, logger } = this.#services;
    const isCommitted = async (afterSeq: number) => {
      const sql = "SELECT seq FROM events WHERE seq > ? AND type IN ('session_rewound', 'conversation.started', 'file_restored') LIMIT 1";
      return (await storage.query({ kind: "session", sessionId }, sql, [afterSeq])).length > 0;
    };
    await StagedRestore.finish(
      storage.layout,
      { sessionId, workspace: session.inPlaceFolder ?? storage.layout.workspace(sessionId) },
      isCommitted,
      logger.child({ tenantId, sessionId }),
    );
  }

  /** Deletes the forks that an earlier process has begun, and the sessions that it has prepared. Nobody was notified of them. */
  async #deleteIncomplete(tenantId: string): Promise<void> {
    const { storage, eventLog, hosts, logger } = this.#services;
    for (const { id } of await incompleteForks(storage, tenantId)) {
      hosts.discard(id);
      const deleting = new SessionLog(eventLog, tenantId, id, 0).recordDeletion(BY_GATEWAY);
      await deleting.catch((error: unknown) => logger.warn({ tenantId, sessionId: id, error }, "deleting an incomplete fork failed"));
    }
  }

  /** Releases credits of turns that are no longer open. On failure the credits stay reserved, and the tenant is opened all the same. */
  async #releaseCredits(tenantId: string, only?: string): Promise<void> {
    const { storage, hosts, credits, logger } = this.#services;
    const openTurns = async (sessionId: string) => {
      try {
        const { queued = [] } = (await storage.hydrate(tenantId, sessionId)) ?? {};
        // Only the log has a turn that the agent has started.
        const continued = hosts.has(sessionId)
          ? await readOpenTurn((sql, params) => storage.query({ kind: "session", sessionId }, sql, params))
          : null;
        return new Set([...queued, ...(continued === null ? [] : [continued])].map(({ turnId }) => turnId));
      } catch (error) {
        logger.warn({ tenantId, sessionId, error }, "reading the open turns of a session failed");
        return null;
      }
    };
    await credits
      .releaseOrphans(tenantId, openTurns, only)
      .catch((error: unknown) => logger.warn({ tenantId, error }, "releasing credits failed"));
  }
}
