import { UsageError } from "../errors.ts";

const UNIT_MS: Readonly<Record<string, number>> = { m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Reads a time, which is UTC unless it specifies otherwise, or an age. @throws UsageError */
export function readTime(option: string, text: string | undefined, now: number): string | undefined {
  if (text === undefined) return undefined;
  const [, count, unit = ""] = /^(\d{1,6})([mhd])$/.exec(text) ?? [];
  if (count !== undefined) return new Date(now - Number(count) * (UNIT_MS[unit] ?? 0)).toISOString();
  const hasZone = /([zZ]|[+-]\d\d:?\d\d)$/.test(text.slice(10));
  const isTime = /^\d{4}-\d\d-\d\d([T ]\d\d:\d\d(:\d\d(\.\d+)?)?)?/.test(text);
  const time = new Date(text.length === 10 || hasZone ? text : `${text.replace(" ", "T")}Z`);
  if (!isTime || Number.isNaN(time.getTime())) {
    throw new UsageError(`--${option} must be a time such as 2030-01-31 or 2030-01-31T12:00, or an age such as 90m, 24h or 7d.`);
  }
  return time.toISOString();
}
