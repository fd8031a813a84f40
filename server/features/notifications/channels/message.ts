import type { InboxEntry, NotificationKind } from "../../../../generated/gateway/types.ts";
import type { OfferedChoice } from "../requests/open-request.ts";

/** Sentences that explain why a person is notified. */
const REASONS: Readonly<Partial<Record<NotificationKind, string>>> = {
  request: "An agent waits for you",
  turnEnded: "A turn has ended",
  turnFailed: "An agent could not finish",
  jobDead: "A job has failed",
  filesLost: "A session may have lost files",
  webhookDisabled: "A webhook was switched off",
  automationFailed: "An automation has failed",
  budgetExceeded: "A budget is spent",
  approval: "An automation waits for you",
  landingHeld: "A landing waits for you",
  report: "Report",
  diskLow: "A disk is almost full",
  test: "Test",
};

/** A notification for one person, as the channels send it. */
export interface Message {
  readonly entry: Pick<InboxEntry, "itemId" | "kind" | "title" | "text" | "subject" | "createdAt">;
  /** Identifies what the notification is about: later ones replace earlier ones. */
  readonly key: string;
  /** Answers that the person can give without signing in; null if there is nothing to answer. */
  readonly answer: {
    /** Token of the answer link. */
    readonly token: string;
    /** Answers that can be given without seeing more. */
    readonly choices: readonly OfferedChoice[];
    /** Whether the answer can be any text. */
    readonly isTyped: boolean;
  } | null;
}

/** A person who is notified. */
export interface Recipient {
  readonly tenantId: string;
  readonly userId: string;
}

/** Way to reach people outside of the gateway. */
export interface Channel {
  /**
   * Sends a notification. Returns the number of recipients that have accepted it, for example of devices; 0 if the person cannot be reached
   * in this way.
   *
   * @throws GatewayError INTEGRATION_UNAVAILABLE if nobody accepts it now
   */
  send(to: Recipient, message: Message): Promise<number>;
}

/** Returns the reason of a notification. Pure. */
export function notificationReason(kind: NotificationKind): string {
  return REASONS[kind] ?? "Notification";
}

/** Path of the console's page about a resource, below the address of the gateway. Pure. */
export function consolePath(subject: string): string {
  if (subject.startsWith("automation")) return subject;
  return subject.startsWith("sessions/") ? subject.replace("sessions/", "s/") : "inbox";
}

/** Path at which a request of an agent is answered without signing in, below the address of the gateway. Pure. */
export function answerPath(token: string): string {
  return `answer/${token}`;
}
