import { Cron } from "croner";
import type {
  NotificationChannel,
  NotificationChannels,
  NotificationKind,
  NotificationSettings,
  QuietHours,
} from "../../../generated/gateway/types.ts";

/** Kinds of notifications whose channels a person can choose. */
export type ChosenKind = keyof NotificationChannels;

const ALL: NotificationChannel[] = ["inbox", "email", "push", "webhook"];

/** Channels of each kind, unless the person has chosen others. */
export const DEFAULT_CHANNELS: Readonly<Record<ChosenKind, NotificationChannel[]>> = {
  request: ALL,
  turnEnded: [],
  // An outage of a provider must not send an email for each turn.
  turnFailed: ["inbox", "push"],
  jobDead: ALL,
  webhookDisabled: ALL,
  automationFailed: ALL,
  budgetExceeded: ALL,
  approval: ALL,
  landingHeld: ALL,
  report: ALL,
  filesLost: ALL,
};

/** Kinds for which somebody waits. */
const WAITING: ReadonlySet<NotificationKind> = new Set(["request", "approval"]);

/** Decides by which channels a person is notified, and when. */
export interface Route {
  readonly channel: NotificationChannel;
  /** Unix milliseconds. */
  readonly at: number;
}

/** Returns the channels of a notification. In quiet hours, all but the inbox wait. Pure. */
export function routesOf(
  kind: NotificationKind,
  { channels = {}, quietHours, timeZone = "UTC" }: NotificationSettings,
  now: number,
  secondKind: NotificationKind = kind,
): readonly Route[] {
  const channelsOf = (name: NotificationKind) =>
    Object.hasOwn(DEFAULT_CHANNELS, name) ? (channels[name as ChosenKind] ?? DEFAULT_CHANNELS[name as ChosenKind]) : ALL;
  const chosen = [...new Set([kind, secondKind].flatMap(channelsOf))];
  const isExempt = quietHours === undefined || (quietHours.exceptRequests === true && WAITING.has(kind));
  const later = isExempt ? now : (quietUntil(quietHours, timeZone, now) ?? now);
  return chosen.map((channel) => ({ channel, at: channel === "inbox" ? now : later }));
}

/**
 * Returns the end of the quiet hours that a time is in, in Unix milliseconds; null if it is in none. Pure.
 *
 * @param timeZone IANA name of the person's time zone
 * @param now Unix milliseconds
 */
export function quietUntil({ from, to }: Pick<QuietHours, "from" | "to">, timeZone: string, now: number): number | null {
  const time = new Intl.DateTimeFormat("en-GB", { timeZone, hour: "2-digit", minute: "2-digit", hourCycle: "h23" }).format(now);
  const isQuiet = from < to ? time >= from && time < to : time >= from || time < to;
  if (!isQuiet) return null;
  const [hour, minute] = to.split(":").map(Number);
  // With the clock changes of the zone: if they skip the time, the quiet hours end with the gap.
  return new Cron(`${minute} ${hour} * * *`, { timezone: timeZone }).nextRun(new Date(now))?.getTime() ?? null;
}

/** Whether this is the name of a time zone. */
export function isTimeZone(name: string): boolean {
  try {
    new Intl.DateTimeFormat("en", { timeZone: name });
    return true;
  } catch {
    return false;
  }
}
