import { existsSync } from "node:fs";
import { statfs } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { addFact } from "../../../core/platform/gateway-facts.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { diskLevel } from "../../../core/util/disk-level.ts";
import { CoalescedTask, SerialQueue } from "../../../core/util/queues.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import type { SessionKey, SessionOperation } from "../../directory/owner-calls.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import type { SessionParts } from "../../session-parts.ts";

export interface WorkspaceReducerOptions
  extends Pick<ModuleContext, "storage" | "platform" | "logger" | "now">,
    Pick<SessionParts, "directory" | "owners" | "git" | "broadcaster"> {}

/** Reason for a reduction. A number is the time since which the session must not have been used, in Unix milliseconds. */
type Reason = "archived" | "ended" | number;

/** Waits before the attempts at a session that has just been archived or has ended, in ms. A sweep finds it later. */
const DELAYS_MS = [0, 250, 1000, 2000, 5000, 15_000, 60_000, 600_000, 3_600_000];
/** Interval of checks of the free space, in ms. */
const SPACE_CHECK_MS = 60_000;
const RESTING = "SELECT id, archived, updated_at FROM sessions WHERE updated_at <= ? ORDER BY updated_at";

/** Decides when workspaces are reduced, one at a time. */
export class WorkspaceReducer {
  readonly #options: WorkspaceReducerOptions;
  readonly #onOwner: SessionOperation<{ readonly reason: Reason }, boolean>;
  readonly #queue = new SerialQueue();
  readonly #closed = new AbortController();
  readonly #sweeps = new CoalescedTask(() => this.#sweep().catch((error: unknown) => this.#warn({ error })));
  /** Sessions that a sweep could not reduce. They are left out until the next daily one. */
  readonly #failed = new Set<string>();
  readonly #startedAt: number;
  #timer: NodeJS.Timeout | undefined;
  #current = "";

  constructor(options: WorkspaceReducerOptions) {
    this.#options = options;
    this.#startedAt = options.now();
    this.#onOwner = options.owners.define("session.reduce", (session, { reason }) =>
      this.#queue.run("", () => this.#reduce(session, reason)),
    );
  }

  /** Reduces the workspace of a session as soon as it rests. */
  soon(key: SessionKey, reason: "archived" | "ended", attempt = 0): void {
    if (attempt === DELAYS_MS.length || !this.#hasFiles(key.sessionId)) return;
    const run = async () => (await this.#attempt(key, reason)) || this.soon(key, reason, attempt + 1);
    setTimeout(run, DELAYS_MS[attempt]).unref();
  }

  /** Sweeps whenever the disk is low. */
  start(): void {
    const check = async () => this.#sweeps.elapsedMs === 0 && (await this.#isLow()) && this.#sweeps.run();
    this.#timer = setInterval(check, SPACE_CHECK_MS).unref();
  }

  /** Reduces the archived and idle sessions. Never rejects. */
  sweep(): Promise<void> {
    this.#failed.clear();
    return this.#sweeps.run();
  }

  async stop(): Promise<void> {
    this.#closed.abort();
    clearInterval(this.#timer);
    await this.#options.git.sandboxes.workspaces.stop(this.#current);
    await Promise.all([this.#queue.run("", async () => undefined), this.#sweeps.settled()]);
  }

  async #sweep(): Promise<void> {
    const { storage, platform, directory, now } = this.#options;
    if (this.#closed.signal.aborted) return;
    const since = Number(await addFact(platform, "reducingSince", String(this.#startedAt)));
    const isInGrace = (updatedAt: number) => updatedAt < since && now() < since + LIMITS.workspaceIdle;
    for (const tenantId of await directory.tenants()) {
      if (this.#closed.signal.aborted) return;
      const reading = storage.query<{ id: string; archived: number; updated_at: number }>({ kind: "registry", tenantId }, RESTING, [now()]);
      for (const { id, archived, updated_at } of (await reading.catch((error: unknown) => this.#warn({ tenantId, error }))) ?? []) {
        await yieldIfBusy();
        if (isInGrace(updated_at) || this.#failed.has(id) || !this.#hasFiles(id)) continue;
        const unusedSince = now() - (archived || (await this.#isLow()) ? LIMITS.workspaceIdleOnLowDisk : LIMITS.workspaceIdle);
        if (archived || updated_at < unusedSince) await this.#attempt({ tenantId, sessionId: id }, unusedSince);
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
    const { directory, git, broadcaster } = this.#options;
    const { workspaces } = git.sandboxes;
    const { signal } = this.#closed;
    const { tenantId, id } = queued.log;
    if (signal.aborted) return true;
    // It may have left the memory while it waited.
    const session = await directory.find(tenantId, id);
    const { record } = session;
    const isCloned = ((record.source ?? record.repository)?.state ?? "ready") === "ready";
    if (record.inPlaceFolder !== null || !isCloned || !this.#hasFiles(id)) return true;
    if (typeof reason === "number" && Math.max(workspaces.usedAt(id), record.archived ? 0 : record.updatedAt) > reason) return true;
    const isWanted = () => record.archived || (reason !== "archived" && broadcaster.participants(id).size === 0);
    const rests = () => isWanted() && session.deletion === null && directory.isUnused(session) && !git.sandboxes.isInUse(id);
    if (!rests()) return false;
    const checkpoint = await git.checkpoints.take(tenantId, session, signal);
    if (checkpoint === null) return true;
    const { lastSeq } = session.log;
    await session.log.whenCommitted(lastSeq);
    if (session.log.lastSeq !== lastSeq || !rests() || signal.aborted) return false;
    this.#current = id;
    session.runningRequests++;
    const reducing = workspaces.reduce(tenantId, record, checkpoint.id).finally(() => session.runningRequests--);
    return (await Promise.all([reducing, git.sandboxes.release(id)]))[0];
  }

  #hasFiles(sessionId: string): boolean {
    const { storage, git } = this.#options;
    return existsSync(join(storage.layout.workspace(sessionId), ".git/HEAD")) && !git.sandboxes.workspaces.isReduced(sessionId);
  }

  async #isLow(): Promise<boolean> {
    const { layout } = this.#options.storage;
    const disk = await statfs(layout.separateWorkspace("") ?? layout.sessions).catch(() => null);
    return disk !== null && diskLevel(disk.blocks * disk.bsize, disk.bavail * disk.bsize) !== null;
  }

  #warn(fields: object): undefined {
    if (!this.#closed.signal.aborted) this.#options.logger.warn({ ...fields }, "reducing a workspace failed");
  }
}
