import { createHash } from "node:crypto";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Job } from "../../../generated/gateway/types.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Call } from "../request/call.ts";
import { decodeCursor, encodeCursor } from "../request/cursor.ts";
import { GatewayError } from "../request/gateway-error.ts";
import { paginate } from "../request/paging.ts";
import { journalEntry } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import { PRIORITIES } from "./add-job.ts";
import type { JobRunner } from "./job-runner.ts";
import { cancelRow, countDead, givenUp, type JobRow, listJobs, readJob, runDead, runRow } from "./job-store.ts";

export interface JobsOptions {
  readonly storage: Pick<Storage, "transact" | "query">;
  readonly runner: Pick<JobRunner, "definition">;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/** A change of a job that a person asks for. */
interface JobChange {
  readonly statements: readonly Statement[];
  /** The job after the change. */
  readonly job: JobRow;
}

/** REST endpoints of jobs. */
export class JobsOperations implements rest.JobsOperations<Call> {
  readonly #options: JobsOptions;

  constructor(options: JobsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor, state, type }: rest.JobsListInput, call: Call) {
    const [before] = cursor === undefined ? [Number.MAX_SAFE_INTEGER] : decodeCursor<[number]>(cursor, ["number"]);
    const query = { before, state, type, userId: ownerOf(call), limit: limit + 1 };
    const rows = await listJobs(this.#options.storage, call.membership.tenantId, query);
    const { items, nextCursor } = paginate(rows, limit, ({ number }) => encodeCursor([number]));
    return { status: 200, body: { items: items.map(toView), nextCursor } } as const;
  }

  async read({ jobId }: rest.JobsReadInput, call: Call) {
    const body = toView(await this.#find(jobId, call));
    const etag = `"${createHash("sha256").update(JSON.stringify(body)).digest("base64url").slice(0, 22)}"`;
    return { status: 200, headers: { etag }, body } as const;
  }

  cancel({ jobId }: rest.JobsCancelInput, call: Call) {
    return this.#change(jobId, call, "job.cancelled", (row, now) => {
      const definition = this.#options.runner.definition(row.type);
      if (row.state === "cancelled") return { statements: [], job: row };
      if (row.state === "done") throw new GatewayError("CONFLICT", "The job is done already.");
      if (definition?.isChain)
        throw new GatewayError("CONFLICT", "The job runs a schedule. Pause, change or delete its automation instead.");
      const job: JobRow = { ...row, state: "cancelled", ended_at: now, run_at: null, revive_at: null };
      return { statements: [cancelRow(row, now), ...givenUp(definition, row, "cancelled")], job };
    });
  }

  retry({ jobId }: rest.JobsRetryInput, call: Call) {
    return this.#change(jobId, call, "job.retried", (row, now) => {
      if (row.state === "running") throw new GatewayError("CONFLICT", "The job is running already.");
      if (row.state === "done") throw new GatewayError("CONFLICT", "The job is done already.");
      if (row.is_replaced === 1) throw new GatewayError("CONFLICT", "Another job has replaced this one.");
      const runAt = row.is_blocked === 1 ? null : now;
      const again = { state: "queued", progress: 0, message: null, revive_at: null, ended_at: null } as const;
      const job: JobRow = { ...row, ...(row.ended_at === null ? {} : again), attempt: 0, run_at: runAt };
      return { statements: [runRow(row, now)], job };
    });
  }

  async retryAll({ body: { type } }: rest.JobsRetryAllInput, call: Call) {
    const { storage, now } = this.#options;
    const registry = { kind: "registry", tenantId: call.membership.tenantId } as const;
    const owner = ownerOf(call);
    const entry = journalEntry(call.origin, {
      type: "job.retried",
      subject: "jobs",
      data: { type },
      before: { state: "dead" },
      after: { state: "queued" },
    });
    for (;;) {
      const count = await countDead(storage, registry.tenantId, type, owner);
      const answer = { status: 200, body: { count } } as const;
      const retry = { ...runDead(type, owner, now()), expectChanges: count };
      if (await isApplied(storage.transact(registry, [retry, entry, ...call.keepAnswer(answer)]))) return answer;
    }
  }

  /** Finds a job that the caller may see. */
  async #find(jobId: string, call: Call): Promise<JobRow> {
    const row = await readJob(this.#options.storage, call.membership.tenantId, jobId.toLowerCase());
    const owner = ownerOf(call);
    if (row === undefined || (owner !== null && row.user_id !== owner)) throw new GatewayError("NOT_FOUND", "The job does not exist.");
    return row;
  }

  /** Changes a job, and records that. Decides again if the job has changed in the meantime. */
  async #change(jobId: string, call: Call, type: "job.cancelled" | "job.retried", decide: (row: JobRow, now: number) => JobChange) {
    const { storage, now } = this.#options;
    for (;;) {
      const row = await this.#find(jobId, call);
      const { statements, job } = decide(row, now());
      const answer = { status: 200, body: toView(job) } as const;
      const [change, ...consequences] = statements;
      if (change === undefined) return answer;
      const data = { type: row.type, ...(row.user_id === null ? {} : { userId: row.user_id }) };
      const entry = journalEntry(call.origin, {
        type,
        subject: `jobs/${row.id}`,
        data,
        before: { state: row.state },
        after: { state: job.state },
      });
      const all = [change, entry, ...consequences, ...call.keepAnswer(answer)];
      if (await isApplied(storage.transact({ kind: "registry", tenantId: call.membership.tenantId }, all))) return answer;
    }
  }
}

/** Returns the user whose jobs the caller may see; null for those of all. */
function ownerOf({ membership }: Call): string | null {
  return membership.may("automation:manage") ? null : membership.userId;
}

/** Whether a change has taken effect. If not, its conditions were not met. */
async function isApplied(change: Promise<unknown>): Promise<boolean> {
  try {
    await change;
    return true;
  } catch (error) {
    if (error instanceof StorageError && error.failure === "condition") return false;
    throw error;
  }
}

function toView(row: JobRow): Job {
  const { id, type, state, attempt: attempts, progress, message, error, user_id: userId } = row;
  const runAt = row.run_at ?? row.revive_at;
  return {
    id,
    type,
    state,
    priority: PRIORITIES[row.priority] ?? "normal",
    attempts,
    progress,
    ...(message === null ? {} : { message }),
    ...(error === null ? {} : { error }),
    ...(userId === null ? {} : { userId }),
    ...(runAt === null ? {} : { runAt: instant(runAt) }),
    createdAt: instant(row.created_at),
    ...(row.started_at === null ? {} : { startedAt: instant(row.started_at) }),
    ...(row.ended_at === null ? {} : { endedAt: instant(row.ended_at) }),
  };
}

function instant(time: number): string {
  return new Date(time).toISOString();
}
