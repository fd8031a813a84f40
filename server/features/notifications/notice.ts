import type { NotificationKind } from "../../../generated/gateway/types.ts";
import { addJob, cancelJob } from "../../core/jobs/add-job.ts";
import type { JobType } from "../../core/jobs/job.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { closeItems, type NewItem } from "./inbox/inbox-store.ts";

/** Something that a person is notified of. */
export interface Notice extends NewItem {
  readonly kind: Exclude<NotificationKind, "request" | "test">;
  /** Another kind that applies. The notification also takes its channels. */
  readonly secondKind?: NotificationKind;
}

/** Jobs that notify a person. */
export const NOTIFY: JobType<Notice> = "notification.notify";

/**
 * Returns the statements that notify a person by all channels that they have chosen for this kind. Put them into the transaction of the change
 * that the person is notified of. A person gets one notification for each `subject` and `key`.
 *
 * @param runAt time of the notification in Unix milliseconds; by default at once
 */
export function notify(notice: Notice, runAt?: number): Statement[] {
  return addJob({
    type: NOTIFY,
    input: notice,
    dedupeKey: noticeKey(notice),
    userId: notice.userId,
    ...(runAt !== undefined && { runAt }),
  });
}

/** Returns the statements that withdraw a notification from everywhere, because nothing is left to do. */
export function withdrawNotice(notice: Pick<Notice, "subject" | "key" | "userId">): Statement[] {
  return [cancelJob({ type: NOTIFY, dedupeKey: noticeKey(notice) }), ...closeItems(notice.subject, notice.key, Date.now())];
}

function noticeKey({ subject, key, userId }: Pick<Notice, "subject" | "key" | "userId">): string {
  return JSON.stringify([subject, key, userId]);
}
