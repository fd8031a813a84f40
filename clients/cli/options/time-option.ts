import { utcTime } from "../../../generated/runtime/validation.ts";
import { UsageError } from "../errors.ts";

const UNIT_MS: Readonly<Record<string, number>> = { m: 60_000, h: 3_600_000, d: 86_400_000 };
/** A time of RFC 3339 that may lack its later parts, and the colon of its offset. */
const PARTS = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(:\d\d(?:\.\d+)?)? ?(?:Z|([+-]\d\d):?(\d\d))?)?$/i;

/** Reads a time, which is UTC unless it specifies otherwise, or an age. @throws UsageError */
export function readTime(option: string, text: string | undefined, now: number): string | undefined {
  if (text === undefined) return undefined;
  const [, count, unit = ""] = /^(\d{1,6})([mhd])$/.exec(text) ?? [];
  if (count !== undefined) return new Date(now - Number(count) * (UNIT_MS[unit] ?? 0)).toISOString();
  const [, day, minute = "00:00", seconds = ":00", hours, minutes] = PARTS.exec(text) ?? [];
  const time = utcTime(`${day}T${minute}${seconds}${hours === undefined ? "Z" : `${hours}:${minutes}`}`);
  if (time === undefined) {
    throw new UsageError(`--${option} must be an existing time such as 2030-01-31 or 2030-01-31T12:00, or an age such as 90m, 24h or 7d.`);
  }
  return time;
}
