import { v5 as uuidv5 } from "uuid";
import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { toMicros } from "../../billing/credits.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import { type JobDefinition, LaterError } from "../../core/jobs/job.ts";
import type { ReaderDefinition } from "../../core/jobs/journal-readers.ts";
import { subscriberLookup } from "../../core/jobs/routine-entries.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { isJobTurn } from "../../sessions/api/background/job-turn.ts";
import { memberCall } from "../../sessions/api/background/member-call.ts";
import { lacksFiles } from "../../sessions/errors.ts";
import { upToDateQuery } from "../../sessions/history/history.ts";
import { readTurnOrigin } from "../../sessions/history/prompts.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { isReviewer, isUnattended } from "../../sessions/session-kinds.ts";
import { readSessions } from "../../sessions/session-store.ts";
import { isWorking } from "../../sessions/state/session-state.ts";
import { SHORT_JOB } from "../jobs/job-kinds.ts";
import { AUTOMATIC_JOB, type AutomaticInput } from "./review-store.ts";
import type { ReviewParts, Reviews } from "./reviews.ts";
import type { ReviewKey } from "./stored-review.ts";

/* Reviews that start by themselves after a turn, in a repository with `autoReview`. */

/** Delay before a busy session is looked at again, in ms. */
const RETRY_MS = 3000;

/** Returns the reader that adds a job for each completed turn on a repository with `autoReview`. */
export function completedTurns({ repositories, storage }: ReviewParts): ReaderDefinition {
  const reviewedIn = subscriberLookup(async (tenantId) =>
    (await repositories.all(tenantId)).filter(({ autoReview }) => autoReview !== null),
  );
  return {
    name: "reviews",
    async read(tenantId, entries) {
      const reviewed = await reviewedIn(tenantId, entries);
      const turns = entries
        .filter(({ type }) => reviewed.length > 0 && type === "turn.completed")
        .map(({ subject, data }) => ({ sessionId: subject.split("/")[1] ?? "", turnId: (JSON.parse(data) as { turnId: string }).turnId }));
      if (turns.length === 0) return [];
      const records = await readSessions(
        storage,
        tenantId,
        turns.map(({ sessionId }) => sessionId),
      );
      const wanted = records.filter((record) => !isReviewer(record) && reviewed.some(({ id }) => id === record.source?.repositoryId));
      return turns.flatMap((input) =>
        wanted.some(({ id }) => id === input.sessionId) ? addJob({ type: AUTOMATIC_JOB, input, lane: `reviews/${input.sessionId}` }) : [],
      );
    },
  };
}

export function automaticJob(parts: ReviewParts, reviews: Reviews): JobDefinition<AutomaticInput> {
  const start = parts.sessions.owners.define<AutomaticInput & ReviewKey, "done" | "later">("review.automatic", (session, input) =>
    startAutomatically(parts, reviews, session, input),
  );
  return {
    ...SHORT_JOB,
    type: AUTOMATIC_JOB,
    async run(input, { job, tenantId, signal }) {
      // People name reviews by a prefix, which the IDs of jobs share.
      const reviewId = uuidv5("review", job.id);
      const outcome = await start({ ...input, tenantId, reviewId }, signal).catch((error: unknown) => {
        if (lacksFiles(error)) return "later";
        // The session, its repository or the member's access is gone, or somebody came first.
        if (!(error instanceof GatewayError) || ERROR_CODES[error.code].status >= 500) throw error;
        return error.code === "TURN_IN_PROGRESS" ? "later" : "done";
      });
      if (outcome === "later") throw new LaterError(parts.now() + RETRY_MS, "The session is busy.");
    },
  };
}

async function startAutomatically(
  parts: ReviewParts,
  reviews: Reviews,
  session: SessionRuntime,
  input: AutomaticInput & ReviewKey,
): Promise<"done" | "later"> {
  const { store, storage, repositories, checkpoints } = parts;
  const [{ tenantId, reviewId }, { record }] = [input, session];
  const settings = record.source && (await repositories.read(tenantId, record.source.repositoryId))?.autoReview;
  const { state } = session;
  // The end of a running turn adds another job, and so does the end of work that is in the background or paused.
  if (!settings || isWorking(state) || state.pause?.turn !== undefined || (await store.read(input)) !== null) return "done";
  const origin =
    "turnId" in input ? await readTurnOrigin(await upToDateQuery(storage, record.id), input.turnId) : { ...input, clientTurnId: null };
  if (origin === undefined || isJobTurn(origin.clientTurnId)) return "done";
  if (await store.hasRunning(tenantId, record.id)) return "later";
  const { agentType, maxRounds, maxCost } = settings;
  const run = origin.clientTurnId ? await parts.automationCosts.causeOf(tenantId, record.id, origin.clientTurnId) : undefined;
  // The landing has its own review, and may not have started yet.
  if (run?.lands) return "done";
  const limits = omitUndefined({ cost: maxCost === undefined ? undefined : toMicros(maxCost), automationId: run?.automationId });
  // Nobody would answer the author of an unattended session, or deliver its fix.
  const allowance = "allowance" in input ? input.allowance : { rounds: isUnattended(record) ? 0 : maxRounds, ...limits };
  if ((allowance.cost ?? 1) <= 0) return "done";
  if ("turnId" in input) {
    const [last] = await store.list(tenantId, record.id, undefined, 1);
    const known = (last?.fix ?? last?.work)?.checkpoint ?? (await checkpoints.first(session));
    if (known !== null && !(await checkpoints.hasChangedSince(session, known))) return "done";
  }
  // If only its creator has directed the session, the review and its fixes are theirs too.
  const requester = { userId: origin.userId ?? record.createdBy, isAutomatic: record.authorship === "others" };
  await reviews.start(await memberCall(parts, session, requester, input.reviewId), { id: reviewId, agentType, allowance });
  return "done";
}
