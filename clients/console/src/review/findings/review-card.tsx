import { isWriting } from "../../page/typing.ts";
import type { Reloadable } from "../../ui/use-loaded.ts";
import "../../styles/findings.css";
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Finding, Review, Session } from "#sdk";
import { describeReview, isReviewRunning, needsFix, PROOF_CAVEAT, type SessionView } from "#sdk/view";
import { usageCost } from "../../../../shared/cost-text.ts";
import { isReviewer } from "../../../../shared/review-terms.ts";
import { visibleText } from "../../content/visible-text.tsx";
import { agentTitle } from "../../gateway/agents.ts";
import { connection, may } from "../../gateway/client.ts";
import { mayChange } from "../../gateway/may-change.ts";
import { connected } from "../../gateway/reconnection.ts";
import { rest } from "../../gateway/rest.ts";
import { counted } from "../../page/format.ts";
import { route } from "../../page/router.ts";
import { Button } from "../../ui/button.tsx";
import { Failure } from "../../ui/failure.tsx";
import { Problem, useAction } from "../../ui/form.tsx";
import { Link } from "../../ui/link.tsx";
import { Dot } from "../../ui/status.tsx";
import { PAGE, useListed } from "../../ui/use-lists.ts";
import { FindingCard, shownReview } from "./finding-card.tsx";
import { findingsRoute, ReviewButton } from "./review-button.tsx";

interface Reviews extends Reloadable<readonly Review[]> {
  /** Whether the person can send and test findings now. */
  readonly mayAct: boolean;
  /** Whether the person can start a review now. */
  readonly isOffered: boolean;
}

/** Loads the reviews of a session, newest first. */
export function useReviews(session: Session, view: SessionView): Reviews {
  const { id: sessionId } = session;
  // Forks and imports have the events without the reviews, so an event only causes a request.
  const listed = useListed(
    () => connected().then(() => Array.fromAsync(rest.reviews.list({ sessionId, limit: PAGE }))),
    `${view.review?.seq} ${view.review && view.turns.length} ${view.rewoundTo} ${view.checkpoint?.checkpoint} ${connection.value === "open"}`,
  );
  const mayAct = mayChange(session) && listed.value?.some(isReviewRunning) === false && view.activeTurn === null && view.queue.length === 0;
  return { ...listed, mayAct, isOffered: mayAct && may("session:create") && !isReviewer(session) && Boolean(session.changes?.files) };
}

/** The latest review below the conversation, and the button for a new one unless it is up to date. */
export function BriefReview({ session, view }: { session: Session; view: SessionView }): JSX.Element {
  const reviews = useReviews(session, view);
  const latest = reviews.value?.[0];
  return (
    <>
      <ReviewCard session={session} reviews={reviews} isBrief />
      {reviews.isOffered && (latest?.state !== "ready" || latest.isOutdated) && (
        <ReviewButton session={session} onStarted={reviews.reload} />
      )}
    </>
  );
}

interface ReviewCardProps {
  readonly session: Session;
  readonly reviews: Reviews;
  /** Whether it links to the findings instead of listing them. */
  readonly isBrief?: boolean;
}

/** The reviews of a session, one at a time. */
export function ReviewCard({ session, reviews: loaded, isBrief = false }: ReviewCardProps): JSX.Element | null {
  const { id: sessionId } = session;
  const { value, problem: failure, reload, mayAct } = loaded;
  const reviews = value ?? [];
  const running = reviews.find(isReviewRunning);
  const [chosenId, setChosenId] = useState<string>();
  const review = reviews.find(({ id }) => id === chosenId) ?? running ?? reviews[0];
  const card = useRef<HTMLElement>(null);
  const { run, isBusy, problem } = useAction();
  useEffect(() => {
    if (!isBrief) shownReview.value = review ?? null;
  }, [review]);
  useEffect(() => {
    if (isBrief || location.search !== findingsRoute(sessionId).query) return;
    setChosenId(undefined);
    card.current?.scrollIntoView({ block: "start" });
    if (!isWriting()) card.current?.focus({ preventScroll: true });
  }, [route.value, review === undefined]);
  const changed = () => {
    reload();
    // The focused button is about to disappear.
    if (!isWriting()) card.current?.focus({ preventScroll: true });
  };
  const act = (request: PromiseLike<unknown>) => run(async () => request.then(changed));
  if (failure !== null) return isBrief ? null : <Failure message={`Reviews were not loaded. ${failure.message}`} onRetry={reload} />;
  if (review === undefined) return null;
  return (
    <section ref={card} class="card review-card" aria-label="Review" tabIndex={-1}>
      <header>
        <Summary review={review} />
        {isBrief && review.findings.length > 0 && (
          <Link to={findingsRoute(sessionId)} class="button small">
            Show the findings
          </Link>
        )}
        {review === running && mayChange(session) && (
          <Button
            size="small"
            aria-label="Stop the review"
            disabled={isBusy}
            onClick={() => act(rest.reviews.stop({ sessionId, reviewId: review.id }))}
          >
            Stop
          </Button>
        )}
        {!isBrief && reviews.length > 1 && (
          <select
            class="agent-choice"
            aria-label="Which review"
            value={review.id}
            onChange={({ currentTarget }) =>
              setChosenId(currentTarget.selectedIndex === 0 && running === undefined ? undefined : currentTarget.value)
            }
          >
            {reviews.map((each, index) => (
              <option
                key={each.id}
                value={each.id}
                label={`Review ${reviews.length - index} of ${reviews.length}: ${describeReview(each)}`}
              />
            ))}
          </select>
        )}
      </header>
      {review.message !== undefined && <p class="bad">{visibleText(review.message)}</p>}
      {review.isOutdated && review.state === "ready" && <p class="caution">The files have changed since these results.</p>}
      {!isBrief && review.findings.length > 0 && (
        <Findings key={review.id} review={review} mayDismiss={mayChange(session)} isBusy={isBusy} act={mayAct ? act : undefined} />
      )}
      <Problem message={problem} />
    </section>
  );
}

function Summary({ review }: { review: Review }): JSX.Element {
  const { state, isAutomatic, agentType, usage, reviewerSessionId } = review;
  const isWaiting = state === "waiting";
  return (
    <>
      {isReviewRunning(review) && <Dot state={isWaiting ? "needs-you" : "working"} />}
      <p role="status">
        <strong>
          {isAutomatic ? "Automatic review" : "Review"} by {agentTitle(agentType)}
        </strong>{" "}
        <span class={isWaiting ? "caution" : "soft"}>
          {[
            describeReview(review),
            usage && (usageCost(usage) || (usage.inputTokens > 0 && counted(usage.inputTokens + usage.outputTokens, "token"))),
          ]
            .filter(Boolean)
            .join(" · ")}
        </span>
      </p>
      {reviewerSessionId !== undefined && (
        <Link to={{ page: "conversation", sessionId: reviewerSessionId }} class={isWaiting ? "button primary small" : "soft"}>
          {isWaiting && may("session:write") ? "Answer the reviewer" : "Reviewer's session"}
        </Link>
      )}
    </>
  );
}

interface FindingsProps {
  readonly review: Review;
  readonly mayDismiss: boolean;
  readonly isBusy: boolean;
  /** Awaits a request, and shows its result. Absent while findings cannot be sent. */
  readonly act: ((request: PromiseLike<unknown>) => void) | undefined;
}

function Findings({ review, mayDismiss, isBusy, act }: FindingsProps): JSX.Element {
  const { id: reviewId, sessionId, findings } = review;
  // A choice ends when the status of its finding changes.
  const [choices, setChoices] = useState<Readonly<Record<string, boolean>>>({});
  const keyOf = ({ number, status }: Finding) => `${number} ${status}`;
  const sendable = findings.filter(({ status }) => status !== "dismissed" && status !== "fixed");
  const numbers = sendable.filter((finding) => choices[keyOf(finding)] ?? needsFix(finding)).map(({ number }) => number);
  const hasProof = findings.some(({ proof, status }) => proof === "reproduced" && status !== "dismissed");
  return (
    <>
      <div class="review-row">
        {hasProof && <p class="soft">{PROOF_CAVEAT}</p>}
        {act && hasProof && (
          <Button size="small" disabled={isBusy} onClick={() => act(rest.reviews.retest({ sessionId, reviewId }))}>
            Test again
          </Button>
        )}
        {act && sendable.length > 0 && (
          <Button
            variant="primary"
            size="small"
            disabled={isBusy || numbers.length === 0}
            onClick={() => act(rest.reviews.send({ sessionId, reviewId, body: { numbers } }))}
          >
            Send {numbers.length > 0 && counted(numbers.length, "finding")} to the author
          </Button>
        )}
      </div>
      <ul aria-label="Findings">
        {findings.map((finding) => (
          <li key={finding.number}>
            {mayDismiss && (
              <input
                type="checkbox"
                aria-label={`Send finding ${finding.number}`}
                checked={numbers.includes(finding.number)}
                disabled={!sendable.includes(finding)}
                onChange={({ currentTarget }) => setChoices({ ...choices, [keyOf(finding)]: currentTarget.checked })}
              />
            )}
            <FindingCard review={review} finding={finding} mayDismiss={mayDismiss} isListed />
          </li>
        ))}
      </ul>
    </>
  );
}
