import { isDeepStrictEqual } from "node:util";
import type { SessionPullRequest } from "../../../generated/gateway/types.ts";
import { addJob, runJobNow } from "../../core/jobs/add-job.ts";
import { type JobDefinition, type JobType, LaterError } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import type { SessionRecords } from "../../sessions/directory/session-directory.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { SEARCH_JOB, type Searched } from "../remotes/pull-request-search.ts";
import { lastingProblem } from "./pull-request-state.ts";

interface Watched {
  readonly sessionId: string;
  readonly number: number;
}

const WATCH_JOB: JobType<Watched> = "pull_request.watch";
/** Bounds of the time between two reads, in ms. */
const MIN_DELAY_MS = 10_000;
const MAX_DELAY_MS = 600_000;
/** Time without activity after which a pull request is only read on request, in ms. */
const MAX_REST_MS = 7 * 86_400_000;
/** Minimum time between two searches, in ms. Gitea sends all open pull requests for each. */
const MIN_SEARCH_DELAY_MS = 30_000;
const TIME_LIMIT_MS = 120_000;

export interface WatchOptions extends Pick<ModuleContext, "now"> {
  readonly records: Pick<SessionRecords, "find">;
  /** Reads a pull request from its host, without loading the session. */
  readonly read: (tenantId: string, record: SessionRecord, known: SessionPullRequest) => Promise<SessionPullRequest>;
  /** Whether the host has a new pull request for a session, without loading it. */
  readonly isFound: (tenantId: string, record: SessionRecord, branch: string | undefined) => Promise<boolean>;
  /** Updates the pull request on the gateway that owns its session. */
  readonly refresh: (session: SessionKey & Searched, signal: AbortSignal) => Promise<unknown>;
}

/** Returns the time until the next read, which grows with the time since the last activity; null if there is none. Pure. */
export function watchDelay(restMs: number): number | null {
  return restMs > MAX_REST_MS ? null : Math.min(Math.max(restMs / 10, MIN_DELAY_MS), MAX_DELAY_MS);
}

/** Returns the statements that start to watch a pull request. @param isPushed whether a watch that is running starts over */
export function watch(input: Watched, isPushed: boolean, now: number): Statement[] {
  const key = { type: WATCH_JOB, dedupeKey: `${input.sessionId}/${input.number}` };
  return [...(isPushed ? [runJobNow(key)] : []), ...addJob({ ...key, input, priority: "low", runAt: now + MIN_DELAY_MS })];
}

/** Returns the job that polls an open pull request. It loads the session only if something has changed. */
export function watchJob({ records, read, refresh, now }: WatchOptions): JobDefinition<Watched> {
  return {
    type: WATCH_JOB,
    timeLimit: TIME_LIMIT_MS,
    waitsFor: "endpoints",
    removeWhenDone: true,
    async run({ sessionId, number }, { tenantId, job, signal }) {
      let delay: number | null = MAX_DELAY_MS;
      try {
        const { record } = await records.find(tenantId, sessionId);
        const known = record.pullRequest;
        delay = watchDelay(now() - Math.max(record.updatedAt, job.plannedAt));
        if (delay === null || record.archived || known?.number !== number || known.state !== "open") return;
        const current = await read(tenantId, record, known).catch(async (error: unknown) => {
          // The refresh stores the reason.
          if (![undefined, known.checksProblem].includes(lastingProblem(error))) await refresh({ tenantId, sessionId }, signal);
          throw error;
        });
        if (!isDeepStrictEqual(current, known)) await refresh({ tenantId, sessionId }, signal);
        if (current.state !== "open") return;
      } catch (error) {
        if (!(error instanceof GatewayError)) throw error;
        if (error.code === "SESSION_NOT_FOUND") return;
        const backoff = error.code === "INTEGRATION_UNAVAILABLE" ? Math.min(6 * (delay ?? 0), MAX_DELAY_MS) : MAX_DELAY_MS;
        throw new LaterError(now() + Math.max(backoff, error.data.retryAfterMs ?? 0), error.message);
      }
      throw new LaterError(Math.round(now() + delay), "The pull request is open.");
    },
  };
}

/** Returns the job that waits for a pull request which somebody opens elsewhere. It ends if the gateway has no access to the host. */
export function searchJob({ records, isFound, refresh, now }: WatchOptions): JobDefinition<Searched> {
  return {
    type: SEARCH_JOB,
    timeLimit: TIME_LIMIT_MS,
    waitsFor: "endpoints",
    removeWhenDone: true,
    async run(searched, { tenantId, job, signal }) {
      let delay: number | null;
      try {
        const { record } = await records.find(tenantId, searched.sessionId);
        delay = watchDelay(now() - Math.max(record.updatedAt, job.plannedAt));
        if (delay === null || record.archived || record.pullRequest?.state === "open") return;
        if (await isFound(tenantId, record, searched.branch)) return void (await refresh({ ...searched, tenantId }, signal));
        if (searched.branch === undefined) return;
      } catch (error) {
        if (!(error instanceof GatewayError)) throw error;
        if (error.code !== "INTEGRATION_UNAVAILABLE") return;
        delay = Math.max(MAX_DELAY_MS, error.data.retryAfterMs ?? 0);
      }
      throw new LaterError(Math.round(now() + Math.max(delay, MIN_SEARCH_DELAY_MS)), "The branch has no pull request.");
    },
  };
}
