import type { NotificationKind } from "../../../../generated/gateway/types.ts";

/** Sentences that say why a person is notified. */
const REASONS: Readonly<Partial<Record<NotificationKind, string>>> = {
  request: "An agent waits for you",
  turnEnded: "A turn has ended",
  jobDead: "A job has failed",
  webhookDisabled: "A webhook was switched off",
  automationFailed: "An automation has failed",
  budgetExceeded: "A budget is spent",
  approval: "An automation waits for you",
  report: "Report",
  test: "Test",
};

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
