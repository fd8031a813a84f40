import type { ComponentChildren, JSX } from "preact";
import { useEffect, useId, useLayoutEffect, useMemo } from "preact/hooks";
import type { PendingRequest } from "#sdk";
import type { Subject } from "../../../shared/request-subject.ts";
import { FileDiff } from "../content/diff.tsx";
import { Markdown } from "../content/markdown/markdown.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { may } from "../gateway/client.ts";
import { announce } from "../page/announce.ts";
import { composerField } from "../page/drafts.ts";
import { isStepping } from "../page/router.ts";
import { isField } from "../page/typing.ts";
import { ErrorBoundary } from "../ui/error-boundary.tsx";
import { Problem } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { lazy } from "../ui/lazy.tsx";
import { useAnswering } from "./answering.ts";
import { Options } from "./options.tsx";
import { LongText, SubjectView, subjectIn } from "./subject-view.tsx";

const QuestionForm = lazy(async () => (await import("./question-form.tsx")).QuestionForm);

/** A question or permission request with everything that is needed to answer it. Number keys choose its options. */
export function RequestCard({ request }: { request: PendingRequest }): JSX.Element {
  const id = useId();
  const answering = useAnswering(request);
  const { card, isSending } = answering;
  const subject = useMemo(() => (request.type === "permission_requested" ? subjectIn(request) : null), [request]);
  const isPlan = subject?.plan != null;
  const question = request.type === "question_requested" ? request.question : isPlan ? "Approve this plan?" : "May the agent do this?";
  useEffect(() => {
    announce(subject === null || isPlan ? `The agent asks: ${question}` : `The agent asks for permission: ${subject.text}`);
    // Also an empty field keeps the focus, because its first key may be on its way.
    if (!isField(document.activeElement)) card.current?.focus({ preventScroll: true });
  }, [request.requestId]);
  // The cleanup of `useEffect` would run after `keepFocus` has chosen another control.
  useLayoutEffect(() => {
    const { current } = card;
    return () => leave(current);
  }, [request.requestId]);
  useLayoutEffect(() => {
    // The next key belongs to the text field, also before the gateway has accepted the answer.
    if (isSending) leave(card.current);
  }, [isSending]);
  return (
    <section ref={card} class="request" aria-labelledby={id} tabIndex={-1}>
      <header>
        <Icon name={subject === null ? "question" : isPlan ? "plan" : "permission"} size={18} />
        <h2 id={id} dir="auto">
          {visibleText(question)}
        </h2>
      </header>
      <ErrorBoundary instead={<pre class="subject">{visibleText(JSON.stringify(request, null, 2))}</pre>}>
        {subject !== null && <Permission subject={subject} />}
        {may("session:write") ? answers(request, answering) : <p class="soft">Members can answer this.</p>}
      </ErrorBoundary>
      <Problem message={answering.problem} />
    </section>
  );
}

/** Everything that a permission allows: the plan, the changes of files, or the command. */
function Permission({ subject }: { subject: Subject }): JSX.Element {
  const { text, isCommand, plan, content } = subject;
  const isEdit = !isCommand && content.some((block) => block.type === "diff" && text.replace(/^(Edit|Write|Create) /, "") === block.path);
  return (
    <>
      {plan !== null && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
        <div class="card proposed-plan" tabIndex={0}>
          <Markdown text={plan} />
        </div>
      )}
      <SubjectView subject={subject} hasTitle={plan === null && !isEdit} />
      {content.map((block, index) =>
        block.type === "diff" ? (
          <FileDiff key={index} {...block} />
        ) : (
          block.type === "text" && <LongText key={index} content={block.text} />
        ),
      )}
    </>
  );
}

/** Moves the focus from a request to the text field, unless the person goes through the sessions with keys. */
function leave(card: HTMLElement | null): void {
  const { activeElement, body } = document;
  const isHere = activeElement === body || card?.contains(activeElement) === true;
  // On touch screens the keyboard would cover half of the page.
  if (!isHere || isStepping || !matchMedia("(pointer: fine)").matches) return;
  composerField()?.focus({ preventScroll: true });
}

function answers(request: PendingRequest, answering: ReturnType<typeof useAnswering>): ComponentChildren {
  if ((request.options ?? []).length > 0) return <Options request={request} answering={answering} hasKeys />;
  return request.type === "question_requested" ? (
    <QuestionForm key={request.requestId} request={request} answering={answering} hasKeys />
  ) : null;
}
