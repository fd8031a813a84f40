import type { ExpiredSession, RetentionPolicy } from "../../../generated/gateway/types.ts";
import { type Readers, readersOf } from "../../core/request/session-access.ts";
import { DAY_MS } from "../../core/util/durations.ts";
import { isRecord } from "../../core/util/objects.ts";
import { isReviewer } from "../../sessions/session-kinds.ts";
import { isFinalLandingState } from "../../sessions/session-record.ts";
import type { StoredSession } from "../../sessions/session-store.ts";
import type { StoredAutomation } from "../automations/automation.ts";

/* Decides which sessions have expired. All functions are pure. */

/** The facts about a session that retention needs. */
export interface Candidate extends Pick<StoredSession, "id" | "name" | "archived" | "createdBy" | "attemptOf"> {
  readonly readers: Readers;
  /** Time of its last update or its import, in Unix milliseconds. */
  readonly lastUsedAt: number;
  /** Whether an agent, a queued turn, a landing, a copy or an automation needs it. */
  readonly isNeeded: boolean;
  /** Whether somebody has changed it, other than by archiving it. */
  readonly isChanged: boolean;
  readonly isReviewer: boolean;
  /** Run that has created it; null if none has. */
  readonly run: { readonly automationId: string; readonly runId: string } | null;
}

/** A session with its attempts and reviewers. They expire together, because deleting one breaks the comparisons and reviews of the others. */
export interface SessionGroup {
  readonly root: Candidate;
  /** The root is the last, so that an interrupted deletion leaves a group that is still recognized. */
  readonly sessions: readonly Candidate[];
  /** Unix milliseconds. */
  readonly lastUsedAt: number;
  readonly isNeeded: boolean;
}

/** Effect of a policy on a group. */
export interface Expiry {
  readonly action: ExpiredSession["action"];
  readonly sessions: readonly Candidate[];
}

/** @param ofAutomations IDs of the sessions that automations need */
export function toCandidate(session: StoredSession, ofAutomations: ReadonlySet<string>): Candidate {
  const { id, name, archived, updatedAt, importedAt, createdBy, attemptOf, status, metadata, landing } = session;
  // The metadata outlasts the row of the run. Forks and imports copy it.
  const { automationId, runId } = session.copiedSeq === 0 && isRecord(metadata["automation"]) ? metadata["automation"] : {};
  const isLive = (status !== "inactive" && status !== "error") || session.queuedTurns > 0;
  const isLanding = landing !== null && !isFinalLandingState(landing.state);
  return {
    ...{ id, name, archived, createdBy, attemptOf },
    lastUsedAt: Math.max(updatedAt, importedAt ?? 0),
    readers: readersOf(session),
    isNeeded: isLive || isLanding || session.isCopying || (!archived && ofAutomations.has(id)),
    isChanged: session.version > (archived ? 2 : 1),
    isReviewer: isReviewer(session),
    run: typeof automationId === "string" && typeof runId === "string" ? { automationId, runId } : null,
  };
}

/** Groups all sessions of a tenant, the longest unused first. */
export function groupSessions(all: readonly Candidate[]): SessionGroup[] {
  const ids = new Set<string | null>(all.map(({ id }) => id));
  const byParent = Map.groupBy(all, ({ attemptOf }) => (ids.has(attemptOf) ? attemptOf : null));
  const withAttempts = (session: Candidate): Candidate[] => [...(byParent.get(session.id) ?? []).flatMap(withAttempts), session];
  const groups = (byParent.get(null) ?? []).map((root) => {
    const sessions = withAttempts(root);
    const lastUsedAt = Math.max(...sessions.map((session) => session.lastUsedAt));
    return { root, sessions, lastUsedAt, isNeeded: sessions.some(({ isNeeded }) => isNeeded) };
  });
  return groups.sort((one, other) => one.lastUsedAt - other.lastUsedAt);
}

/**
 * Whether a group is as a run of an automation has left it, and belongs to the automation's creator. Changed sessions never are, so
 * editing the metadata of a session cannot get it deleted.
 */
export function isOfAutomation({ root, sessions }: SessionGroup, { id, createdBy }: Pick<StoredAutomation, "id" | "createdBy">): boolean {
  const isOfRun = (session: Candidate) => session.createdBy === createdBy && !session.isChanged && (session === root || session.isReviewer);
  return root.run?.automationId === id && root.attemptOf === null && sessions.every(isOfRun);
}

/** Returns null if a policy has no effect on a group. @param now Unix milliseconds */
export function expiryOf({ sessions, lastUsedAt }: SessionGroup, policy: RetentionPolicy, now: number): Expiry | null {
  const hasPassed = (days: number | undefined) => days !== undefined && now - lastUsedAt >= days * DAY_MS;
  if (hasPassed(policy.deleteAfterDays)) return { action: "delete", sessions };
  const unarchived = sessions.filter(({ archived }) => !archived);
  return hasPassed(policy.archiveAfterDays) && unarchived.length > 0 ? { action: "archive", sessions: unarchived } : null;
}
