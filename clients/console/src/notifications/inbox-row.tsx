import type { JSX } from "preact";
import type { InboxEntry } from "#sdk";
import { Markdown } from "../content/markdown.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { rest } from "../gateway/rest.ts";
import { sessions } from "../gateway/sessions.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { routeAbout } from "../page/subjects.ts";
import { WaitingCard } from "../requests/waiting-card.tsx";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";

/** A notification. A request that still waits can be answered here. */
export function InboxRow({ item, onArchive }: { item: InboxEntry; onArchive: () => void }): JSX.Element {
  const { itemId, kind, title, subject, sessionId, requestId, readAt, closedAt, archivedAt } = item;
  const isNew = readAt === null && closedAt === null;
  const session = closedAt === null && sessionId !== undefined ? sessions.value?.get(sessionId) : undefined;
  if (requestId !== undefined && session?.pendingRequests[0]?.requestId === requestId) return <WaitingCard entry={session} />;
  const route = routeAbout(subject);
  const read = () => {
    if (isNew) attempt(rest.inbox.read({ itemId }));
  };
  return (
    <article class={`setting inbox-item ${isNew ? "new" : ""}`}>
      <div class="inbox-body">
        <header>
          <h3 dir="auto">
            {route === null ? (
              title
            ) : (
              <Link to={route} onOpen={read}>
                {title}
              </Link>
            )}
          </h3>
          <span class="soft">
            {isNew && <span class="unseen">Unread </span>}
            {closedAt !== null && "Done · "}
            <time>{ago(Date.parse(item.createdAt), now.value)}</time>
          </span>
        </header>
        {kind === "report" ? (
          <Markdown text={item.text} sessionId={sessionId} />
        ) : (
          <p class="inbox-text" dir="auto">
            {visibleText(item.text)}
          </p>
        )}
      </div>
      {archivedAt === null && (
        <Button variant="icon" aria-label={`Archive ${title}`} title={`Archive ${title}`} onClick={onArchive}>
          <Icon name="check" />
        </Button>
      )}
    </article>
  );
}
