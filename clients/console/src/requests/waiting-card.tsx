import type { JSX } from "preact";
import type { PendingRequest, Session, SessionActivity } from "#sdk";
import { choiceQuestions } from "../../../../packages/text-files/schema-choices.ts";
import { trueStatus } from "../../../shared/true-status.ts";
import { visibleText } from "../content/visible-text.tsx";
import { agentTitle } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { firstPage } from "../gateway/session-groups.ts";
import { now } from "../page/clock.ts";
import { ago, counted } from "../page/format.ts";
import { Problem } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { useAnswering } from "./answering.ts";
import { isBrief } from "./excerpt.ts";
import { Options } from "./options.tsx";
import { QuestionForm } from "./question-form.tsx";
import { SubjectView, subjectIn } from "./subject-view.tsx";

/** A session that waits for a person, with the answers to its oldest request. A form without options opens the session instead. */
export function WaitingCard({ entry }: { entry: SessionActivity }): JSX.Element {
  const { session, pendingRequests, pendingCount } = entry;
  const [request] = pendingRequests;
  if (request !== undefined) return <Card key={request.requestId} session={session} request={request} more={pendingCount - 1} />;
  return (
    <article class="waiting">
      <Heading session={session} since={Date.parse(session.updatedAt)} />
      <p>
        {session.landing?.state === "held" && entry.pause === undefined
          ? visibleText(`The landing is held. ${session.landing.message ?? ""}`)
          : `${agentTitle(session.agentType)} ${trueStatus(entry).text}.`}
      </p>
      <div class="options">
        <Link to={firstPage(session)} class="button primary">
          Look at it
        </Link>
      </div>
    </article>
  );
}

function Heading({ session, since }: { session: Session; since: number }): JSX.Element {
  return (
    <header>
      <h3 dir="auto">
        <Link to={firstPage(session)}>{session.name}</Link>
      </h3>
      <time>{ago(since, now.value)}</time>
    </header>
  );
}

function Card({ session, request, more }: { session: Session; request: PendingRequest; more: number }): JSX.Element {
  const answering = useAnswering(request);
  const { options = [] } = request;
  const to = { page: "conversation", sessionId: session.id } as const;
  const subject = request.type === "permission_requested" ? subjectIn(request) : null;
  const isWhole = options.length > 0 && (subject === null || isBrief(subject));
  return (
    <article ref={answering.card} class="waiting">
      <Heading session={session} since={request.ts} />
      {subject !== null && <SubjectView subject={subject} />}
      {request.type === "question_requested" && <p dir="auto">{visibleText(request.question)}</p>}
      {may("session:write") && isWhole ? (
        <Options request={request} answering={answering} />
      ) : may("session:write") && request.type === "question_requested" && choiceQuestions(request.fields).length > 0 ? (
        <QuestionForm request={request} answering={answering} />
      ) : (
        <div class="options">
          <Link to={to} class="button primary">
            {request.type === "question_requested" && may("session:write") ? "Answer" : "Look at it"}
          </Link>
        </div>
      )}
      {more > 0 && <p class="soft">{counted(more, "more request waits", "more requests wait")}</p>}
      <Problem message={answering.problem} />
    </article>
  );
}
