import type { JSX } from "preact";
import { open, route } from "../../page/router.ts";
import { Button } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { placeOf } from "./comment-prompt.ts";
import { editedComment, pendingComments, removeComment } from "./line-comments.ts";

/** The comments that go with the next prompt. Each opens its line in the tab Changes. */
export function CommentChips({ sessionId }: { sessionId: string }): JSX.Element | null {
  const comments = pendingComments(sessionId);
  if (comments.length === 0) return null;
  const edit = (id: string) => {
    if (route.value.page !== "changes") open({ page: "changes", sessionId });
    editedComment.value = id;
  };
  return (
    <ul class="comment-chips" aria-label="Comments that go with the next message">
      {comments.map((comment) => (
        <li key={comment.id}>
          <Button
            variant="plain"
            title={comment.text}
            aria-label={`Edit the comment on ${placeOf(comment)}`}
            onClick={() => edit(comment.id)}
          >
            <Icon name="message" size={13} />
            <code class="cut">{placeOf(comment).split("/").at(-1)}</code>
          </Button>
          <Button
            variant="plain"
            aria-label={`Delete the comment on ${placeOf(comment)}`}
            onClick={() => removeComment(sessionId, comment.id)}
          >
            <Icon name="close" size={13} />
          </Button>
        </li>
      ))}
    </ul>
  );
}
