import type { JSX } from "preact";
import { open, route } from "../../page/router.ts";
import { Button } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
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
      {comments.map(({ id, path, line, text: content }) => (
        <li key={id}>
          <Button variant="plain" title={content} aria-label={`Edit the comment on ${path}:${line}`} onClick={() => edit(id)}>
            <Icon name="message" size={13} />
            <code class="cut">
              {path.slice(path.lastIndexOf("/") + 1)}:{line}
            </code>
          </Button>
          <Button variant="plain" aria-label={`Delete the comment on ${path}:${line}`} onClick={() => removeComment(sessionId, id)}>
            <Icon name="close" size={13} />
          </Button>
        </li>
      ))}
    </ul>
  );
}
