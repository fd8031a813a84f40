import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { SessionView } from "#sdk/view";
import { identity } from "../gateway/client.ts";
import { announce } from "../page/announce.ts";
import { answerOfOthers } from "../requests/answer-of-others.ts";
import { outcomeOf } from "../requests/outcome.ts";
import { RequestCard } from "../requests/request-card.tsx";
import { text } from "../texts/en.ts";
import { Icon } from "../ui/icon.tsx";

/** Time for which an answer of somebody else is shown, in ms. */
const SHOWN_MS = 4000;

/** The oldest open request above the text field. When somebody else has answered it, it says who. */
export function RequestDock({ view }: { view: SessionView }): JSX.Element {
  const [request] = view.requests;
  const last = useRef(request);
  const [outcome, setOutcome] = useState<string | null>(null);
  useEffect(() => {
    const before = last.current;
    last.current = request;
    const answer = before === undefined ? null : answerOfOthers(view, before.requestId, identity.value?.userId);
    const said = answer === null ? null : answer.type === "question_answered" ? text.answeredBy(answer.userId) : outcomeOf(answer);
    setOutcome(said);
    if (said === null) return;
    announce(said);
    const timer = setTimeout(() => setOutcome(null), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [request?.requestId]);
  return (
    <>
      {/* Above an open request it would look like the answer to it. */}
      {outcome !== null && request === undefined && (
        <p class="outcome">
          <Icon name="check" /> {outcome}
        </p>
      )}
      {request !== undefined && <RequestCard key={request.requestId} request={request} />}
      {view.requests.length > 1 && <p class="soft more-requests">{text.moreRequests(view.requests.length - 1)}</p>}
    </>
  );
}
