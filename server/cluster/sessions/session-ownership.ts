import type { HydratedSession } from "../../core/storage/projections/session-database.ts";
import { EMPTY_TOTALS } from "../../core/storage/projections/session-totals.ts";
import type { Claim } from "../../core/util/gateways.ts";
import type { SessionOwners } from "../../sessions/session-services.ts";
import { readSession, type StoredSession } from "../../sessions/session-store.ts";
import type { Claims } from "../claims/claims.ts";
import type { GuardedHosts } from "../guard/guarded-hosts.ts";
import { SessionTally } from "../logs/session-tally.ts";
import type { ClusterPlacement } from "../placement/cluster-placement.ts";
import type { SharedStorage } from "../shared-storage.ts";

/** Kind of the claims of sessions. */
export const SESSION = "session";

export function sessionKey(sessionId: string): string {
  return `${SESSION}/${sessionId}`;
}

export function claimedSessionId({ key }: Pick<Claim, "key">): string {
  return key.slice(SESSION.length + 1);
}

/** Claims sessions for this gateway, and prepares their logs. */
export class SessionOwnership implements SessionOwners {
  /** Tenants of the sessions that have kept their claim, because their files could not be stored. */
  readonly unreleased = new Map<string, string>();
  readonly #claims: Claims;
  readonly #placement: ClusterPlacement;
  readonly #storage: SharedStorage;
  readonly #hosts: GuardedHosts;

  constructor(claims: Claims, placement: ClusterPlacement, storage: SharedStorage, hosts: GuardedHosts) {
    this.#hosts = hosts;
    this.#claims = claims;
    this.#placement = placement;
    this.#storage = storage;
  }

  async create(tenantId: string, sessionId: string, register: () => Promise<unknown>): Promise<void> {
    // Also during a drain: only the owner of a session can fork it.
    await this.#claims.claim({ key: sessionKey(sessionId), tenantId }, true);
    try {
      await register();
      const row = await readSession(this.#storage, tenantId, sessionId);
      if (row === null) throw new Error(`The registry lacks the new session ${sessionId}.`);
      await this.#placement.arrive({ tenantId, sessionId }, row, true);
      await this.#storage.logs.open(sessionId, tenantId, { epoch: row.epoch, isNew: true });
      this.#storage.files.sessions.open(tenantId, sessionId, true);
      this.#tally(row, null);
    } catch (error) {
      await this.release(tenantId, sessionId);
      throw error;
    }
  }

  async hydrate(tenantId: string, sessionId: string): Promise<HydratedSession | null> {
    const storage = this.#storage;
    if (!this.#claims.has(sessionKey(sessionId))) await this.#placement.route({ tenantId, sessionId });
    // The claim comes first: the former owner has written all that it ever will.
    await this.#claims.claim({ key: sessionKey(sessionId), tenantId });
    const [row] = await Promise.all([readSession(storage, tenantId, sessionId), storage.changes.sync()]);
    if (row === null) return null;
    await this.#placement.arrive({ tenantId, sessionId }, row);
    storage.files.sessions.open(tenantId, sessionId, false);
    // The log stays readable without the files. The failure has been logged, and each use of them repeats it.
    if (this.#placement.runsHere(sessionId)) await storage.files.sessions.restore(sessionId)?.catch(() => undefined);
    await storage.logs.open(sessionId, tenantId, { epoch: row.epoch });
    const hydrated = await storage.hydrate(tenantId, sessionId);
    if (hydrated !== null) this.#tally(row, hydrated);
    return hydrated;
  }

  async release(tenantId: string, sessionId: string): Promise<void> {
    const key = sessionKey(sessionId);
    if (!this.#claims.has(key)) this.unreleased.delete(sessionId);
    if (this.#claims.tenantOf(key) !== tenantId) return;
    this.#storage.logs.close(sessionId);
    this.#placement.depart(sessionId);
    // Only a session that was loaded has ended its agent by itself.
    if (!(await this.endInherited(sessionId))) return;
    // The registry of a tenant that is purged cannot be read.
    const isDeleted = async () => (await readSession(this.#storage, tenantId, sessionId).catch(() => undefined)) === null;
    await this.#storage.files.sessions.release(tenantId, sessionId, isDeleted).catch((error: unknown) => {
      this.unreleased.set(sessionId, tenantId);
      throw error;
    });
    this.unreleased.delete(sessionId);
    await this.#claims.release(key);
  }

  endInherited(sessionId: string): Promise<boolean> {
    return this.#hosts.endInherited(sessionId);
  }

  async withoutOwner(sessionIds: readonly string[]): Promise<string[]> {
    return (await this.#claims.unclaimed(sessionIds.map(sessionKey))).map((key) => claimedSessionId({ key }));
  }

  async withoutSteadyOwner(sessionIds: readonly string[]): Promise<string[]> {
    return (await this.#claims.unsteady(sessionIds.map(sessionKey))).map((key) => claimedSessionId({ key }));
  }

  #tally({ id: sessionId, agentType, copiedSeq }: StoredSession, hydrated: HydratedSession | null): void {
    const queuedTurnIds = hydrated?.queued.map(({ turnId }) => turnId) ?? [];
    const totals = hydrated?.row ?? EMPTY_TOTALS;
    this.#storage.logs.tally(sessionId, new SessionTally({ sessionId, agentType, copiedSeq, queuedTurnIds, totals }));
  }
}
