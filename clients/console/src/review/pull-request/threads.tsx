import "../../styles/pull-request.css";
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { FailedCheck, PullRequestThread } from "#sdk";
import { visibleText } from "../../content/visible-text.tsx";
import { rest } from "../../gateway/rest.ts";
import { Button } from "../../ui/button.tsx";
import { Problem, useAction } from "../../ui/form.tsx";
import { openThreads } from "./feedback.ts";
import { HostLink } from "./host-link.tsx";
import { type StepAction, sendFeedback } from "./steps.ts";

interface ItemProps<Item> {
  readonly sessionId: string;
  readonly item: Item;
  readonly maySend: boolean;
}

/** Unsent replies by `threadKey`. They outlast a closed dialog, and the move of a thread to another list. */
const drafts = new Map<string, string>();

/** Returns a key that, unlike the ID of a thread, stays the same after a reply. Pure. */
export function threadKey({ url, id, path, comments }: PullRequestThread): string {
  return JSON.stringify([url ?? id, path, comments[0]]);
}

/** Returns the place of a thread, or else its author. Pure. */
export function threadName({ path, line, comments }: PullRequestThread): string {
  if (path === undefined) return comments[0]?.author ?? "";
  return line === undefined ? path : `${path}:${line}`;
}

/** Returns the threads on lines of a file, for its diff. */
export function threadNotes(sessionId: string, path: string, maySend: boolean) {
  return openThreads(sessionId).flatMap((thread) => {
    const { side = "new", line, quote } = thread;
    if (thread.path !== path || line === undefined) return [];
    const content = (
      <div class="line-comment">
        <Thread sessionId={sessionId} item={thread} maySend={maySend} />
      </div>
    );
    return [{ id: threadKey(thread), side, line, quote, content }];
  });
}

/** A reviewer's comment with its replies. They are plain text, because Markdown can hide words that the agent would receive. */
export function Thread(props: ItemProps<PullRequestThread>): JSX.Element {
  const { sessionId, item, maySend } = props;
  const { id: threadId, comments, startLine, line, canResolve } = item;
  const element = useRef<HTMLDivElement>(null);
  const [isReplying, setReplying] = useState(false);
  const endReply = () => {
    drafts.delete(threadKey(item));
    setReplying(false);
    element.current?.focus();
  };
  const resolve = () => rest.sessionPullRequests.reply({ sessionId, body: { threadId, resolve: true } });
  return (
    <div ref={element} class="review-thread" tabIndex={-1}>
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
      {isReplying && maySend ? (
        <ReplyForm {...props} onEnd={endReply} />
      ) : (
        <FeedbackActions {...props} actions={[["Reply", async () => setReplying(true)], canResolve ? ["Resolve", resolve] : undefined]} />
      )}
    </div>
  );
}

function ReplyForm({ sessionId, item, onEnd }: ItemProps<PullRequestThread> & { onEnd: () => void }): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState(drafts.get(threadKey(item)) ?? "");
  useLayoutEffect(() => field.current?.focus(), []);
  const write = (value: string) => {
    drafts.set(threadKey(item), value);
    setText(value);
  };
  const send = (resolve: boolean) =>
    run(() => rest.sessionPullRequests.reply({ sessionId, body: { threadId: item.id, body: text, resolve } }).then(onEnd));
  const disabled = isBusy || text.trim() === "";
  return (
    <div class="feedback-actions reply">
      <textarea
        ref={field}
        class="input"
        dir="auto"
        aria-label="Reply"
        value={text}
        onKeyDown={({ key, ctrlKey, metaKey }) => key === "Enter" && (ctrlKey || metaKey) && !disabled && send(false)}
        onInput={(event) => write(event.currentTarget.value)}
      />
      <Problem message={problem} />
      <Button variant="quiet" onClick={onEnd}>
        Cancel
      </Button>
      {item.canResolve && (
        <Button size="small" disabled={disabled} onClick={() => send(true)}>
          Reply and resolve
        </Button>
      )}
      <Button variant="primary" size="small" disabled={disabled} onClick={() => send(false)}>
        Reply
      </Button>
    </div>
  );
}

interface ActionsProps {
  readonly actions: readonly (StepAction | undefined)[];
  readonly children?: ComponentChildren;
}

/** The link to a thread or check, its own actions, and the button that sends it alone. */
export function FeedbackActions({
  sessionId,
  item,
  maySend,
  actions,
}: ItemProps<PullRequestThread | FailedCheck> & ActionsProps): JSX.Element {
  const send: StepAction = [item.status === "sent" ? "Send again" : "Send to the agent", () => sendFeedback(sessionId, [item.id])];
  return (
    <Actions actions={maySend ? [...actions, send] : []}>{item.url !== undefined && <HostLink url={item.url}>Open</HostLink>}</Actions>
  );
}

/** A row of quiet buttons, with the reason why the last one has failed. */
export function Actions({ actions, children }: ActionsProps): JSX.Element {
  const { run, isBusy, problem } = useAction();
  return (
    <footer class="feedback-actions">
      <Problem message={problem} />
      {actions
        .filter((action) => action !== undefined)
        .map(([label, action]) => (
          <Button key={label} variant="quiet" aria-disabled={isBusy} onClick={() => isBusy || run(action)}>
            {label}
          </Button>
        ))}
      {children}
    </footer>
  );
}
