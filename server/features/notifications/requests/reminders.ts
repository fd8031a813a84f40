import { addJob, cancelJob } from "../../../core/jobs/add-job.ts";
import type { JobContext, JobDefinition, JobType } from "../../../core/jobs/job.ts";
import { isReader } from "../../../core/request/session-access.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import type { BackgroundSessions } from "../../../sessions/api/background/background-sessions.ts";
import type { DeliveryService } from "../delivery.ts";
import { closeItems } from "../inbox/inbox-store.ts";
import { recipientsOf } from "../recipients.ts";
import { findRequest } from "./open-request.ts";

export interface RemindersOptions {
  readonly sessions: Pick<BackgroundSessions, "summary">;
  readonly members: Pick<MemberDirectory, "read" | "list">;
  readonly delivery: Pick<DeliveryService, "notify">;
  /** Time for which an agent waits before anybody is notified, in ms. */
  readonly delayMs: number;
}

/** A question or permission request. */
interface Waiting {
  readonly sessionId: string;
  readonly requestId: string;
}

const REMIND: JobType<Waiting> = "notification.remind";
const TIME_LIMIT_MS = 60_000;

/** Notifies whoever runs a session that its agent waits for an answer. */
export class Reminders {
  readonly #options: RemindersOptions;

  constructor(options: RemindersOptions) {
    this.#options = options;
  }

  get job(): JobDefinition<Waiting> {
    return { type: REMIND, timeLimit: TIME_LIMIT_MS, removeWhenDone: true, run: (waiting, context) => this.#remind(waiting, context) };
  }

  /** Returns the statements for a request that an agent has made. @param askedAt Unix milliseconds */
  asked(waiting: Waiting, askedAt: number): Statement[] {
    return addJob({
      type: REMIND,
      input: waiting,
      dedupeKey: reminderKey(waiting),
      runAt: askedAt + this.#options.delayMs,
      priority: "high",
    });
  }

  /** Returns the statements for a request that was answered, or that the agent has given up. */
  answered(waiting: Waiting, answeredAt: number): Statement[] {
    const { sessionId, requestId } = waiting;
    return [cancelJob({ type: REMIND, dedupeKey: reminderKey(waiting) }), ...closeItems(`sessions/${sessionId}`, requestId, answeredAt)];
  }

  async #remind({ sessionId, requestId }: Waiting, { tenantId }: JobContext): Promise<Statement[]> {
    const { sessions, members, delivery } = this.#options;
    const found = await findRequest(sessions, tenantId, sessionId, requestId);
    if (found === null) return [];
    const { session, post } = found;
    const users = [...(session.runner === null ? [] : [session.runner]), session.createdBy];
    const recipients = await recipientsOf(
      members,
      tenantId,
      users.filter((userId) => isReader(session.readers ?? null, userId)),
      "session:write",
    );
    const item = {
      kind: "request",
      title: session.name,
      text: [post.title, post.details].filter((text) => text !== "").join("\n\n"),
      subject: `sessions/${sessionId}`,
      key: requestId,
    };
    return (await Promise.all(recipients.map((userId) => delivery.notify(tenantId, { ...item, userId })))).flat();
  }
}

function reminderKey({ sessionId, requestId }: Waiting): string {
  return `${sessionId} ${requestId}`;
}
