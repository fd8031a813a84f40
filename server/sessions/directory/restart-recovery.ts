import { setTimeout as delay } from "node:timers/promises";
import type { SessionStatus } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionServices } from "../session-services.ts";
import { liveSessions } from "../session-store.ts";
import type { SessionLoader } from "./session-loader.ts";

/** Pause before each session, in ms. A recovery takes some ms of CPU time, so most of it is left to requests. */
const BACKGROUND_PAUSE_MS = 20;

export interface RestartRecoveryOptions extends Pick<SessionServices, "storage" | "gate" | "hosts" | "owners" | "logger"> {
  readonly loader: Pick<SessionLoader, "settleAll">;
  /** Returns a session. Recovers it if it is not in memory. */
  readonly load: (tenantId: string, sessionId: string) => Promise<SessionRuntime>;
}

/** IDs of the sessions whose rows show an agent or a turn. */
interface LiveSessions {
  /** Sessions with a running or queued turn, or whose agent is starting. */
  readonly working: string[];
  readonly idle: string[];
}

/** Whether a session has an agent, and no running turn. */
export function hasIdleAgent(status: SessionStatus): boolean {
  return status === "ready" || status === "deactivating";
}

/**
 * Decides when the sessions that an earlier process has left are loaded, which recovers them. Those with turns come first. Idle ones, of
 * which there may be thousands, follow in the background, unless a request needs one earlier.
 */
export class RestartRecovery {
  readonly #options: RestartRecoveryOptions;
  readonly #background = new BackgroundRecovery((tenantId, sessionId) => this.#recover(tenantId, [sessionId]));
  #isClosed = false;

  constructor(options: RestartRecoveryOptions) {
    this.#options = options;
  }

  /** Recovers the sessions with turns, and begins to recover the others. Call it before a tenant is used. */
  async openTenant(tenantId: string): Promise<void> {
    // In a cluster, other gateways are running turns of the tenant. Each session is recovered when it is claimed.
    if (this.#options.owners !== undefined) return;
    await this.#options.loader.settleAll(tenantId);
    const { working, idle } = await this.live(tenantId);
    // No row shows that an agent is open in a terminal.
    const inTerminal = this.#options.hosts.processes.filter((one) => one.tenantId === tenantId && one.items.some(({ isAgent }) => isAgent));
    await this.#recover(tenantId, [...working, ...inTerminal.map(({ sessionId }) => sessionId)]);
    this.#later(tenantId, idle);
  }

  /**
   * Recovers what is left of an open tenant after a start or a suspension; in a cluster the sessions that no takeover reaches. Resolves when
   * only idle sessions remain whose agents have ended.
   */
  async resumeTenant(tenantId: string): Promise<void> {
    const { owners, hosts } = this.#options;
    const live = await this.live(tenantId);
    const unowned = (ids: string[]) => (owners === undefined || ids.length === 0 ? ids : owners.withoutOwner(ids));
    await this.#recover(tenantId, await unowned(live.working));
    const idle = await unowned(live.idle);
    // The start ends the agents that no session has taken by then.
    const hosted = idle.filter((id) => hosts.has(id));
    await this.#recover(tenantId, hosted);
    this.#later(tenantId, idle);
  }

  /** Recovers no further session of a tenant until `resumeTenant`. */
  stopTenant(tenantId: string): void {
    this.#background.cancel(tenantId);
  }

  /** Leaves the remaining sessions to the next start. */
  close(): void {
    this.#isClosed = true;
    this.#background.cancel();
  }

  /** Recovers sessions whose databases are read without `SessionDirectory.find`. Resolves when their events are committed. */
  async complete(tenantId: string, sessionIds: readonly string[]): Promise<void> {
    await Promise.all(sessionIds.map(async (id) => (await this.#tryLoad(tenantId, id))?.recovery.pending));
  }

  /** Reads the sessions of a tenant that need a recovery unless a gateway has them in memory. */
  async live(tenantId: string): Promise<LiveSessions> {
    const { storage, owners } = this.#options;
    const live: LiveSessions = { working: [], idle: [] };
    for (const { id, status, queuedTurns, isCopying } of await liveSessions(storage, tenantId)) {
      // A request is copying this fork. In a cluster, its claim protects it.
      if (isCopying && owners === undefined) continue;
      (hasIdleAgent(status) && queuedTurns === 0 ? live.idle : live.working).push(id);
    }
    return live;
  }

  /**
   * Returns the sessions whose agents have ended with their gateway. In a cluster, the result includes sessions that were claimed just now, of
   * which only the owner knows whether it has recovered them.
   *
   * @param sessionIds sessions that are not in memory, and whose rows show an idle agent
   */
  async withoutAgent(sessionIds: readonly string[]): Promise<string[]> {
    const { owners } = this.#options;
    const ids = sessionIds.filter((id) => !this.hasInheritedAgent(id));
    return owners === undefined || ids.length === 0 ? ids : owners.withoutSteadyOwner(ids);
  }

  /** Whether the agent of a session has outlived an earlier process of this gateway. */
  hasInheritedAgent(sessionId: string): boolean {
    return this.#options.hosts.hasInherited(sessionId);
  }

  #later(tenantId: string, sessionIds: readonly string[]): void {
    if (!this.#isClosed) this.#background.add(tenantId, sessionIds);
  }

  async #recover(tenantId: string, sessionIds: readonly string[]): Promise<void> {
    for (const id of sessionIds) await this.#tryLoad(tenantId, id);
  }

  async #tryLoad(tenantId: string, sessionId: string): Promise<SessionRuntime | undefined> {
    const { gate, load, logger } = this.#options;
    if (this.#isClosed || !gate.isActive(tenantId)) return undefined;
    try {
      return await load(tenantId, sessionId);
    } catch (error) {
      const isDeleted = error instanceof GatewayError && error.code === "SESSION_NOT_FOUND";
      if (!isDeleted && !(error instanceof OwnedElsewhereError)) logger.warn({ tenantId, sessionId, error }, "recovering a session failed");
      return undefined;
    }
  }
}

/** Recovers sessions for which nobody waits, one after the other. */
export class BackgroundRecovery {
  readonly #recover: (tenantId: string, sessionId: string) => Promise<void>;
  /** Tenants by session. */
  readonly #waiting = new Map<string, string>();
  #isRunning = false;

  /** @param recover never rejects */
  constructor(recover: (tenantId: string, sessionId: string) => Promise<void>) {
    this.#recover = recover;
  }

  add(tenantId: string, sessionIds: readonly string[]): void {
    for (const sessionId of sessionIds) this.#waiting.set(sessionId, tenantId);
    if (!this.#isRunning) void this.#run();
  }

  /** Drops the sessions that still wait: those of a tenant, by default all. */
  cancel(tenantId?: string): void {
    for (const [sessionId, owner] of this.#waiting) if (tenantId === undefined || owner === tenantId) this.#waiting.delete(sessionId);
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    for (const [sessionId, tenantId] of this.#waiting) {
      await delay(BACKGROUND_PAUSE_MS, undefined, { ref: false });
      if (this.#waiting.delete(sessionId)) await this.#recover(tenantId, sessionId);
    }
    this.#isRunning = false;
  }
}
