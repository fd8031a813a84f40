import { Cron } from "croner";

/** Times at which a cron pattern matches the clock of a time zone. Times are in Unix milliseconds. */
export interface CronSchedule {
  /** Returns the first time after another one; null if there is none. */
  next(after: number): number | null;
  /** Returns the last times up to another one, the newest first. */
  last(until: number, count: number): number[];
}

const NICKNAMES: Readonly<Record<string, string>> = {
  "@yearly": "0 0 1 1 *",
  "@annually": "0 0 1 1 *",
  "@monthly": "0 0 1 * *",
  "@weekly": "0 0 * * 0",
  "@daily": "0 0 * * *",
  "@midnight": "0 0 * * *",
  "@hourly": "0 * * * *",
};

/** Hours that follow real time when the clock changes. */
const EVERY_HOUR = /^[*?](\/\d+)?$/;
const WITH_STEP = /^(?:[*?]|(\d+)-(\d+))(?:\/(\d+))?$/;

/**
 * Reads a cron pattern.
 *
 * @throws Error if the pattern is invalid or the time zone unknown. The message is written for users.
 */
export function cronSchedule(pattern: string, timeZone: string): CronSchedule {
  const standard = NICKNAMES[pattern.trim().toLowerCase()] ?? pattern;
  if (standard.trim().split(/\s+/).length !== 5)
    throw new Error("a pattern has five fields: minute, hour, day of the month, month, day of the week");
  const options = { mode: "5-part", fixedTimeRule: "no-wildcard", timezone: timeZone } as const;
  let cron: Cron;
  try {
    cron = new Cron(withFixedTimes(standard), options);
  } catch (error) {
    throw new Error(error instanceof Error ? error.message.replace(/^CronPattern: /, "") : "invalid pattern", { cause: error });
  }
  return {
    next: (after) => cron.nextRun(new Date(after))?.getTime() ?? null,
    // The times are those before the given one.
    last: (until, count) => cron.previousRuns(count, new Date(until + 1)).map((time) => time.getTime()),
  };
}

/** Returns whether a name is in the database of time zones. */
export function isTimeZone(name: string): boolean {
  try {
    return /^[A-Za-z]/.test(name) && new Intl.DateTimeFormat("en", { timeZone: name }).resolvedOptions().timeZone !== "";
  } catch {
    return false;
  }
}

/**
 * Writes minutes and hours as lists if the hours are fixed. Otherwise a pattern such as "every 15 minutes from 2:00 to 3:00" would run twice
 * when the clock goes back, and not at all when it goes forward.
 */
function withFixedTimes(pattern: string): string {
  const [minute = "", hour = "", ...days] = pattern.trim().split(/\s+/);
  if (EVERY_HOUR.test(hour)) return pattern;
  return [listed(minute, 59), listed(hour, 23), ...days].join(" ");
}

/** Replaces wildcards and steps by the values that they stand for. Leaves what it does not understand to the parser. */
function listed(field: string, max: number): string {
  const parts = field.split(",").map((part) => {
    const [, from = "0", to = String(max), step = "1"] = WITH_STEP.exec(part) ?? [];
    const [first, last, by] = [Number(from), Number(to), Number(step)];
    if (!WITH_STEP.test(part) || by < 1 || by > max || last > max || first > last) return part;
    return Array.from({ length: Math.floor((last - first) / by) + 1 }, (_, index) => first + index * by).join(",");
  });
  return parts.join(",");
}
