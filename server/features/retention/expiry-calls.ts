import type { Logger } from "../../core/observability/logger.ts";
import { Call } from "../../core/request/call.ts";
import { Member } from "../../core/request/membership.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import type { SessionOperation } from "../../sessions/directory/owner-calls.ts";
import { hasOtherTurns, upToDateQuery } from "../../sessions/history/history.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { Expiry, SessionGroup } from "./expiry.ts";

type LastUse = Pick<SessionGroup, "lastUsedAt">;

/** The steps of retention that run on the gateway that owns a session. */
export interface ExpiryCalls {
  /** Whether the session of a run has a turn that the run has not sent. */
  readonly isContinued: (tenantId: string, group: SessionGroup, signal: AbortSignal) => Promise<boolean>;
  /** Whether nothing uses a session, or has used it after a time. */
  readonly isIdle: SessionOperation<LastUse, boolean>;
  /** Archives or deletes a session if it `isIdle`. Returns whether it did. */
  readonly expire: SessionOperation<LastUse & Pick<Expiry, "action"> & { readonly correlationId: string }, boolean>;
}

/** The gateway in the place of a session's creator, who may have left the tenant. */
class GatewayAsCreator extends Member {
  override get actor(): string {
    return BY_GATEWAY.actor;
  }
}

export function expiryCalls({ owners, directory, broadcaster, sessions }: Sessions, storage: Storage, logger: Logger): ExpiryCalls {
  const isIdle = (session: SessionRuntime, { lastUsedAt }: LastUse) =>
    session.record.updatedAt <= lastUsedAt &&
    session.deletion === null &&
    directory.isUnused(session) &&
    broadcaster.participants(session.record.id).size === 0;
  const isContinued = owners.define<{ readonly runId: string }, boolean>(
    "retention.is-continued",
    async ({ log }, { runId }) => log.lastSeq > 0 && hasOtherTurns(await upToDateQuery(storage, log.id), runId),
  );
  return {
    isContinued: async (tenantId, { root: { id, run } }, signal) =>
      run === null || ((await isContinued({ tenantId, sessionId: id, runId: run.runId }, signal).catch(nullIfDeleted)) ?? true),
    isIdle: owners.define("retention.rests", isIdle),
    expire: owners.define("retention.expire", async (session, request) => {
      // Await nothing between this check and the operation, which closes the session: a turn is either seen here or rejected.
      if (!isIdle(session, request)) return false;
      const { tenantId, sessionId, action, correlationId } = request;
      const membership = new GatewayAsCreator(session.record.createdBy, tenantId, "", "member");
      const call: SessionCall = Call.forMember({ membership, session, correlationId, logger: () => logger });
      session.runningRequests++;
      const done = action === "delete" ? sessions.deleteSession({ type: "delete_session", sessionId }, call) : sessions.archiveUnused(call);
      await done.finally(() => session.runningRequests--);
      return true;
    }),
  };
}
