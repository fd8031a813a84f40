import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { SessionOwners } from "../session-services.ts";
import type { OwnerCalls, SessionOperation } from "./owner-calls.ts";

/**
 * Makes the owner of a session store its files, so that `SessionFiles.read` finds them on any gateway. Returns the sequence number of the
 * last event before that; null if there was no need, because the folder is shared or the session has no owner.
 */
export type StoreFiles = SessionOperation<object, number | null>;

export function filesStorer(storage: Storage, calls: OwnerCalls, owners: SessionOwners | undefined): StoreFiles {
  if (owners === undefined) return async () => null;
  const onOwner = calls.define("session.store-files", async ({ log: { lastSeq } }, { tenantId, sessionId }) => {
    await storage.files.sessions.store(tenantId, sessionId);
    return lastSeq;
  });
  const store: StoreFiles = async (key, signal) => {
    if ((await owners.withoutOwner([key.sessionId])).length > 0) return null;
    return onOwner(key, signal).catch((error: unknown) => {
      if (error instanceof GatewayError && error.code === "SESSION_NOT_FOUND") return null;
      throw error;
    });
  };
  return async (key, signal) => storage.files.sessions.flush(() => store(key, signal));
}
