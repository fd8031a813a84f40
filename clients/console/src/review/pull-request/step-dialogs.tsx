import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Session } from "#sdk";
import { reviewerNames } from "../../../../shared/pull-request-text.ts";
import { visibleText } from "../../content/visible-text.tsx";
import { rest } from "../../gateway/rest.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Failure } from "../../ui/failure.tsx";
import { Field, Form } from "../../ui/form.tsx";
import { useFeedback } from "./feedback.ts";
import { stepDialog } from "./steps.ts";
import { Thread, threadKey, threadName } from "./threads.tsx";

/** The dialog that a step of a pull request has opened, if any. */
export function StepDialog({ session }: { session: Session }): JSX.Element | null {
  useEffect(() => close, [session.id, session.pullRequest?.state]);
  if (stepDialog.value === null) return null;
  return stepDialog.value === "requestReview" ? <ReviewersDialog session={session} /> : <ThreadsDialog session={session} />;
}

function close(): void {
  stepDialog.value = null;
}

function ReviewersDialog({ session }: { session: Session }): JSX.Element {
  const submit = async ({ names = "" }: Readonly<Record<string, string>>) => {
    await rest.sessionPullRequests.requestReview({ sessionId: session.id, body: { reviewers: reviewerNames(names) } });
    close();
  };
  return (
    <Dialog title="Request a review" class="review-dialog" isForm onClose={close}>
      <Form action="Request" onSubmit={submit}>
        <Field label="Reviewers" name="names" hint="Accounts or organization/team, separated by commas." autoCapitalize="none" />
      </Form>
    </Dialog>
  );
}

/** The threads that can be resolved. It closes after the last one. */
function ThreadsDialog({ session }: { session: Session }): JSX.Element {
  const { value, problem, reload } = useFeedback(session);
  const threads = value?.threads.filter(({ canResolve }) => canResolve) ?? [];
  const hasThreads = threads.length > 0;
  useEffect(() => (hasThreads ? close : undefined), [hasThreads]);
  return (
    <Dialog title="Open threads" class="review-dialog" isForm onClose={close}>
      <Failure message={problem} onRetry={reload} />
      {value !== null && !hasThreads && <p>The token cannot resolve any of the open threads.</p>}
      {threads.map((thread) => (
        <div key={threadKey(thread)}>
          {thread.path !== undefined && <code class="quoted-line cut">{visibleText(threadName(thread))}</code>}
          <Thread sessionId={session.id} item={thread} maySend />
        </div>
      ))}
    </Dialog>
  );
}
