import type * as rest from "../../../generated/gateway/operations.ts";
import { hashVersion } from "../../core/request/etag.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { pageNewestFirst } from "../../core/request/paging.ts";
import { created, found, versioned } from "../../core/request/resource.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { requesterOf } from "../../sessions/api/background/member-call.ts";
import { noRepository, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { checkCredits } from "../jobs/turn-credits.ts";
import { changeEntry, type ReviewChange } from "./review-store.ts";
import { fixPrompt } from "./review-texts.ts";
import type { ReviewParts, Reviews } from "./reviews.ts";
import {
  advance,
  confirm,
  forgetRewound,
  interrupt,
  numbersOf,
  presentReview,
  reproduced,
  type StoredFinding,
  type StoredReview,
  unfixed,
} from "./stored-review.ts";

/** REST endpoints of reviews. */
export class ReviewsOperations implements rest.ReviewsOperations<SessionCall> {
  readonly #parts: ReviewParts;
  readonly #reviews: Reviews;

  constructor(parts: ReviewParts, reviews: Reviews) {
    this.#parts = parts;
    this.#reviews = reviews;
  }

  async create({ sessionId, body: { agentType, settings, text, permissions, maxCost } }: rest.ReviewsCreateInput, call: SessionCall) {
    const answer = (review: StoredReview) => {
      const view = presentReview(review, false);
      return created(`sessions/${sessionId}/reviews/${review.id}`, `${review.version}.${hashVersion(view)}`, view);
    };
    const request = omitUndefined({ agentType, settings, text, permissions, maxCost });
    const review = await this.#reviews.start(call, request, (started) => call.storeResponse(answer(started)));
    if (review === null) throw new GatewayError("INVALID_STATE", "The session has no changes to review.");
    return answer(review);
  }

  async estimate({ agentType, takeCheckpoint }: rest.ReviewsEstimateInput, call: SessionCall) {
    return { status: 200, body: await this.#reviews.estimate(call, agentType, takeCheckpoint) } as const;
  }

  async list({ sessionId, ...request }: rest.ReviewsListInput, { session, membership }: SessionCall) {
    const page = await pageNewestFirst(request, (before, limit) => this.#parts.store.list(membership.tenantId, sessionId, before, limit));
    // Most sessions have no reviews, and the presenter reads the whole log.
    const items = page.items.length === 0 ? [] : page.items.map(await this.#reviews.presenter(session));
    return { status: 200, body: { items, nextCursor: page.nextCursor } } as const;
  }

  async read({ reviewId }: rest.ReviewsReadInput, call: SessionCall) {
    const review = await this.#find(reviewId, call);
    const view = (await this.#reviews.presenter(call.session))(review);
    return versioned(`${review.version}.${hashVersion(view)}`, view);
  }

  async send({ sessionId, reviewId, body: { numbers, text } }: rest.ReviewsSendInput, call: SessionCall) {
    const { session, membership } = call;
    const before = await this.#find(reviewId, call);
    return this.#reviews.exclusively(call, async () => {
      session.assertChangeable();
      forgetRewound(before, await this.#parts.sessions.history.rewound(session));
      const due = numbersOf(numbers === undefined ? unfixed(before) : named(before, numbers));
      if (due.length === 0) throw new GatewayError("INVALID_STATE", "No reproduced finding is open. Name the findings to send.");
      await checkCredits(this.#parts.sessions, membership, sessionId, [session.record]);
      await session.scope.admit(call);
      const prompt = fixPrompt(
        presentReview(before, false).findings.filter(({ number }) => due.includes(number)),
        text,
      );
      return this.#change(call, before, "review.sent", (review) => {
        for (const finding of named(review, due)) finding.isDismissed = false;
        advance(review, "fixing", { due, prompt, requester: requesterOf(membership), allowance: { rounds: 0 } });
      });
    });
  }

  async dismiss({ reviewId, body: { numbers, dismissed } }: rest.ReviewsDismissInput, call: SessionCall) {
    return this.#change(call, await this.#find(reviewId, call), "review.changed", (review) => {
      for (const finding of named(review, numbers)) finding.isDismissed = dismissed;
    });
  }

  async retest({ reviewId }: rest.ReviewsRetestInput, call: SessionCall) {
    const { session, membership } = call;
    const before = await this.#find(reviewId, call);
    return this.#reviews.exclusively(call, async () => {
      session.assertBetweenTurns();
      if (reproduced(before).length === 0) throw new GatewayError("INVALID_STATE", "The review has no reproduced findings to test again.");
      const checkpoint = await reportingGitErrors(() => this.#parts.sessions.git.checkpoints.take(membership.tenantId, session));
      if (checkpoint === null) throw noRepository();
      await session.workspace.storeFolder();
      return this.#change(call, before, "review.retested", (review) => {
        review.allowance = { rounds: 0 };
        confirm(review, { checkpoint: checkpoint.id, seq: session.log.lastSeq }, reproduced(review));
      });
    });
  }

  async stop({ reviewId }: rest.ReviewsStopInput, call: SessionCall) {
    return this.#change(call, await this.#find(reviewId, call), "review.stopped", interrupt);
  }

  async #find(reviewId: string, { session, membership: { tenantId } }: SessionCall): Promise<StoredReview> {
    const review = await this.#parts.store.read({ tenantId, reviewId });
    return found(review?.sessionId === session.record.id ? review : null, "review");
  }

  async #change(call: SessionCall, before: StoredReview, type: ReviewChange, edit: (review: StoredReview) => void) {
    const present = await this.#reviews.presenter(call.session);
    const respond = (review: StoredReview) => ({ status: 200, body: present(review) }) as const;
    const changed = await this.#parts.store.change({ tenantId: call.membership.tenantId, reviewId: before.id }, edit, (after) => [
      changeEntry(call.actor, type, before, after),
      ...call.storeResponse(respond(after)),
    ]);
    return respond(found(changed, "review"));
  }
}

/** @throws GatewayError INVALID_MESSAGE */
function named({ findings }: StoredReview, numbers: readonly number[]): StoredFinding[] {
  const unknown = numbers.findIndex((number) => number > findings.length);
  if (unknown >= 0)
    throw invalidField(`/numbers/${unknown}`, "must be the number of a finding", `The review has no finding ${numbers[unknown]}.`);
  return findings.filter(({ number }) => numbers.includes(number));
}
