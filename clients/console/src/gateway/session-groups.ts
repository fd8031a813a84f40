import type { Session, SessionActivity } from "#sdk";
import { isReviewer } from "../../../shared/review-terms.ts";
import { isAtRest, needsPerson, trueStatus } from "../../../shared/true-status.ts";
import type { Route } from "../page/routes.ts";

/** The repository or folder that sessions work on. */
export interface SessionPlace {
  readonly key: string;
  readonly name: string;
  readonly isFolder: boolean;
}

export interface RepositoryGroup {
  /** Null for the sessions without a repository. */
  readonly place: SessionPlace | null;
  readonly entries: readonly SessionActivity[];
}

export interface SessionGroups {
  /** Sessions whose agents wait for a person, the one that waits longest first. Then the person's own failed ones. */
  readonly needsYou: readonly SessionActivity[];
  /** Sessions that continue by themselves: with a turn, work in the background, a review, or a pause that ends at a known time. */
  readonly working: readonly SessionActivity[];
  /** All other sessions, most recently changed first. */
  readonly recent: readonly SessionActivity[];
  /**
   * `working`, then `recent`, by repository. The repository of the newest session is first, so that no turn moves a whole group. Attempts
   * follow their session.
   */
  readonly byRepository: readonly RepositoryGroup[];
  /** IDs of the attempts that have a rival. One that was kept is a session like any other. */
  readonly attempts: ReadonlySet<string>;
  /** IDs of the idle sessions of each automation, except the one that has changed last. */
  readonly earlierRuns: ReadonlySet<string>;
  /** Archived sessions, most recently changed first. */
  readonly archived: readonly SessionActivity[];
}

/** Sorts sessions into the groups of the list. A reviewer is listed only while it waits for a person. Pure. */
export function groupSessions(entries: readonly SessionActivity[], userId?: string): SessionGroups {
  const shown = entries.filter(({ session }) => !session.archived && !isReviewer(session));
  const isWaiting = (entry: SessionActivity) => needsPerson(trueStatus(entry));
  const isWorking = (entry: SessionActivity) => !isWaiting(entry) && !isAtRest(trueStatus(entry));
  const working = shown.filter(isWorking).sort((one, other) => startedAt(other) - startedAt(one) || byId(one, other));
  const atRest = shown.filter((entry) => !isWaiting(entry) && !isWorking(entry)).sort(byChange);
  const rivals = Map.groupBy(shown, ({ session }) => session.attemptOf ?? session);
  const attempts = new Set([...rivals.values()].flatMap((same) => (same.length > 1 ? same.map(({ session }) => session.id) : [])));
  const runs = Map.groupBy(atRest, ({ session }) => automationOf(session) ?? session);
  const earlierRuns = new Set([...runs.values()].flatMap((same) => same.slice(1).map(({ session }) => session.id)));
  // A later run or a rival may have done the work.
  const isOwn = ({ id, createdBy }: Session) => createdBy === userId && !earlierRuns.has(id) && !attempts.has(id);
  const failed = atRest.filter((entry) => trueStatus(entry).kind === "failed" && isOwn(entry.session));
  const recent = atRest.filter((entry) => !failed.includes(entry));
  const origins = new Map(shown.map(({ session }) => [session.id, session.attemptOf]));
  // An attempt can have its own attempts.
  const rootOf = (id = ""): string => (attempts.has(id) ? rootOf(origins.get(id)) : id);
  const families = Map.groupBy([...working, ...recent], ({ session }) => rootOf(session.id));
  const listed = Map.groupBy(
    [...families.values()].flatMap((family) => family.sort((one, other) => byCreation(other, one))),
    groupKey,
  );
  const newestFirst = shown.toSorted(byCreation);
  return {
    needsYou: entries
      .filter((entry) => !entry.session.archived && isWaiting(entry))
      .sort((one, other) => askedAt(one) - askedAt(other) || byId(one, other))
      .concat(failed),
    working,
    recent,
    byRepository: [...Map.groupBy(newestFirst, groupKey)].flatMap(([key, [newest]]) => {
      const members = listed.get(key);
      return members === undefined || newest === undefined ? [] : [{ place: sessionPlace(newest.session), entries: members }];
    }),
    attempts,
    earlierRuns,
    archived: entries.filter(({ session }) => session.archived && !isReviewer(session)).sort(byChange),
  };
}

/** Returns the repository of a session, or the folder of the editor that has opened it; null if it has neither. Pure. */
export function sessionPlace({ source, cwd }: Session): SessionPlace | null {
  if (source !== undefined) return { key: source.repositoryId, name: source.name, isFolder: source.kind === "folder" };
  return cwd === undefined ? null : { key: `folder:${cwd}`, name: cwd.split(/[/\\]/).findLast(Boolean) ?? cwd, isFolder: true };
}

/** Returns the page on which a session opens: its changes if they wait for an approval. Pure. */
export function firstPage({ id: sessionId, landing }: Pick<Session, "id" | "landing">): Route {
  const hasFiles = landing?.reason !== "other_tasks" && landing?.reason !== "task_failed";
  return landing?.state === "held" && hasFiles ? { page: "changes", sessionId } : { page: "conversation", sessionId };
}

/** Returns the ID of the automation that has created a session; undefined if none has. Pure. */
export function automationOf({ metadata }: Session): unknown {
  return Object(metadata["automation"]).automationId;
}

/** Whether a session has come to rest after the person has last seen it. Pure. @param seenAt Unix milliseconds */
export function isUnread(entry: SessionActivity, seenAt: number): boolean {
  const { session } = entry;
  return (
    isAtRest(trueStatus(entry)) &&
    !session.archived &&
    !isReviewer(session) &&
    session.lastSeq > 0 &&
    Date.parse(session.updatedAt) > seenAt
  );
}

function groupKey({ session }: SessionActivity): string {
  return sessionPlace(session)?.key ?? "";
}

function byCreation(one: SessionActivity, other: SessionActivity): number {
  return descending(one.session.createdAt, other.session.createdAt) || byId(one, other);
}

function byChange(one: SessionActivity, other: SessionActivity): number {
  return descending(one.session.updatedAt, other.session.updatedAt) || byId(one, other);
}

/** Breaks ties as the gateway does, so that the order does not depend on the arrival of the sessions. */
function byId(one: SessionActivity, other: SessionActivity): number {
  return descending(one.session.id, other.session.id);
}

function descending(one: string, other: string): number {
  return Number(one < other) - Number(one > other);
}

function startedAt({ activeTurn }: SessionActivity): number {
  return activeTurn?.startedAt ?? 0;
}

function askedAt({ session, pendingRequests }: SessionActivity): number {
  return pendingRequests[0]?.ts ?? Date.parse(session.updatedAt);
}
