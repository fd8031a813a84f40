import { isDeepStrictEqual } from "node:util";
import type { ReviewState } from "../../../generated/gateway/types.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import type { JobType } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { retryOnConflict } from "../../core/request/resource.ts";
import { type Actor, BY_GATEWAY, eventEntry, journalEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { type Allowance, ENDED_STATES, needsReviewer, numbersOf, type ReviewKey, type StoredReview } from "./stored-review.ts";

export interface StepInput extends Pick<StoredReview, "sessionId" | "step"> {
  readonly reviewId: string;
  /** Session that the job has to archive, even if the review is deleted meanwhile. */
  readonly reviewerId?: string | undefined;
}

/** A turn that has completed, or the round that follows a fix. */
export type AutomaticInput = { readonly sessionId: string } & (
  | { readonly turnId: string }
  | { readonly userId: string; readonly allowance: Allowance }
);

/** Forks the reviewer, and runs its turn. */
export const ASK_JOB: JobType<StepInput> = "review.ask";
/** Runs the tests of findings. */
export const TEST_JOB: JobType<StepInput> = "review.test";
/** Runs the author's turn with findings. */
export const FIX_JOB: JobType<StepInput> = "review.fix";
/** Appends `review.updated`, and updates `reviewState` of the session. */
export const ANNOUNCE_JOB: JobType<StepInput & Pick<StoredReview, "state">> = "review.announce";
/** Starts a review if the repository asks for one. */
export const AUTOMATIC_JOB: JobType<AutomaticInput> = "review.automatic";

const JOBS: Partial<Record<ReviewState, JobType<StepInput>>> = {
  reviewing: ASK_JOB,
  testing: TEST_JOB,
  fixing: FIX_JOB,
  confirming: TEST_JOB,
};
/** Number of reviews that a prompt or the description of a pull request considers. */
const RECENT_REVIEWS = 20;

export type ReviewChange = `review.${"sent" | "changed" | "retested" | "stopped"}`;

/** Returns further statements of the transaction that stores a review. */
export type AlsoStore = (changed: StoredReview) => readonly Statement[];

/** Stores reviews. Each change is committed together with the jobs that follow from it. */
export class ReviewStore {
  readonly #context: Pick<ModuleContext, "storage" | "now">;
  /** Spares the jobs of one gateway their conflicts. */
  readonly #changes = new SerialQueue();

  constructor(context: Pick<ModuleContext, "storage" | "now">) {
    this.#context = context;
  }

  async read({ tenantId, reviewId }: ReviewKey): Promise<StoredReview | null> {
    const [row] = await this.#query<{ document: string }>(tenantId, "SELECT document FROM reviews WHERE id = ?", [reviewId]);
    return row === undefined ? null : (JSON.parse(row.document) as StoredReview);
  }

  /** Lists the reviews of a session, newest first. */
  async list(
    tenantId: string,
    sessionId: string,
    before = Number.MAX_SAFE_INTEGER,
    limit = RECENT_REVIEWS,
  ): Promise<(StoredReview & { number: number })[]> {
    const sql = "SELECT number, document FROM reviews WHERE session_id = ? AND number < ? ORDER BY number DESC LIMIT ?";
    const rows = await this.#query<{ number: number; document: string }>(tenantId, sql, [sessionId, before, limit]);
    return rows.map(({ number, document }) => ({ ...(JSON.parse(document) as StoredReview), number }));
  }

  /** Whether a review exists, and has not left a step. */
  async isAt({ tenantId, reviewId, step }: ReviewKey & StepInput): Promise<boolean> {
    return (await this.#query(tenantId, "SELECT 1 FROM reviews WHERE id = ? AND step = ?", [reviewId, step])).length > 0;
  }

  async hasRunning(tenantId: string, sessionId: string): Promise<boolean> {
    return (await this.runningState(tenantId, sessionId)) !== null;
  }

  /** Whether a review of a session is running, or is about to start by itself. */
  async isDue(tenantId: string, sessionId: string): Promise<boolean> {
    // @reads jobs: an automatic review exists only as a job until it has read the work.
    const sql = "SELECT 1 FROM jobs WHERE lane = ? AND type = ? AND ended_at IS NULL";
    return (await this.#query(tenantId, sql, [`reviews/${sessionId}`, AUTOMATIC_JOB])).length > 0 || this.hasRunning(tenantId, sessionId);
  }

  /** Returns the state of the review that is running for a session; null if none is. */
  async runningState(tenantId: string, sessionId: string): Promise<ReviewState | null> {
    const rows = await this.#query<Pick<StoredReview, "state">>(tenantId, "SELECT state FROM reviews WHERE session_id = ?", [sessionId]);
    return rows.find(({ state }) => !ENDED_STATES.includes(state))?.state ?? null;
  }

  async insert(tenantId: string, review: StoredReview, also: readonly Statement[]): Promise<void> {
    const sql = "INSERT INTO reviews (reviewer_session_id, state, step, version, document, id, session_id) VALUES (?, ?, ?, ?, ?, ?, ?)";
    const insert = { sql, params: [...valuesOf(review), review.sessionId] };
    await this.#context.storage.transact({ kind: "registry", tenantId }, [insert, ...also, ...consequences(null, review)]);
  }

  /**
   * Changes a review. Stores nothing if it stays the same, or has left the `step` of the key.
   *
   * @param edit changes a copy. It runs again if another gateway came first
   * @returns null if the review was deleted with its session
   */
  change(
    key: ReviewKey & { readonly step?: number },
    edit: (review: StoredReview) => void,
    also: AlsoStore = () => [],
  ): Promise<StoredReview | null> {
    const { storage, now } = this.#context;
    const change = async () => {
      const before = await this.read(key);
      if (before === null || before.step !== (key.step ?? before.step)) return before;
      const edited = structuredClone(before);
      edit(edited);
      if (isDeepStrictEqual(edited, before)) return before;
      const after = { ...edited, updatedAt: now(), version: before.version + 1 };
      const sql = "UPDATE reviews SET reviewer_session_id = ?, state = ?, step = ?, version = ?, document = ? WHERE id = ? AND version = ?";
      const update = { sql, params: [...valuesOf(after), before.version], expectChanges: 1 };
      await storage.transact({ kind: "registry", tenantId: key.tenantId }, [update, ...also(after), ...consequences(before, after)]);
      return after;
    };
    return this.#changes.run(key.reviewId, () => retryOnConflict(change));
  }

  #query<Row>(tenantId: string, sql: string, params: SqlValue[]): Promise<Row[]> {
    return this.#context.storage.query<Row>({ kind: "registry", tenantId }, sql, params);
  }
}

/** Returns the common fields of journal entries. The subject is the session, so that they are as private as it is. */
export function aboutReview({ id, sessionId }: StoredReview) {
  return { subject: `sessions/${sessionId}`, data: { reviewId: id } };
}

/** Returns the journal entry of a change that was requested. */
export function changeEntry(actor: Actor, type: ReviewChange, before: StoredReview, after: StoredReview): Statement {
  const audited = ({ state, findings }: StoredReview) => ({
    state,
    dismissed: numbersOf(findings.filter(({ isDismissed }) => isDismissed)),
  });
  return journalEntry(actor, { type, ...aboutReview(after), before: audited(before), after: audited(after) });
}

function valuesOf(review: StoredReview): SqlValue[] {
  return [review.reviewerSessionId ?? null, review.state, review.step, review.version, JSON.stringify(review), review.id];
}

function consequences(before: StoredReview | null, after: StoredReview): Statement[] {
  const { id: reviewId, sessionId, step, state, allowance, createdBy: userId } = after;
  const [input, type] = [{ reviewId, sessionId, step }, JOBS[state]];
  const announce = addJob({ type: ANNOUNCE_JOB, input: { ...input, state }, lane: `reviews/${sessionId}` });
  if (step === before?.step) return announce;
  const reviewerId = needsReviewer(after) ? after.reviewerSessionId : undefined;
  const isReviewedAgain = state === "ready" && before?.state === "confirming" && allowance.rounds > 0;
  return [
    ...(state === "ready" || state === "failed" ? [eventEntry(BY_GATEWAY, { type: `review.${state}`, ...aboutReview(after) })] : []),
    ...announce,
    ...(type === undefined ? [] : addJob({ type, input: { ...input, reviewerId } })),
    ...(isReviewedAgain ? addJob({ type: AUTOMATIC_JOB, input: { sessionId, userId, allowance }, lane: `reviews/${sessionId}` }) : []),
  ];
}
