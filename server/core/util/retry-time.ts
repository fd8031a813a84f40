/** Returns the time in a header `Retry-After`, which has seconds or a date, in Unix milliseconds; null if it is missing or invalid. */
export function retryTime(value: string | undefined, now: number): number | null {
  if (value === undefined) return null;
  const time = /^\d{1,9}(?:\.\d+)?$/.test(value) ? now + Math.ceil(Number(value) * 1000) : Date.parse(value);
  return Number.isNaN(time) ? null : time;
}
