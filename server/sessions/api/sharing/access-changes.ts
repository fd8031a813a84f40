import { serializeSessionCreated, serializeSessionDeleted } from "../../../../generated/gateway/serializers.ts";
import { textFrame } from "../../../../packages/event-log/text-frame.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { type Readers, readersOf } from "../../../core/request/session-access.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { ActivityFeed } from "../../directory/activity-feed.ts";
import type { Broadcaster, Restriction } from "../../log/broadcaster.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import { stopTurns } from "../../runtime/stop-turns.ts";
import { hasLostAccess } from "../../runtime/turn-access.ts";
import type { SessionCall } from "../../session-call.ts";
import { type SessionRecord, toSession } from "../../session-record.ts";

/** Returns statements for the transaction after which only some users can see a session. Rejects to prevent the change. */
type RestrictionHook = (restriction: Restriction, isByGateway: boolean) => Promise<readonly Statement[]>;

/** The readers of a session before and after a change. */
interface ChangeOfReaders extends Omit<Restriction, "readers"> {
  readonly before: Readers;
  readonly readers: Readers;
}

/** Checks that the caller may decide who sees the session. @throws GatewayError FORBIDDEN */
export function requireSharing({ membership, session }: SessionCall): void {
  requirePermission(membership, "session:write");
  if (session.record.createdBy !== membership.userId)
    requirePermission(membership, "session:manage", "The session belongs to another user. ");
}

/** Carries out what follows when the audience of a session changes. */
export class AccessChanges {
  readonly #broadcaster: Broadcaster;
  readonly #activity: Pick<ActivityFeed, "changed">;
  readonly #hooks: RestrictionHook[] = [];

  constructor(broadcaster: Broadcaster, activity: Pick<ActivityFeed, "changed">) {
    this.#broadcaster = broadcaster;
    this.#activity = activity;
  }

  /** Lets a feature take part in the changes that leave a session private. */
  beforeRestriction(hook: RestrictionHook): void {
    this.#hooks.push(hook);
  }

  /** Returns further statements for the transaction of a change. @throws GatewayError if a feature prevents it */
  async statementsFor(tenantId: string, changed: SessionRecord, isByGateway = false): Promise<Statement[]> {
    const readers = readersOf(changed);
    if (readers === null) return [];
    return (await Promise.all(this.#hooks.map((hook) => hook({ tenantId, sessionId: changed.id, readers }, isByGateway)))).flat();
  }

  /**
   * Presents a session as deleted to those who have lost access, and as new to those who have gained it. Call it in the same tick as the
   * record is changed, so that no later event reaches the former. Also stops their turns.
   */
  async announce(tenantId: string, session: SessionRuntime, before: Readers): Promise<void> {
    const broadcaster = this.#broadcaster;
    const { record } = session;
    const sessionId = record.id;
    const readers = readersOf(record);
    const sent: Promise<void>[] = [];
    if (readers !== null) {
      const deleted = textFrame(serializeSessionDeleted({ sessionId }));
      sent.push(broadcaster.announceEverywhere(deleted, { tenantId, sessionId, only: before, without: readers }));
      sent.push(broadcaster.restrict({ tenantId, sessionId, readers }));
      sent.push(stopLostTurns(session));
    }
    if (before !== null) {
      const created = textFrame(serializeSessionCreated({ session: toSession(record) }));
      sent.push(broadcaster.announceEverywhere(created, { tenantId, only: readers, without: before }));
    }
    this.#activity.changed(tenantId, session);
    await Promise.all(sent);
  }

  /**
   * Does on this gateway what `announce` does for those who have lost access, for a change of which each gateway learns by itself.
   *
   * @param session undefined unless it is in this gateway's memory
   */
  withdrawHere({ tenantId, sessionId, before, readers }: ChangeOfReaders, session: SessionRuntime | undefined): void {
    if (readers !== null) {
      const deleted = textFrame(serializeSessionDeleted({ sessionId }));
      this.#broadcaster.announce(deleted, { tenantId, sessionId, only: before, without: readers }, null);
      this.#broadcaster.restrictHere({ tenantId, sessionId, readers });
    }
    if (session === undefined) return;
    void stopLostTurns(session);
    this.#activity.changed(tenantId, session);
  }
}

/** Never rejects: a stalled log must not fail the committed change. A turn that stays queued is rejected when it starts. */
function stopLostTurns(session: SessionRuntime): Promise<void> {
  return stopTurns(session, (turn) => hasLostAccess(turn, session.record)).catch(() => undefined);
}
