import { Cron } from "croner";
import type { QuietHours } from "../../../../generated/gateway/types.ts";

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
