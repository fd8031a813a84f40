import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { InboxEntry } from "#sdk";
import { collect } from "../../../shared/collect.ts";
import { Markdown } from "../content/markdown/markdown.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { changes, unread } from "../gateway/inbox.ts";
import { rest } from "../gateway/rest.ts";
import { sessions } from "../gateway/sessions.ts";
import { announce } from "../page/announce.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { routeAbout } from "../page/subjects.ts";
import { WaitingCard } from "../requests/waiting-card.tsx";
import { Button, IconButton } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { PageHeader } from "../ui/page-header.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";

const PAGE_SIZE = 50;

/** Everything that the person was notified of. */
export function InboxPage(): JSX.Element {
  const [isArchive, setArchive] = useState(false);
  const { items, problem: failure, hasMore, loadMore, reload } = useInbox(isArchive);
  const { run, isBusy, problem } = useAction();
  const change = (action: () => Promise<unknown>, message: string) =>
    run(async () => {
      await action();
      announce(message);
      reload();
    });
  return (
    <div class="plain-page">
      <PageHeader title={isArchive ? "Archived" : "Inbox"} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
      <div class="scroller" tabIndex={0}>
        <div class="column settings inbox">
          <div class="list-actions">
            {unread.value > 0 && !isArchive && (
              <Button disabled={isBusy} onClick={() => change(() => rest.inbox.readAll(), "All notifications are read.")}>
                Mark all as read
              </Button>
            )}
            <Button onClick={() => setArchive(!isArchive)}>{isArchive ? "Back to the inbox" : "Show archived notifications"}</Button>
          </div>
          <Problem message={problem} />
          <Failure message={failure} onRetry={reload} />
          {failure === null && (
            <div class="card rows">
              <h2 class="unseen">Notifications</h2>
              {items === null && <Skeleton lines={3} />}
              {items?.length === 0 && (
                <p class="soft padded">
                  {isArchive
                    ? "Nothing is archived."
                    : "Nothing here. You are notified when an agent has waited for your answer for a while, and when something of yours fails."}
                </p>
              )}
              {items?.map((item) => (
                <InboxRow
                  key={item.itemId}
                  item={item}
                  onArchive={() => change(() => rest.inbox.archive({ itemId: item.itemId }), "The notification is archived.")}
                />
              ))}
            </div>
          )}
          {hasMore && (
            <Button class="inbox-earlier" onClick={loadMore}>
              Show earlier notifications
            </Button>
          )}
        </div>
      </div>
    </div>
  );
}

/** A notification. A request that still waits can be answered here. */
function InboxRow({ item, onArchive }: { item: InboxEntry; onArchive: () => void }): JSX.Element {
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
        <IconButton label={`Archive ${title}`} onClick={onArchive}>
          <Icon name="check" />
        </IconButton>
      )}
    </article>
  );
}

interface Inbox {
  /** Null until they are loaded. */
  readonly items: readonly InboxEntry[] | null;
  readonly problem: Error | null;
  readonly hasMore: boolean;
  readonly loadMore: () => void;
  readonly reload: () => void;
}

/** Loads the newest notifications, again whenever the inbox changes. */
function useInbox(archived: boolean): Inbox {
  const [count, setCount] = useState(PAGE_SIZE);
  const { value, problem, reload } = useLoaded(async () => {
    const items = await collect(rest.inbox.list({ archived, limit: PAGE_SIZE + 1 }), count + 1);
    return { archived, items: items.slice(0, count), hasMore: items.length > count };
  }, [archived, count, changes.value]);
  const shown = value?.archived === archived ? value : null;
  return {
    items: shown?.items ?? null,
    problem,
    hasMore: shown?.hasMore ?? false,
    loadMore: () => setCount(count + PAGE_SIZE),
    reload,
  };
}
