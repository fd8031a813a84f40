import { setTimeout as delay } from "node:timers/promises";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { DirectoryServices } from "../session-hooks.ts";

/** Number of sessions kept in memory. Beyond it, idle sessions are dropped. Each takes about 14 KiB, which every full collection visits. */
export const MAX_CACHED_SESSIONS = 1000;
/** Number of further sessions after which that is done, because it visits all busy ones. */
export const SWEEP_SESSIONS = 250;
/** Interval of checks whether a session that is handed over has committed everything, in ms. */
const SETTLE_MS = 10;
/** Longest time for which such a session waits for a moment without a running request, in ms. */
const REQUESTS_MS = 15_000;

/** The sessions in memory. In a cluster, they are those that this gateway owns. */
export class SessionMemory {
  readonly #services: DirectoryServices;
  readonly #keepers: ((sessionId: string) => boolean)[] = [];
  /** Least recently used first. */
  readonly #sessions = new Map<string, Promise<SessionRuntime>>();
  /** In a cluster: those of them that are still being loaded. */
  readonly #arriving = new WeakSet<Promise<SessionRuntime>>();
  /** In a cluster: sessions that are being created, handed over or released. Requests for them wait. */
  readonly #changing = new Map<string, Promise<unknown>>();
  /** In a cluster: time at which each session was last found, on the clock of `performance.now()`. */
  readonly #usedAt = new Map<string, number>();
  /** Sessions that were added beyond the limit since idle ones were dropped. */
  #added = 0;

  constructor(services: DirectoryServices) {
    this.#services = services;
  }

  /** Returns a session, and calls a function to load it if it is not in memory. */
  find(tenantId: string, sessionId: string, load: () => Promise<SessionRuntime>): Promise<SessionRuntime> {
    const key = sessionKey(tenantId, sessionId);
    if (this.#services.owners !== undefined) {
      const again = () => this.find(tenantId, sessionId, load);
      const changing = this.#changing.get(key);
      if (changing !== undefined) return changing.then(again);
      this.#usedAt.set(key, performance.now());
    }
    const known = this.#sessions.get(key);
    if (known !== undefined) {
      this.#sessions.delete(key);
      this.#sessions.set(key, known);
      return known;
    }
    const loading = load();
    this.add(tenantId, sessionId, loading);
    if (this.#services.owners !== undefined) this.#arriving.add(loading);
    loading.then(
      () => this.#arriving.delete(loading),
      () => this.release(tenantId, sessionId),
    );
    return loading;
  }

  add(tenantId: string, sessionId: string, session: Promise<SessionRuntime>): void {
    this.#sessions.set(sessionKey(tenantId, sessionId), session);
    if (this.#services.owners !== undefined) this.#usedAt.set(sessionKey(tenantId, sessionId), performance.now());
    if (this.#sessions.size > MAX_CACHED_SESSIONS && ++this.#added >= SWEEP_SESSIONS) void this.#dropIdleSessions();
  }

  get(tenantId: string, sessionId: string): Promise<SessionRuntime> | undefined {
    return this.#sessions.get(sessionKey(tenantId, sessionId));
  }

  /** See `SessionDirectory.arrived`. */
  arrived(tenantId: string, sessionId: string): Promise<SessionRuntime> | undefined {
    const session = this.get(tenantId, sessionId);
    return session !== undefined && this.#arriving.has(session) ? undefined : session;
  }

  /** Returns the sessions of a tenant, by default those of all. */
  async list(tenantId?: string): Promise<SessionRuntime[]> {
    const prefix = tenantId === undefined ? "" : sessionKey(tenantId, "");
    const settled = await Promise.allSettled([...this.#sessions].flatMap(([key, session]) => (key.startsWith(prefix) ? [session] : [])));
    return settled.flatMap((session) => (session.status === "fulfilled" ? [session.value] : []));
  }

  /** Runs a function after earlier changes of a session. Requests for the session wait meanwhile. */
  change<T>(tenantId: string, sessionId: string, run: () => Promise<T>): Promise<T> {
    const key = sessionKey(tenantId, sessionId);
    const result = this.#changing.get(key)?.then(run) ?? run();
    const end = () => this.#changing.get(key) === ended && this.#changing.delete(key);
    const ended: Promise<unknown> = result.then(end, end);
    this.#changing.set(key, ended);
    return result;
  }

  /** Drops a session. In a cluster, leaves it to the gateway that needs it next, once its events are committed. Never rejects. */
  async release(tenantId: string, sessionId: string): Promise<void> {
    const loaded = this.#take(tenantId, sessionId);
    if (this.#services.owners !== undefined) await this.change(tenantId, sessionId, () => this.#leave(tenantId, sessionId, loaded));
  }

  /** Ends the agent and the terminals of a session in which no agent works, and releases the session. */
  async handOver(session: SessionRuntime): Promise<void> {
    const { tenantId, id } = session.log;
    const until = performance.now() + REQUESTS_MS;
    // Before further requests have to wait, because a running one may look for the session again.
    do await delay(SETTLE_MS, undefined, { ref: false });
    while (session.runningRequests > 0 && performance.now() < until);
    return this.change(tenantId, id, async () => {
      // It may have been released meanwhile, and loaded again.
      if ((await this.get(tenantId, id)?.catch(() => undefined)) !== session) return;
      await session.close(session.state.closing ?? "shutdown");
      await Promise.all([session.endProcesses(), this.#services.hooks.onHandOver(id)]);
      // A request that found the session earlier may still write.
      while (!session.isSettled) await delay(SETTLE_MS, undefined, { ref: false });
      await this.#services.eventLog.flush();
      await this.#leave(tenantId, id, this.#take(tenantId, id));
    });
  }

  /** Releases the sessions without activity and subscribers. @param restMs time since they were last found */
  async releaseIdle(restMs: number): Promise<void> {
    const releasing: Promise<void>[] = [];
    for (const session of await this.list()) {
      const { tenantId, id } = session.log;
      const usedAt = this.#usedAt.get(sessionKey(tenantId, id));
      if (usedAt !== undefined && performance.now() - usedAt >= restMs && this.#isIdle(session)) releasing.push(this.release(tenantId, id));
    }
    await Promise.all(releasing);
  }

  /** Keeps the sessions for which a function returns true. */
  keepWhile(isBusy: (sessionId: string) => boolean): void {
    this.#keepers.push(isBusy);
  }

  /** Whether a function of `keepWhile` keeps a session. */
  isKept(sessionId: string): boolean {
    return this.#keepers.some((isBusy) => isBusy(sessionId));
  }

  #take(tenantId: string, sessionId: string): Promise<SessionRuntime> | undefined {
    const key = sessionKey(tenantId, sessionId);
    const loaded = this.#sessions.get(key);
    this.#sessions.delete(key);
    this.#usedAt.delete(key);
    return loaded;
  }

  async #leave(tenantId: string, sessionId: string, loaded: Promise<SessionRuntime> | undefined): Promise<void> {
    const { owners, logger } = this.#services;
    // The request that has loaded it reports a failure.
    const log = (await loaded?.catch(() => undefined))?.log;
    // A request that still has the session must not write for the next owner.
    await log?.close();
    await owners
      ?.release(tenantId, sessionId)
      .catch((error: unknown) => logger.warn({ tenantId, sessionId, error }, "releasing a session failed"));
  }

  #isIdle(session: SessionRuntime): boolean {
    return this.isUnused(session) && this.#services.broadcaster.participants(session.log.id).size === 0;
  }

  /** Whether no turn, agent, terminal, request or work in the background uses a session. */
  isUnused(session: SessionRuntime): boolean {
    const { tenantId, id } = session.log;
    return session.canUnload && !this.isKept(id) && !this.#changing.has(sessionKey(tenantId, id));
  }

  /** Drops the least recently used sessions beyond the limit, of those without activity and subscribers. */
  async #dropIdleSessions(): Promise<void> {
    this.#added = 0;
    // The latest ones may not have reached the requests that have found them.
    for (const [key, loading] of [...this.#sessions].slice(0, -SWEEP_SESSIONS)) {
      const session = await loading.catch(() => undefined);
      if (this.#sessions.size <= MAX_CACHED_SESSIONS) return;
      if (session === undefined || this.#sessions.get(key) !== loading) continue;
      if (this.#isIdle(session)) void this.release(session.log.tenantId, session.log.id);
    }
  }
}

function sessionKey(tenantId: string, sessionId: string): string {
  return `${tenantId}/${sessionId}`;
}
