import type { HydratedSession } from "../core/storage/session-database.ts";

/** Decides which of several gateways works on a session. */
export interface SessionOwners {
  /** Makes this gateway the owner of a new session. @param register inserts its row into the registry */
  create(tenantId: string, sessionId: string, register: () => Promise<unknown>): Promise<void>;
  /**
   * Makes this gateway the owner of a session, and reads it like `Storage.hydrate`.
   *
   * @throws OwnedElsewhereError
   */
  hydrate(tenantId: string, sessionId: string): Promise<HydratedSession | null>;
  /** Leaves a session to the gateway that needs it next. All its events must be committed. No-op if this gateway is not the owner. */
  release(tenantId: string, sessionId: string): Promise<void>;
  /** Returns the sessions that no gateway owns, not even one that is gone. */
  withoutOwner(sessionIds: readonly string[]): Promise<string[]>;
  /** Returns the sessions that no running gateway owns, and those that were claimed in the last seconds. */
  withoutSteadyOwner(sessionIds: readonly string[]): Promise<string[]>;
  /** Ends the agent that a former gateway has started for a session. Resolves with whether it is known to have ended. */
  endInherited(sessionId: string): Promise<boolean>;
}
