import { isDeepStrictEqual } from "node:util";
import type { LandingStatus } from "../../../generated/gateway/types.ts";
import { addJob, runJobNow, runJobsNow } from "../../core/jobs/add-job.ts";
import type { JobType } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Person } from "../../core/request/membership.ts";
import { retryOnConflict } from "../../core/request/resource.ts";
import { type Actor, BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import { IS_VISIBLE } from "../../core/storage/session-visibility.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { LandingEvent } from "./landing-events.ts";
import { advance } from "./landing-machine.ts";
import { hasEnded, type Phase, queueOf, type StoredLanding, statusOf } from "./stored-landing.ts";
import { doubtFailure } from "./test-memory.ts";

export interface LandingKey {
  readonly tenantId: string;
  readonly landingId: string;
  /** If set, the key matches only during this step. */
  readonly step?: number;
}

export interface StepInput extends Pick<StoredLanding, "sessionId" | "step"> {
  readonly landingId: string;
  readonly queue: string;
  /** Set if the job of this step has used all its attempts. */
  readonly isGivenUp?: true;
}

export interface AdmitInput {
  readonly queue: string;
  /** ID of a landing that has landed, or whose wait is over. */
  readonly causeId?: string;
}

export interface ReleaseInput {
  /** Set if the job only adds the next check. */
  readonly isTimer?: true;
}

/** The request that causes a change. */
export interface Cause {
  readonly actor: Actor;
  /** Returns further statements of the transaction. */
  readonly also?: (changed: StoredLanding, before: StoredLanding | null) => readonly Statement[];
}

interface Change {
  readonly before: StoredLanding;
  readonly after: StoredLanding;
  /** Version of the row that has `before`. */
  readonly version: number;
}

/** Does one phase on the owner of the session. */
export const STEP_JOB: JobType<StepInput> = "landing.step";
/** Does the phase `test` on a worker. */
export const TEST_JOB: JobType<StepInput> = "landing.test";
/** Does the phase `fix` on the owner of the session. It counts among the jobs that run commands. */
export const FIX_JOB: JobType<StepInput> = "landing.fix";
/** Gives a free lane to the next landing, and updates the others of the queue. */
export const ADMIT_JOB: JobType<AdmitInput> = "landing.admit";
/** Checks all landings of the tenant that wait for other tasks. */
export const RELEASE_JOB: JobType<ReleaseInput> = "landing.release";
/** Appends `landing.updated`, and updates `landing` of the session. */
export const ANNOUNCE_JOB: JobType<{ sessionId: string; landing: LandingStatus }> = "landing.announce";

const DECISIONS = ["approved", "rejected", "reviewer_chosen", "retried"] as const;

type EntryName = (typeof DECISIONS)[number] | "created" | "resumed" | "waiting" | "held" | "landed" | "ready" | "stopped";

/** Stores landings. Each change is committed together with the jobs that follow from it. */
export class LandingStore {
  readonly #context: Pick<ModuleContext, "storage" | "now">;
  /** Applies the events of one gateway in the order in which they have happened. */
  readonly #changes = new SerialQueue();

  constructor(context: Pick<ModuleContext, "storage" | "now">) {
    this.#context = context;
  }

  async read(key: LandingKey): Promise<StoredLanding | null> {
    return (await this.#readVersion(key))?.landing ?? null;
  }

  async isAt({ tenantId, landingId, step }: LandingKey): Promise<boolean> {
    const rows = await this.#query<{ step: number }>(tenantId, "SELECT step FROM landings WHERE id = ?", [landingId]);
    return rows.some((row) => row.step === (step ?? row.step));
  }

  async latest(tenantId: string, sessionId: string): Promise<StoredLanding | null> {
    return (await this.#select(tenantId, "session_id = ? ORDER BY number DESC LIMIT 1", [sessionId]))[0] ?? null;
  }

  /** Lists the landings whose sessions a member can see, newest first. */
  async list(
    { tenantId, userId }: Person,
    { sessionId, job, open }: { readonly sessionId?: string; readonly job?: string; readonly open: boolean },
    before: number,
    limit: number,
  ): Promise<(StoredLanding & { number: number })[]> {
    const conditions = [
      ...(sessionId === undefined ? [] : ["session_id = ?"]),
      ...(job === undefined ? [] : ["job = ?"]),
      ...(open ? ["queue IS NOT NULL"] : []),
      "number < ?",
    ];
    // @reads sessions: a page must not have gaps where sessions are private.
    const sql = `SELECT number, document FROM landings WHERE ${conditions.join(" AND ")}
      AND (SELECT ${IS_VISIBLE} FROM sessions WHERE sessions.id = session_id) ORDER BY number DESC LIMIT ?`;
    const params = [...[sessionId, job].filter((value) => value !== undefined), before, userId, userId, limit];
    const rows = await this.#query<{ number: number; document: string }>(tenantId, sql, params);
    return rows.map(({ number, document }) => ({ ...(JSON.parse(document) as StoredLanding), number }));
  }

  /** Lists the open landings that a member has approved last. */
  async approvedBy(tenantId: string, userId: string): Promise<StoredLanding[]> {
    return (await this.#select(tenantId, "queue IS NOT NULL", [])).filter(({ approval }) => approval.requester.userId === userId);
  }

  /** Lists the landings of a job, oldest first. */
  ofJob(tenantId: string, job: string): Promise<StoredLanding[]> {
    return this.#select(tenantId, "job = ? ORDER BY number", [job]);
  }

  /** Lists the landings that wait for other tasks, do their own, or are held, oldest first. */
  beforeQueue(tenantId: string): Promise<StoredLanding[]> {
    return this.#select(tenantId, "queue IS NOT NULL AND phase IN ('await_tasks', 'work', 'held') ORDER BY number", []);
  }

  /** Lists the open landings of a queue, oldest first. */
  queue(tenantId: string, queue: string): Promise<StoredLanding[]> {
    return this.#select(tenantId, "queue = ? ORDER BY number", [queue]);
  }

  /** Returns the IDs of those sessions in a queue that a member can see. */
  async visibleIn({ tenantId, userId }: Person, queue: string): Promise<Set<string>> {
    // @reads sessions: a queue must not name private ones.
    const sql = `SELECT session_id FROM landings WHERE queue = ? AND (SELECT ${IS_VISIBLE} FROM sessions WHERE sessions.id = session_id)`;
    return new Set((await this.#query<{ session_id: string }>(tenantId, sql, [queue, userId, userId])).map((row) => row.session_id));
  }

  async insert(tenantId: string, landing: StoredLanding, cause: Cause): Promise<void> {
    const sql =
      "INSERT INTO landings (queue, phase, has_lane, step, document, id, session_id, job, version) VALUES (?, ?, ?, ?, ?, ?, ?, ?, 1)";
    const insert = { sql, params: [...valuesOf(landing), landing.sessionId, landing.options.job ?? null] };
    await this.#context.storage.transact({ kind: "registry", tenantId }, [insert, ...consequences(null, landing, cause)]);
  }

  /** Applies an event, and returns the landing after it; null if the key does not match. */
  apply(key: LandingKey, event: LandingEvent, cause: Cause = { actor: BY_GATEWAY }): Promise<StoredLanding | null> {
    const { storage, now } = this.#context;
    const change = async () => {
      const stored = await this.#readVersion(key);
      if (stored === null) return null;
      const { landing: before, version } = stored;
      const after = advance(before, event, now());
      if (JSON.stringify({ ...after, updatedAt: before.updatedAt }) === JSON.stringify(before)) return before;
      await storage.transact({ kind: "registry", tenantId: key.tenantId }, changeOf({ before, after, version }, cause, event));
      return after;
    };
    return this.#changes.run(key.landingId, () => retryOnConflict(change));
  }

  async #readVersion({ tenantId, landingId, step }: LandingKey): Promise<{ landing: StoredLanding; version: number } | null> {
    const sql = "SELECT document, step, version FROM landings WHERE id = ?";
    const [row] = await this.#query<{ document: string; step: number; version: number }>(tenantId, sql, [landingId]);
    if (row === undefined || row.step !== (step ?? row.step)) return null;
    return { landing: JSON.parse(row.document) as StoredLanding, version: row.version };
  }

  async #select(tenantId: string, condition: string, params: SqlValue[]): Promise<StoredLanding[]> {
    const rows = await this.#query<{ document: string }>(tenantId, `SELECT document FROM landings WHERE ${condition}`, params);
    return rows.map(({ document }) => JSON.parse(document) as StoredLanding);
  }

  #query<Row>(tenantId: string, sql: string, params: SqlValue[]): Promise<Row[]> {
    return this.#context.storage.query<Row>({ kind: "registry", tenantId }, sql, params);
  }
}

/** Returns the statements that store a change, and what follows from it. They fail unless the row still has the version. */
export function changeOf({ before, after, version }: Change, cause: Cause, event: LandingEvent): Statement[] {
  const sql =
    "UPDATE landings SET queue = ?, phase = ?, has_lane = ?, step = ?, document = ?, version = version + 1 WHERE id = ? AND version = ?";
  return [{ sql, params: [...valuesOf(after), version], expectChanges: 1 }, ...consequences(before, after, cause, event)];
}

/** Returns the statements that add the job of the present step. */
export function stepJob(landing: StoredLanding): Statement[] {
  const { id: landingId, sessionId, step } = landing;
  return addJob({ ...jobKeyOf(landing), input: { landingId, sessionId, step, queue: queueOf(landing) } });
}

/** Only these jobs hand out the lane of a queue, and they run one after the other. */
export function admitNext(queue: string, causeId?: string): Statement[] {
  return addJob({ type: ADMIT_JOB, input: omitUndefined({ queue, causeId }), lane: `landings/${queue}` });
}

/** These jobs run one after the other, so that no job gets more working tasks than it may. */
export function releaseTasks(): Statement[] {
  return addJob({ type: RELEASE_JOB, input: {}, lane: "landings/tasks" });
}

function jobKeyOf({ id, phase, step }: StoredLanding): { type: JobType<StepInput>; dedupeKey: string } {
  return { type: phase === "test" ? TEST_JOB : phase === "fix" ? FIX_JOB : STEP_JOB, dedupeKey: `${id}.${step}` };
}

function valuesOf(landing: StoredLanding): SqlValue[] {
  const { id, phase, hasLane, step } = landing;
  return [hasEnded(phase) ? null : queueOf(landing), phase, Number(hasLane), step, JSON.stringify(landing), id];
}

function consequences(before: StoredLanding | null, after: StoredLanding, { actor, also }: Cause, event?: LandingEvent): Statement[] {
  const { sessionId, step, phase } = after;
  const [queue, landing, isNewStep] = [queueOf(after), statusOf(after), step !== before?.step];
  const statements = [...(also?.(after, before) ?? []), ...entriesOf(before, after, actor, event)];
  if (!isDeepStrictEqual(landing, before && statusOf(before))) {
    statements.push(...addJob({ type: ANNOUNCE_JOB, input: { sessionId, landing }, lane: `landings/${sessionId}` }));
  }
  if (isNewStep && !["await_tasks", "queue", "held", "ready"].includes(phase)) statements.push(...stepJob(after));
  if (!isNewStep && after.stop !== undefined && before?.stop === undefined) statements.push(runJobNow(jobKeyOf(after)));
  const concernsTasks = (each: Phase) => hasEnded(each) || ["await_tasks", "work", "held"].includes(each);
  if (isNewStep && (before === null || [before.phase, phase].some(concernsTasks))) statements.push(...releaseTasks());
  return [...statements, ...(before === null ? admitNext(queue) : queueConsequences(before, after, event))];
}

function queueConsequences(before: StoredLanding, after: StoredLanding, event: LandingEvent | undefined): Statement[] {
  const isNewStep = after.step !== before.step;
  if (!isNewStep && after.hasLane === before.hasLane && !after.isPaused === !before.isPaused) return [];
  const isDue = event?.type === "retried" || (event?.type === "resumed" && event.cause === "time");
  const releases = event?.type === "retried" || (event?.type === "resumed" && event.cause !== "queue");
  const base = isDue ? before.delay?.base : undefined;
  // The members of its batch wait for the result of the write.
  const members = isNewStep && before.phase === "merge" ? (before.candidate?.members ?? []) : [];
  return [
    ...(base === undefined ? [] : [doubtFailure(after.repositoryId, base.tree)]),
    ...members.map(({ landingId }) => runJobsNow({ type: STEP_JOB, keyPrefix: `${landingId}.` })),
    ...admitNext(queueOf(after), isNewStep && (after.phase === "landed" || releases) ? after.id : undefined),
  ];
}

function entryNames(before: StoredLanding | null, after: StoredLanding, event: LandingEvent | undefined): readonly EntryName[] {
  const { phase, step, delay } = after;
  // The last entry of a session shows whether its landing is held.
  if (step === before?.step) return event?.type !== "retried" ? [] : phase === "held" ? ["retried", "held"] : ["retried"];
  if (phase === "held" || phase === "landed" || phase === "ready" || phase === "stopped") return [phase];
  if (phase === "wait" && delay?.count === 0) return ["waiting"];
  if (event === undefined) return ["created"];
  return before?.phase === "held" && event.type === "tasks_checked" ? ["resumed"] : DECISIONS.filter((each) => each === event.type);
}

/** The subject of an entry is the session, so that it is as private as that is. */
function entriesOf(before: StoredLanding | null, after: StoredLanding, actor: Actor, event: LandingEvent | undefined): Statement[] {
  const { id: landingId, sessionId, reason, approval } = after;
  const audited = (landing: StoredLanding) => ({
    state: statusOf(landing).state,
    base: landing.base,
    commit: landing.commit ?? landing.work.head,
  });
  const data = { landingId, approvedBy: approval.requester.userId, ...omitUndefined({ reason }) };
  const entry = { subject: `sessions/${sessionId}`, data, before: before && audited(before), after: audited(after) };
  return entryNames(before, after, event).map((name) => eventEntry(actor, { type: `landing.${name}` as const, ...entry }));
}
