export { counted } from "../../../shared/counted.ts";

const LANGUAGE = "en";
const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const numbers = new Intl.NumberFormat(LANGUAGE);
const decimals = new Intl.NumberFormat(LANGUAGE, { maximumSignificantDigits: 2 });
const clock = new Intl.DateTimeFormat(LANGUAGE, { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
const days = new Intl.DateTimeFormat(LANGUAGE, { day: "numeric", month: "short" });
const years = new Intl.DateTimeFormat(LANGUAGE, { day: "numeric", month: "short", year: "numeric" });

export function number(value: number): string {
  return numbers.format(value);
}

/** Formats a duration in ms with its largest units. */
export function duration(ms: number): string {
  if (ms < 10) return `${decimals.format(ms)} ms`;
  if (ms < SECOND) return `${Math.round(ms)} ms`;
  if (ms < 10 * SECOND) return `${decimals.format(ms / SECOND)} s`;
  if (ms < MINUTE) return `${Math.round(ms / SECOND)} s`;
  if (ms < HOUR) return `${Math.floor(ms / MINUTE)} min ${Math.floor((ms % MINUTE) / SECOND)} s`;
  return `${Math.floor(ms / HOUR)} h ${Math.floor((ms % HOUR) / MINUTE)} min`;
}

/** Formats a remaining time in whole seconds. */
export function countdown(ms: number): string {
  const seconds = Math.ceil(ms / SECOND);
  return seconds * SECOND < MINUTE ? `${seconds} s` : duration(seconds * SECOND);
}

/** Formats the time since something happened, or its date if that was long ago. @param now Unix milliseconds, like `then` */
export function ago(then: number, now: number): string {
  const passed = now - then;
  if (passed < MINUTE) return "now";
  if (passed < HOUR) return `${Math.floor(passed / MINUTE)} min`;
  if (passed < DAY) return `${Math.floor(passed / HOUR)} h`;
  if (passed < 7 * DAY) return `${Math.floor(passed / DAY)} d`;
  return (passed < 300 * DAY ? days : years).format(then);
}

/** Formats a time of today as hours and minutes, and others with their date. Those of other years have their year. */
export function clockTime(time: number): string {
  const [then, today] = [new Date(time), new Date()];
  if (then.toDateString() === today.toDateString()) return clock.format(time);
  return `${(then.getFullYear() === today.getFullYear() ? days : years).format(time)}, ${clock.format(time)}`;
}

export function bytes(size: number): string {
  const units = ["bytes", "KB", "MB", "GB"];
  const unit = Math.min(units.length - 1, Math.floor(Math.log10(Math.max(1, size)) / 3));
  return `${decimals.format(size / 1000 ** unit)} ${units[unit]}`;
}

/** Formats the date of a time as the gateway writes it. */
export function formatDate(time: string): string {
  return years.format(Date.parse(time));
}

/** Formats a share between 0 and 1. */
export function percent(share: number): string {
  return `${number(Math.round(share * 100))} %`;
}
