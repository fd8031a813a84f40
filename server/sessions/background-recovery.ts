import { setTimeout as delay } from "node:timers/promises";

/** Pause before each session, in ms. A recovery takes some ms of CPU time, so most of it is left to requests. */
const BACKGROUND_PAUSE_MS = 20;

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
