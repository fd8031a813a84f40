import { type Variables, valueOrDefault } from "./variables.ts";

/** Settings of notifications. */
export interface NotificationConfig {
  /** Time for which an agent waits for an answer before somebody is notified, in ms. */
  reminderMs: number;
}

/** Reads `REMINDER_SECONDS`. */
export function readNotifications(env: Variables, problems: string[]): NotificationConfig {
  const seconds = Number(valueOrDefault(env, "REMINDER_SECONDS"));
  if (!Number.isInteger(seconds) || seconds < 1 || seconds > 86_400)
    problems.push("REMINDER_SECONDS: must be a whole number from 1 to 86400.");
  return { reminderMs: seconds * 1000 };
}
