import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { visibleText } from "../../content/visible-text.tsx";
import { Button } from "../../ui/button.tsx";
import { type LineComment, placeOf } from "./comment-prompt.ts";
import { editedComment, removeComment, shownComments, writeComment } from "./line-comments.ts";

interface CommentCardProps {
  readonly sessionId: string;
  readonly comment: LineComment;
  /** Whether it is shown apart from its line, which it then quotes. */
  readonly isDetached?: boolean;
}

/** A comment on lines, or its text field. Only the button Delete discards text. */
export function CommentCard({ sessionId, comment, isDetached = false }: CommentCardProps): JSX.Element {
  const { id, quote } = comment;
  const card = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const isEdited = editedComment.value === id;
  const place = placeOf(comment);
  useLayoutEffect(() => {
    field.current?.focus({ preventScroll: true });
    field.current?.setSelectionRange(comment.text.length, comment.text.length);
    if (isEdited) card.current?.scrollIntoView({ block: "nearest" });
  }, [isEdited]);
  const close = () => {
    // The keyboard continues at the line.
    card.current?.closest(".diff-row")?.querySelector<HTMLElement>(".has-comment > button")?.focus({ preventScroll: true });
    if (isEdited) editedComment.value = null;
  };
  const remove = () => {
    close();
    removeComment(sessionId, id);
  };
  const finish = comment.text.trim() === "" ? remove : close;
  const isBegun = comment.text === "" && !quote.includes("\n") && !isDetached;
  const press = (event: KeyboardEvent) => {
    if (!(event.key === "Escape" || (event.key === "Enter" && (event.ctrlKey || event.metaKey)))) return;
    event.preventDefault();
    finish();
  };
  return (
    <div ref={card} class="line-comment">
      {isDetached && (
        <blockquote>
          <code>{visibleText(place)}</code>
          <code class="cut soft">{visibleText(quote)}</code>
        </blockquote>
      )}
      {isEdited ? (
        <textarea
          ref={field}
          rows={2}
          dir="auto"
          value={comment.text}
          aria-label={`Comment on ${place}`}
          placeholder="What should change here?"
          onInput={({ currentTarget }) => writeComment(sessionId, id, currentTarget.value)}
          onKeyDown={press}
        />
      ) : (
        <p dir="auto">{comment.text}</p>
      )}
      <div class="comment-actions">
        <span class="soft push">
          {isBegun
            ? `${matchMedia("(pointer: coarse)").matches ? "Tap" : "Shift-click"} another number for a range`
            : "Goes with the next message"}
        </span>
        <Button variant="quiet" aria-label={`Delete the comment on ${place}`} onClick={remove}>
          Delete
        </Button>
        {isEdited ? (
          <Button variant="primary" size="small" onClick={finish}>
            Done
          </Button>
        ) : (
          <Button
            variant="quiet"
            onClick={() => {
              editedComment.value = id;
            }}
          >
            Edit
          </Button>
        )}
      </div>
    </div>
  );
}

/** Comments that are shown apart from their lines. */
export function DetachedComments({ sessionId, comments }: { sessionId: string; comments: readonly LineComment[] }): JSX.Element | null {
  if (comments.length === 0) return null;
  return (
    <div class="detached-comments">
      <p class="soft">Comments on lines that are not shown</p>
      {comments.map((comment) => (
        <CommentCard key={comment.id} sessionId={sessionId} comment={comment} isDetached />
      ))}
    </div>
  );
}

/** The comments on files that are not in a list of changes. */
export function OtherComments({ sessionId, listed }: { sessionId: string; listed: readonly { path: string }[] }): JSX.Element {
  const others = shownComments(sessionId).filter((comment) => !listed.some(({ path }) => path === comment.path));
  return <DetachedComments sessionId={sessionId} comments={others} />;
}
