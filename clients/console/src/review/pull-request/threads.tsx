import "../../styles/pull-request.css";
import type { JSX } from "preact";
import type { FailedCheck, PullRequestThread } from "#sdk";
import { visibleText } from "../../content/visible-text.tsx";
import { Button } from "../../ui/button.tsx";
import { Problem, useAction } from "../../ui/form.tsx";
import { openThreads } from "./feedback.ts";
import { HostLink } from "./host-link.tsx";
import { sendFeedback } from "./steps.ts";

interface ItemProps<Item> {
  readonly sessionId: string;
  readonly item: Item;
  readonly maySend: boolean;
}

/** Returns the threads on lines of a file, for its diff. */
export function threadNotes(sessionId: string, path: string, maySend: boolean) {
  return openThreads(sessionId).flatMap((thread) => {
    const { id, side = "new", line, quote } = thread;
    if (thread.path !== path || line === undefined) return [];
    const content = (
      <div class="line-comment">
        <Thread sessionId={sessionId} item={thread} maySend={maySend} />
      </div>
    );
    return [{ id, side, line, quote, content }];
  });
}

/** A reviewer's comment with its replies. They are plain text, because Markdown can hide words that the agent would receive. */
export function Thread(props: ItemProps<PullRequestThread>): JSX.Element {
  const { comments, startLine, line } = props.item;
  return (
    <div class="review-thread">
      {comments.map(({ author, isBot, body }, index) => (
        <div key={index}>
          <b>{visibleText(author)}</b>
          <span class="soft">
            {isBot && " · bot"}
            {index === 0 && startLine !== undefined && ` · lines ${startLine}–${line}`}
          </span>
          <p dir="auto">{visibleText(body)}</p>
        </div>
      ))}
      <FeedbackActions {...props} />
    </div>
  );
}

/** The link to a thread or check, and the button that sends it alone. */
export function FeedbackActions({ sessionId, item, maySend }: ItemProps<PullRequestThread | FailedCheck>): JSX.Element {
  const { run, isBusy, problem } = useAction();
  return (
    <footer class="feedback-actions">
      <Problem message={problem} />
      {maySend && (
        <Button variant="quiet" disabled={isBusy} onClick={() => run(() => sendFeedback(sessionId, [item.id]))}>
          {item.status === "sent" ? "Send again" : "Send to the agent"}
        </Button>
      )}
      {item.url !== undefined && <HostLink url={item.url}>Open</HostLink>}
    </footer>
  );
}
