const upcomingDateFormat = new Intl.DateTimeFormat("en", {
  weekday: "short",
  day: "numeric",
  month: "short",
  hour: "2-digit",
  minute: "2-digit",
  hourCycle: "h23",
});
const MINUTE_MS = 60_000;

/** Formats a time that is to come: as a duration if it is within a day, otherwise as a date. @param now Unix milliseconds */
export function formatUpcoming(time: string, now = Date.now()): string {
  const minutes = Math.round((Date.parse(time) - now) / MINUTE_MS);
  if (minutes < 1) return "now";
  if (minutes < 60) return `in ${minutes} min`;
  if (minutes < 24 * 60) return `in ${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? "" : ` ${minutes % 60} min`}`;
  return `on ${upcomingDateFormat.format(Date.parse(time))}`;
}
