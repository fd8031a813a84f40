import { parseExact } from "../../../../packages/json/exact-json.ts";

/** Reads a value that a person typed: JSON, and everything else as text. Pure. */
export function readValue(typed: string): unknown {
  try {
    return parseExact(typed);
  } catch {
    return typed;
  }
}

/** Returns a value as a person would type it. Text that would be read as another value keeps its quotes. Pure. */
export function writtenValue(value: unknown): string {
  return typeof value === "string" && value !== "" && readValue(value) === value ? value : JSON.stringify(value);
}
