import type { AutomationReport, NewReview } from "../../../../generated/gateway/types.ts";
import { fromMicros } from "../../../billing/credits.ts";
import { LaterError } from "../../../core/jobs/job.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { BY_GATEWAY, eventEntry } from "../../../core/storage/journal-entry.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { aboutReview } from "../../../repositories/reviews/review-store.ts";
import { reviewReport } from "../../../repositories/reviews/review-texts.ts";
import type { ReviewParts, Reviews } from "../../../repositories/reviews/reviews.ts";
import { ENDED_STATES, interrupt, presentReview, type ReviewKey, type StoredReview } from "../../../repositories/reviews/stored-review.ts";
import { memberCall } from "../../../sessions/api/background/member-call.ts";
import { type AgentTurnResult, costOf } from "../../../sessions/api/background/turn-outcome.ts";
import { sessionMadePrivate, sessionNotFound } from "../../../sessions/errors.ts";
import { NOTHING } from "../answer.ts";
import type { LocalTurn } from "./local-turn.ts";

/** Has the changes of a session reviewed, with the prompt of a turn as their task. Returns the findings as text. Throws like `AgentTurns.run`. */
export type ReviewRun = (
  sessionId: string,
  turn: LocalTurn,
  report: AutomationReport,
) => Promise<Omit<AgentTurnResult, "sessionId" | "turnId">>;

/** Returns the function that does the work of an automation's run. The review has the ID of the run, so a repeated call waits for it. */
export function reviewRuns(parts: ReviewParts, reviews: Reviews): ReviewRun {
  const { store, sessions } = parts;
  const start = sessions.owners.define<ReviewKey & { userId: string; request: NewReview & { task: string } }, boolean>(
    "review.run",
    async (session, { userId, request, ...key }) => {
      const call = await memberCall(parts, session, { userId, isAutomatic: true }, key.reviewId);
      await sessions.forker.whenCloned(call);
      const { source, agentType } = session.record;
      if (source?.state === "failed") throw new GatewayError("INVALID_STATE", source.message ?? "Cloning the repository has failed.");
      return ((await store.read(key)) ?? (await reviews.start(call, { ...request, id: key.reviewId, agentType }))) !== null;
    },
  );
  const ended = async (key: ReviewKey & { sessionId: string }, signal: AbortSignal): Promise<StoredReview | null> => {
    for (let afterSeq = 0; !signal.aborted;) {
      const review = await store.read(key);
      if (review === null || ENDED_STATES.includes(review.state)) return review;
      afterSeq = await sessions.background
        .awaitEvents({ ...key, afterSeq }, signal)
        .catch((error: unknown) => (signal.aborted ? 0 : Promise.reject(error)));
    }
    if (signal.reason instanceof LaterError) throw signal.reason;
    return store.change(key, interrupt, (stopped) => [eventEntry(BY_GATEWAY, { type: "review.stopped", ...aboutReview(stopped) })]);
  };
  return async (sessionId, { owner: { tenantId, userId }, correlationId: reviewId, prompt, terms, maxCost, signal }, report) => {
    const key = { tenantId, sessionId, reviewId };
    const request = {
      task: prompt,
      ...omitUndefined({ settings: terms?.settings, permissions: terms?.requests.permissions, maxCost: maxCost ?? undefined }),
    };
    const completed = { outcome: "completed", text: report === "findings" ? NOTHING : reviewReport([]), cost: null, error: null } as const;
    if (!(await start({ ...key, userId, request }, signal))) return completed;
    const review = await ended(key, signal);
    if (review === null) throw sessionNotFound(sessionId);
    if ((await sessions.background.summary(key)).readers != null) throw sessionMadePrivate();
    const { state, message = "", usage, findings } = presentReview(review, false);
    const cost = costOf(usage) > 0 ? fromMicros(costOf(usage)) : null;
    if (state === "ready") return { ...completed, cost, ...(findings.length > 0 && { text: reviewReport(findings) }) };
    return state === "stopped"
      ? { outcome: state, text: "", cost, error: null }
      : { outcome: "failed", text: "", cost, error: { code: "AGENT_FAILED", message } };
  };
}
