import type {
  NotificationChannel,
  NotificationChannels,
  NotificationKind,
  NotificationSettings,
} from "../../../../generated/gateway/types.ts";
import { quietUntil } from "./quiet-hours.ts";

/** Kinds of notifications whose channels a person can choose. */
export type ChosenKind = keyof NotificationChannels;

const ALL: NotificationChannel[] = ["inbox", "email", "push", "webhook"];

/** Channels of each kind, unless the person has chosen others. */
export const DEFAULT_CHANNELS: Readonly<Record<ChosenKind, NotificationChannel[]>> = {
  request: ALL,
  turnEnded: [],
  jobDead: ALL,
  webhookDisabled: ALL,
  automationFailed: ALL,
  budgetExceeded: ALL,
  approval: ALL,
  report: ALL,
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
): readonly Route[] {
  const chosen = Object.hasOwn(DEFAULT_CHANNELS, kind) ? (channels[kind as ChosenKind] ?? DEFAULT_CHANNELS[kind as ChosenKind]) : ALL;
  const isExempt = quietHours === undefined || (quietHours.exceptRequests === true && WAITING.has(kind));
  const later = isExempt ? now : (quietUntil(quietHours, timeZone, now) ?? now);
  return chosen.map((channel) => ({ channel, at: channel === "inbox" ? now : later }));
}
