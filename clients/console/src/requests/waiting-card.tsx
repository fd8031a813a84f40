import type { JSX } from "preact";
import type { PendingRequest, SessionActivity } from "#sdk";
import { choiceQuestions } from "../../../../packages/conversation/schema-choices.ts";
import { trueStatus } from "../../../shared/true-status.ts";
import { visibleText } from "../content/visible-text.tsx";
import { agentTitle } from "../gateway/agents.ts";
import { may } from "../gateway/client.ts";
import { firstPage } from "../gateway/session-groups.ts";
import { counted } from "../page/format.ts";
import { Problem } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { useAnswering } from "./answering.ts";
import { isBrief } from "./excerpt.ts";
import { Options } from "./options.tsx";
import { QuestionForm } from "./question-form.tsx";
import { LongText, SubjectView, subjectIn } from "./subject-view.tsx";
import { WaitingFrame, type WaitingFrameProps } from "./waiting-frame.tsx";

/** A session that waits for a person, with the answers to its oldest request. A form without options opens the session instead. */
export function WaitingCard({ entry, isFolded = false }: { entry: SessionActivity; isFolded?: boolean }): JSX.Element {
  const { session, pendingRequests, pendingCount } = entry;
  const [request] = pendingRequests;
  const { kind, text: status } = trueStatus(entry);
  const frame = { title: session.name, to: firstPage(session), status: kind === "failed" ? "has failed" : status, isFolded };
  if (request !== undefined) return <Card key={request.requestId} frame={frame} request={request} more={pendingCount - 1} />;
  return (
    <WaitingFrame {...frame} since={Date.parse(session.updatedAt)}>
      <p>
        {kind === "failed"
          ? visibleText(entry.failure?.message ?? "The last turn has failed.")
          : session.landing?.state === "held" && entry.pause === undefined
            ? visibleText(`The landing is held. ${session.landing.message ?? ""}`)
            : `${agentTitle(session.agentType)} ${status}.`}
      </p>
      <div class="options">
        <Link to={firstPage(session)} class="button primary">
          Look at it
        </Link>
      </div>
    </WaitingFrame>
  );
}

interface CardProps {
  readonly frame: Pick<WaitingFrameProps, "title" | "to" | "status" | "isFolded">;
  readonly request: PendingRequest;
  readonly more: number;
}

function Card({ frame, request, more }: CardProps): JSX.Element {
  const answering = useAnswering(request);
  const { options = [] } = request;
  const to = { page: "conversation", sessionId: request.sessionId } as const;
  const subject = request.type === "permission_requested" ? subjectIn(request) : null;
  const isWhole = options.length > 0 && (subject === null || isBrief(subject));
  return (
    <WaitingFrame {...frame} since={request.ts} card={answering.card}>
      {subject !== null && <SubjectView subject={subject} />}
      {isWhole && subject?.content.map((block, index) => block.type === "text" && <LongText key={index} content={block.text} />)}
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
    </WaitingFrame>
  );
}
