/** Names of the days. */
export const DAY_NAMES: Readonly<Record<Weekday, string>> = {
  MON: "Monday",
  TUE: "Tuesday",
  WED: "Wednesday",
  THU: "Thursday",
  FRI: "Friday",
  SAT: "Saturday",
  SUN: "Sunday",
};

/** Days of the week, in the order and with the names of cron patterns. */
export const WEEKDAYS = ["MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"] as const;

export type Weekday = (typeof WEEKDAYS)[number];

/** A schedule that a person can choose without knowing cron patterns. Times have the form `09:30`. */
export type SimpleSchedule =
  | { readonly every: "hour"; readonly minute: number }
  | { readonly every: "day"; readonly time: string }
  /** On one or more days of the week. */
  | { readonly every: "week"; readonly days: readonly Weekday[]; readonly time: string }
  | { readonly every: "month"; readonly day: number; readonly time: string };

/** Returns the cron pattern of a schedule. Pure. */
export function cronOf(schedule: SimpleSchedule): string {
  if (schedule.every === "hour") return `${schedule.minute} * * * *`;
  const [hour, minute] = schedule.time.split(":").map(Number);
  const day = schedule.every === "month" ? schedule.day : "*";
  const days = schedule.every === "week" && schedule.days.length > 0 ? schedule.days.join(",") : "*";
  return `${minute} ${hour} ${day} * ${days}`;
}

/** Returns the schedule that a cron pattern stands for; null if it is none of the simple ones. Pure. */
export function readCron(cron: string): SimpleSchedule | null {
  const [minute = "", hour = "", day = "", month = "", weekday = "", ...more] = cron.trim().split(/\s+/);
  if (month !== "*" || more.length > 0 || !isNumber(minute, 59)) return null;
  if (hour === "*" && day === "*" && weekday === "*") return { every: "hour", minute: Number(minute) };
  if (!isNumber(hour, 23)) return null;
  const time = `${hour.padStart(2, "0")}:${minute.padStart(2, "0")}`;
  if (weekday === "*") {
    if (day === "*") return { every: "day", time };
    return isNumber(day, 31) && Number(day) > 0 ? { every: "month", day: Number(day), time } : null;
  }
  const days = readDays(weekday.toUpperCase());
  return day === "*" && days !== null ? { every: "week", days, time } : null;
}

function isNumber(text: string, max: number): boolean {
  return /^\d{1,2}$/.test(text) && Number(text) <= max;
}

function readDays(field: string): Weekday[] | null {
  const days = new Set<Weekday>();
  for (const part of field.split(",")) {
    const [first, last = first, ...more] = part.split("-").map(readDay);
    if (first === undefined || last === undefined || first < 0 || last < first || more.length > 0) return null;
    for (const day of WEEKDAYS.slice(first, last + 1)) days.add(day);
  }
  return WEEKDAYS.filter((day) => days.has(day));
}

/** Returns the place of a day in the week; -1 if it is none. Both 0 and 7 are the Sunday. */
function readDay(text: string): number {
  if (/^[0-7]$/.test(text)) return (Number(text) + 6) % 7;
  return WEEKDAYS.indexOf(text as Weekday);
}
