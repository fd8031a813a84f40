import type * as rest from "../../../generated/gateway/operations.ts";
import type { Job } from "../../../generated/gateway/types.ts";
import type { Call } from "../request/call.ts";
import { hashVersion } from "../request/etag.ts";
import { GatewayError } from "../request/gateway-error.ts";
import { listed, pageNewestFirst } from "../request/paging.ts";
import { found, retryOnConflict, versioned } from "../request/resource.ts";
import { journalEntry } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import { isoTime } from "../util/text.ts";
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

  async list({ state, type, ...page }: rest.JobsListInput, call: Call) {
    const read = (before: number, limit: number) =>
      listJobs(this.#options.storage, call.membership.tenantId, { before, state, type, userId: visibleUserId(call), limit });
    return listed(await pageNewestFirst(page, read), (row) => this.#view(row));
  }

  async read({ jobId }: rest.JobsReadInput, call: Call) {
    const body = this.#view(await this.#find(jobId, call));
    return versioned(hashVersion(body), body);
  }

  cancel({ jobId }: rest.JobsCancelInput, call: Call) {
    return this.#change(jobId, call, "job.cancelled", (row, now) => {
      const definition = this.#options.runner.definition(row.type);
      if (row.state === "cancelled") return { statements: [], job: row };
      if (row.state === "done") throw new GatewayError("CONFLICT", "The job is done already.");
      if (definition?.cancelHint !== undefined) throw new GatewayError("CONFLICT", definition.cancelHint);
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
    const owner = visibleUserId(call);
    const entry = journalEntry(call.actor, {
      type: "job.retried",
      subject: "jobs",
      data: { type },
      before: { state: "dead" },
      after: { state: "queued" },
    });
    return retryOnConflict(async () => {
      const count = await countDead(storage, registry.tenantId, type, owner);
      const answer = { status: 200, body: { count } } as const;
      const retry = { ...runDead(type, owner, now()), expectChanges: count };
      await storage.transact(registry, [retry, entry, ...call.storeResponse(answer)]);
      return answer;
    });
  }

  #view(row: JobRow): Job {
    const isUnknown = row.run_at !== null && this.#options.runner.definition(row.type) === undefined;
    return toView(isUnknown ? { ...row, message: "The job waits for a gateway whose version knows its type.", error: null } : row);
  }

  /** Finds a job that the caller may see. */
  async #find(jobId: string, call: Call): Promise<JobRow> {
    const row = await readJob(this.#options.storage, call.membership.tenantId, jobId);
    const owner = visibleUserId(call);
    return found(owner === null || row?.user_id === owner ? row : null, "job");
  }

  /** Changes a job, and records that. Decides again if the job has changed in the meantime. */
  #change(jobId: string, call: Call, type: "job.cancelled" | "job.retried", decide: (row: JobRow, now: number) => JobChange) {
    const { storage, now } = this.#options;
    return retryOnConflict(async () => {
      const row = await this.#find(jobId, call);
      const { statements, job } = decide(row, now());
      const answer = { status: 200, body: this.#view(job) } as const;
      const [change, ...consequences] = statements;
      if (change === undefined) return answer;
      const data = { type: row.type, ...(row.user_id === null ? {} : { userId: row.user_id }) };
      const entry = journalEntry(call.actor, {
        type,
        subject: `jobs/${row.id}`,
        data,
        before: { state: row.state },
        after: { state: job.state },
      });
      const all = [change, entry, ...consequences, ...call.storeResponse(answer)];
      await storage.transact({ kind: "registry", tenantId: call.membership.tenantId }, all);
      return answer;
    });
  }
}

/** Returns the user whose jobs the caller may see; null for those of all. */
function visibleUserId({ membership }: Call): string | null {
  return membership.may("automation:manage") ? null : membership.userId;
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
    ...(runAt === null ? {} : { runAt: isoTime(runAt) }),
    createdAt: isoTime(row.created_at),
    ...(row.started_at === null ? {} : { startedAt: isoTime(row.started_at) }),
    ...(row.ended_at === null ? {} : { endedAt: isoTime(row.ended_at) }),
  };
}
