import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { unread } from "../gateway/inbox.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { PageHeader } from "../ui/page-header.tsx";
import { Skeleton } from "../ui/status.tsx";
import { InboxRow } from "./inbox-row.tsx";
import { useInbox } from "./use-inbox.ts";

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
          {failure !== null && <Failure message={failure.message} onRetry={reload} />}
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
