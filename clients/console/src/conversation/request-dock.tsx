import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { ApprovalResolved, QuestionAnswered } from "#sdk";
import type { SessionView } from "#sdk/view";
import { identity } from "../gateway/client.ts";
import { nameInSentence, nameLoaded } from "../gateway/names.ts";
import { announce } from "../page/announce.ts";
import { counted } from "../page/format.ts";
import { answerOfOthers } from "../requests/answer-of-others.ts";
import { approvalText } from "../requests/outcome.ts";
import { RequestCard } from "../requests/request-card.tsx";
import { Icon } from "../ui/icon.tsx";

/** Time for which an answer of somebody else is shown, in ms. */
const SHOWN_MS = 4000;

type Answer = ApprovalResolved | QuestionAnswered;

function describe(answer: Answer): string | null {
  return answer.type === "question_answered" ? `answered by ${nameInSentence(answer.userId)}` : approvalText(answer);
}

/** The oldest open request above the text field. When somebody else has answered it, it shows who. */
export function RequestDock({ view }: { view: SessionView }): JSX.Element {
  const [request] = view.requests;
  const last = useRef(request);
  const [answer, setAnswer] = useState<Answer | null>(null);
  useEffect(() => {
    const before = last.current;
    last.current = request;
    const given = before === undefined ? null : answerOfOthers(view, before.requestId, identity.value?.userId);
    setAnswer(given);
    if (given === null) return;
    void nameLoaded(given.userId).then(() => announce(describe(given) ?? ""));
    const timer = setTimeout(() => setAnswer(null), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [request?.requestId]);
  const outcome = answer && describe(answer);
  return (
    <>
      {/* Above an open request it would look like the answer to it. */}
      {outcome !== null && request === undefined && (
        <p class="outcome">
          <Icon name="check" /> {outcome}
        </p>
      )}
      {request !== undefined && <RequestCard key={request.requestId} request={request} />}
      {view.requests.length > 1 && (
        <p class="soft more-requests">{counted(view.requests.length - 1, "more request waits", "more requests wait")}</p>
      )}
    </>
  );
}
