/** Formats a time like `2030-01-31 09:58`, in the local time zone. */
export function localMinute(instant: string | number): string {
  return new Date(instant).toLocaleString("sv", { dateStyle: "short", timeStyle: "short" });
}
