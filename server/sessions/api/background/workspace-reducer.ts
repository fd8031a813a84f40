import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { WorkspaceState } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { addFact } from "../../../core/platform/gateway-facts.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { CoalescedTask, SerialQueue } from "../../../core/util/queues.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import type { SessionKey, SessionOperation } from "../../directory/owner-calls.ts";
import { readSetup } from "../../reduction/setup-record.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import type { SessionParts } from "../../session-parts.ts";
import type { SessionRecord } from "../../session-record.ts";

export interface WorkspaceReducerOptions
  extends Pick<ModuleContext, "storage" | "gateways" | "platform" | "logger" | "now">,
    Pick<SessionParts, "directory" | "owners" | "git" | "broadcaster"> {}

/**
 * Reason for a reduction. A number is the time since which the session must not have been used, in Unix milliseconds. A session that a person
 * has `chosen` is reduced even if a client has it open.
 */
type Reason = "archived" | "ended" | "chosen" | number;

/** Waits before the attempts at a session that has just been archived or has ended, in ms. A sweep finds it later. */
const DELAYS_MS = [0, 250, 1000, 2000, 5000, 15_000, 60_000, 600_000, 3_600_000];
/** Waits for the brief work that follows a checkpoint or the exit of an agent, in ms. */
const BRIEF_DELAYS_MS = [0, 50, 250, 1000, 2000];
/** An import counts as use. */
const IDLE_SESSIONS = `SELECT id, archived, CASE WHEN imported_at > updated_at THEN imported_at ELSE updated_at END AS used_at
  FROM sessions WHERE updated_at <= ? ORDER BY updated_at`;

/** Decides when workspaces are reduced, one at a time. */
export class WorkspaceReducer {
  readonly #options: WorkspaceReducerOptions;
  readonly #onOwner: SessionOperation<{ readonly reason: Reason }, boolean>;
  readonly #settleOnOwner: SessionOperation<{ readonly reason: Reason }, boolean>;
  readonly #queue = new SerialQueue();
  readonly #closed = new AbortController();
  readonly #sweeps = new CoalescedTask(() => this.#sweep().catch((error: unknown) => this.#warn({ error })));
  /** Sessions that a sweep could not reduce. They are left out until the next daily one. */
  readonly #failed = new Set<string>();
  readonly #startedAt: number;
  #isLow = false;
  #current = "";

  constructor(options: WorkspaceReducerOptions) {
    this.#options = options;
    this.#startedAt = options.now();
    this.#settleOnOwner = options.owners.define("session.settle", (session, { reason }) => this.#settle(session, reason));
    this.#onOwner = options.owners.define("session.reduce", (session, { reason }) =>
      this.#queue.run("", () => this.#reduce(session, reason)),
    );
  }

  /** Reduces the workspace of a session as soon as it is idle. */
  soon(key: SessionKey, reason: "archived" | "ended", attempt = 0): void {
    if (attempt === DELAYS_MS.length || !this.#hasFiles(key.sessionId)) return;
    const run = async () => (await this.#attempt(key, reason)) || this.soon(key, reason, attempt + 1);
    setTimeout(run, DELAYS_MS[attempt]).unref();
  }

  /**
   * Stops the idle agent of a session, and reduces its workspace. Returns what has prevented that; null if nothing has.
   *
   * @param before runs between the two, and only if the session is idle
   * @throws GatewayError SESSION_NOT_FOUND
   */
  async now(key: SessionKey, reason: Reason, before: () => Promise<void>): Promise<"busy" | "failed" | null> {
    const [request, { signal }] = [{ ...key, reason }, this.#closed];
    try {
      if (!(await this.#settleOnOwner(request, signal))) return "busy";
      await before();
      await this.#onOwner(request, signal);
      return this.#hasFiles(key.sessionId) ? "busy" : null;
    } catch (error) {
      if (error instanceof GatewayError && error.code === "SESSION_NOT_FOUND") throw error;
      this.#warn({ ...key, error });
      return "failed";
    }
  }

  /** Returns the state of a workspace, without loading or using its session. */
  async stateOf({ id, inPlaceFolder }: Pick<SessionRecord, "id" | "inPlaceFolder">): Promise<WorkspaceState> {
    const { storage, git } = this.#options;
    if (inPlaceFolder !== null) return "inPlace";
    if (this.#hasFiles(id)) return "full";
    if (!git.sandboxes.workspaces.isReduced(id)) return "noGit";
    return (await readSetup(storage.layout, id))?.report === "" ? "reduced" : "noSetup";
  }

  /** Receives each measurement of the disk monitor, and sweeps while the disk is low. */
  diskMeasured(isLow: boolean): void {
    this.#isLow = isLow;
    if (isLow && this.#sweeps.elapsedMs === 0) void this.#sweeps.run();
  }

  /** Reduces the archived and idle sessions. Never rejects. */
  sweep(): Promise<void> {
    this.#failed.clear();
    return this.#sweeps.run();
  }

  async stop(): Promise<void> {
    this.#closed.abort();
    await this.#options.git.sandboxes.workspaces.stop(this.#current);
    await Promise.all([this.#queue.run("", async () => undefined), this.#sweeps.settled()]);
  }

  async #sweep(): Promise<void> {
    const { storage, platform, directory, now } = this.#options;
    if (this.#closed.signal.aborted) return;
    // A copy of what the bucket has is removed whole.
    if (this.#isLow)
      await storage.files.sessions.tidy(now() - LIMITS.workspaceIdleOnLowDisk).catch((error: unknown) => this.#warn({ error }));
    const since = Number(await addFact(platform, "reducingSince", String(this.#startedAt)));
    const isInGrace = (updatedAt: number) => updatedAt < since && now() < since + LIMITS.workspaceIdle;
    for (const tenantId of await directory.tenants()) {
      if (this.#closed.signal.aborted) return;
      const reading = storage.query<{ id: string; archived: number; used_at: number }>({ kind: "registry", tenantId }, IDLE_SESSIONS, [
        now(),
      ]);
      for (const { id, archived, used_at } of (await reading.catch((error: unknown) => this.#warn({ tenantId, error }))) ?? []) {
        await yieldIfBusy();
        if (isInGrace(used_at) || this.#failed.has(id) || !this.#hasFiles(id)) continue;
        const unusedSince = now() - (archived || this.#isLow ? LIMITS.workspaceIdleOnLowDisk : LIMITS.workspaceIdle);
        if (archived || used_at < unusedSince) await this.#attempt({ tenantId, sessionId: id }, unusedSince);
      }
    }
  }

  /** Returns false if it is worth another attempt. Never rejects. */
  async #attempt({ tenantId, sessionId }: SessionKey, reason: Reason): Promise<boolean> {
    const { signal } = this.#closed;
    if (signal.aborted) return true;
    return this.#onOwner({ tenantId, sessionId, reason }, signal).catch((error: unknown) => {
      this.#failed.add(sessionId);
      if (!(error instanceof GatewayError) && this.#hasFiles(sessionId)) this.#warn({ tenantId, sessionId, error });
      return true;
    });
  }

  async #reduce(queued: SessionRuntime, reason: Reason): Promise<boolean> {
    const { directory, git } = this.#options;
    const { workspaces } = git.sandboxes;
    const { signal } = this.#closed;
    const { tenantId, id } = queued.log;
    if (signal.aborted) return true;
    // It may have left the memory while it waited.
    const session = await directory.find(tenantId, id);
    const { record } = session;
    const isCloned = (record.source?.state ?? "ready") === "ready";
    if (record.inPlaceFolder !== null || !isCloned || session.workspace.lacksFolder || !this.#hasFiles(id)) return true;
    if (typeof reason === "number" && Math.max(workspaces.usedAt(id), record.archived ? 0 : record.updatedAt) > reason) return true;
    if (!this.#isIdle(session, reason)) return false;
    const checkpoint = await git.checkpoints.take(tenantId, session, signal);
    if (checkpoint === null) return true;
    const { lastSeq } = session.log;
    await session.log.whenCommitted(lastSeq);
    // Brief work follows a new checkpoint. That counts as use, so a sweep would not return for a whole idle period.
    await retryBriefly(async () => signal.aborted || this.#isIdle(session, reason));
    if ((await directory.loaded(tenantId, id)) !== session) return false;
    if (session.log.lastSeq !== lastSeq || !this.#isIdle(session, reason) || signal.aborted) return false;
    this.#current = id;
    session.runningRequests++;
    const reducing = workspaces.reduce(tenantId, record, checkpoint.id).finally(() => session.runningRequests--);
    return (await Promise.all([reducing, git.sandboxes.release(id)]))[0];
  }

  /** Stops an idle agent. Returns whether the session is idle then. */
  async #settle(session: SessionRuntime, reason: Reason): Promise<boolean> {
    if (!this.#isWanted(session, reason) || session.isBusy || !(await session.slot.stopIfIdle())) return false;
    return retryBriefly(async () => this.#isIdle(session, reason));
  }

  #isWanted({ record }: SessionRuntime, reason: Reason): boolean {
    return (
      record.archived || reason === "chosen" || (reason !== "archived" && this.#options.broadcaster.participants(record.id).size === 0)
    );
  }

  #isIdle(session: SessionRuntime, reason: Reason): boolean {
    const { directory, git } = this.#options;
    return (
      this.#isWanted(session, reason) && session.deletion === null && directory.isUnused(session) && !git.sandboxes.isInUse(session.log.id)
    );
  }

  #hasFiles(sessionId: string): boolean {
    const { storage, git } = this.#options;
    return existsSync(join(storage.layout.workspace(sessionId), ".git/HEAD")) && !git.sandboxes.workspaces.isReduced(sessionId);
  }

  #warn(fields: object): undefined {
    if (!this.#closed.signal.aborted) this.#options.logger.warn({ ...fields }, "reducing a workspace failed");
  }
}

async function retryBriefly(attempt: () => Promise<boolean>): Promise<boolean> {
  for (const ms of BRIEF_DELAYS_MS) if (await delay(ms).then(attempt)) return true;
  return false;
}
