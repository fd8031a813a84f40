import { number } from "../page/format.ts";

/** Formats a value for people. Of two lists, only what the other one lacks. Pure. */
export function valueText(value: unknown, other: unknown): string {
  if (value === undefined || value === null) return "none";
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (!Array.isArray(value)) return typeof value === "string" ? value || "none" : JSON.stringify(value);
  const known = new Set((Array.isArray(other) ? other : []).map((item) => JSON.stringify(item)));
  const own = value.filter((item) => !known.has(JSON.stringify(item)));
  const items = own.map((item) => (typeof item === "string" ? item : JSON.stringify(item))).join(", ");
  if (own.length === value.length) return items || "none";
  return own.length === 0 ? `${number(value.length)} unchanged` : `${items} (and ${number(value.length - own.length)} unchanged)`;
}
