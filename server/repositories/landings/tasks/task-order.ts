/* Decides which landings still wait for other tasks. Pure. */
import { maySee, readersOf, type SessionAccess } from "../../../core/request/session-access.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import type { LandingEvent, Obstacle } from "../landing-events.ts";
import { hasEnded, type StoredLanding } from "../stored-landing.ts";

/** A session for which a landing waits, and its latest landing. */
export interface Predecessor {
  readonly record: SessionRecord;
  readonly landing: StoredLanding | null;
  /** The attempt that was kept in its comparison. Set only if it is archived. */
  readonly keptId?: string | undefined;
}

/** The waiting sessions and those before them, by their IDs. A deleted one is missing. */
export type Predecessors = ReadonlyMap<string, Predecessor>;

type Check = LandingEvent & { type: "tasks_checked" };

/** Number of the tasks of one job that work at a time. Agents share a usage limit. */
const MAX_WORKING = 3;

export function awaitsTasks({ phase, reason }: StoredLanding): boolean {
  return phase === "await_tasks" || reason === "other_tasks";
}

/** Returns an event for each landing that awaits tasks. @param open these and the working ones, oldest first */
export function checkTasks(open: readonly StoredLanding[], all: Predecessors): [StoredLanding, Check][] {
  const working = open.filter(({ phase }) => phase === "work");
  return open.filter(awaitsTasks).map((landing) => {
    const check = checkPredecessors(landing, all);
    const { job } = landing.options;
    if (check.obstacle !== undefined || !landing.isTaskDue || job === undefined) return [landing, check];
    if (working.filter(({ options }) => options.job === job).length >= MAX_WORKING)
      return [landing, { ...check, obstacle: { message: `It is next once fewer than ${MAX_WORKING} tasks of its job are working.` } }];
    working.push(landing);
    return [landing, check];
  });
}

/** Whether none of the landings of a job can continue without a person. @param deletedId a session that may have been one of its tasks */
export function isAtRest(job: readonly StoredLanding[], deletedId?: string): boolean {
  const hasLanded = (id: string) => job.some(({ sessionId, phase }) => sessionId === id && phase === "landed");
  const isInJob = (id: string) => id === deletedId || job.some(({ sessionId }) => sessionId === id);
  // The last check may be older than a change within the job.
  const isBlocked = ({ phase, awaited = [], isPaused, waitsFor = "" }: StoredLanding) =>
    phase === "await_tasks" && ((isPaused && !isInJob(waitsFor)) || awaited.some((id) => isInJob(id) && !hasLanded(id)));
  return job.every((landing) => hasEnded(landing.phase) || landing.phase === "held" || isBlocked(landing));
}

export function shortId(sessionId: string): string {
  return sessionId.slice(0, 8);
}

/** Whether all readers of a session may read an earlier one. */
export function mayName(own: SessionAccess, earlier: SessionAccess): boolean {
  return (readersOf(own) ?? [undefined]).every((userId) => maySee(userId, earlier));
}

export function nameOf(sessionId: string, concealed: readonly string[] = []): string {
  return concealed.includes(sessionId) ? "a private session" : shortId(sessionId);
}

function checkPredecessors(landing: StoredLanding, all: Predecessors): Check {
  const find = (id: string) => {
    const found = all.get(id);
    return found && maySee(landing.approval.requester.userId, found.record) ? found : undefined;
  };
  const [awaited, needed]: [string[], Check["needed"][number][]] = [[], []];
  const before = [...new Set(landing.awaited?.map((id) => continuationOf(id, landing.sessionId, find)))];
  for (const sessionId of before) {
    const found = find(sessionId);
    const commit = found && landedCommit(found);
    if (commit === undefined) awaited.push(sessionId);
    else if (found?.record.source?.repositoryId === landing.repositoryId) needed.push({ sessionId, commit });
  }
  const isConcealed = (id: string) => {
    const [own, earlier] = [all.get(landing.sessionId), all.get(id)];
    return own !== undefined && earlier !== undefined && !mayName(own.record, earlier.record);
  };
  const concealed = [...new Set([...(landing.concealed ?? []), ...before.filter(isConcealed)])];
  const findInChain = (id: string) => (awaited.includes(id) || !isConcealed(id) ? find(id) : undefined);
  return { type: "tasks_checked", awaited, needed, concealed, obstacle: obstacleAmong(awaited, concealed, findInChain) };
}

/** Returns the session that has the work of an earlier one: the kept attempt of a comparison replaces its archived origin. */
function continuationOf(id: string, waitingId: string, find: (id: string) => Predecessor | undefined): string {
  const found = find(id);
  if (found?.keptId === undefined || find(found.keptId) === undefined) return id;
  if (landedCommit(found) !== undefined || endWithoutLanding(found) === undefined) return id;
  const keptId = continuationOf(found.keptId, waitingId, find);
  const chain = new Set([keptId]);
  for (const each of chain) for (const earlier of find(each)?.landing?.awaited ?? []) chain.add(earlier);
  // A task that is held notifies somebody. One that waits for itself would not.
  return chain.has(waitingId) ? id : keptId;
}

/** Only a confirmed merge counts. */
function landedCommit({ record: { pullRequest }, landing }: Predecessor): string | undefined {
  if (landing?.phase === "landed") return landing.commit ?? landing.work.head;
  if (landing !== null && !hasEnded(landing.phase) && landing.phase !== "held") return undefined;
  return pullRequest?.state === "merged" && pullRequest.number !== landing?.earlierPullRequest ? pullRequest.commit : undefined;
}

function obstacleAmong(
  awaited: readonly string[],
  concealed: readonly string[],
  find: (id: string) => Predecessor | undefined,
): Obstacle | undefined {
  const [first, ...others] = awaited;
  if (first === undefined) return undefined;
  for (const sessionId of awaited) {
    const end = endWithoutLanding(find(sessionId));
    if (end !== undefined) return { sessionId, holds: true, message: `It comes after ${nameOf(sessionId, concealed)}, ${end}.` };
  }
  // The iteration of a set includes what is added meanwhile.
  const chain = new Set(awaited);
  for (const sessionId of chain) {
    const found = find(sessionId);
    const need = found && landedCommit(found) === undefined ? needForPerson(found) : undefined;
    const through = awaited.includes(sessionId) ? "" : "a task that waits for ";
    if (need !== undefined)
      return { sessionId, isPaused: true, message: `It waits for ${through}${nameOf(sessionId, concealed)}, ${need}.` };
    for (const earlier of found?.landing?.awaited ?? []) chain.add(earlier);
  }
  return {
    sessionId: first,
    message: `It waits for ${nameOf(first, concealed)}${others.length === 0 ? "" : ` and ${others.length} more`}.`,
  };
}

function endWithoutLanding(found: Predecessor | undefined): string | undefined {
  if (found === undefined) return "which was deleted or made private";
  const { record, landing } = found;
  if (landing !== null && !hasEnded(landing.phase)) return undefined;
  if (record.archived && record.pullRequest?.state !== "open") return "which was archived without landing";
  if (landing?.phase === "ready" && record.pullRequest?.state === "closed") return "whose pull request was closed";
  return landing?.phase === "stopped" ? "whose landing was stopped" : undefined;
}

function needForPerson({ record, landing }: Predecessor): string | undefined {
  if (landing?.phase === "held") return "which is held";
  if (landing !== null && !hasEnded(landing.phase)) return undefined;
  return record.pullRequest?.state === "open" ? "whose pull request has to be merged" : "which is not landing yet";
}
